package supply

import (
	"bytes"
	"errors"
	"io/fs"
	"strings"

	"github.com/moby/patternmatcher"
	"github.com/moby/patternmatcher/ignorefile"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// This file tells which files of a folder belong to a build context.

// ReadDockerignore returns a filter that leaves out the files in the folder's .dockerignore, or nil if there is no such
// file. Like Docker, the filter always keeps the Dockerfile and .dockerignore.
func ReadDockerignore(folder fs.FS, dockerfile string) (keep func(name string, dir bool) bool, err error) {
	text, err := userfile.ReadIn(folder, dockerfile+".dockerignore", userfile.Compose)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrInvalid) { // ErrInvalid: it is in another folder
		text, err = userfile.ReadIn(folder, ".dockerignore", userfile.Compose)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	patterns, err := ignorefile.ReadAll(bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	matcher, err := patternmatcher.New(patterns)
	if err != nil {
		return nil, err
	}

	return func(name string, dir bool) bool {
		if name == dockerfile || name == ".dockerignore" || strings.HasPrefix(dockerfile, name+"/") {
			return true
		}
		ignored, err := matcher.MatchesOrParentMatches(name)
		// A later pattern may include a file below an ignored folder again.
		return err != nil || !ignored || dir && matcher.Exclusions()
	}, nil
}
