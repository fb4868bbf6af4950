package experiment

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// runsLike reports whether the revision has the same settings and files as the working tree.
func (c checkout) runsLike(ctx context.Context, after *labs.Lab) (bool, error) {
	if settingsOf(c.lab, c.root) != settingsOf(after, c.original) ||
		!maps.EqualFunc(c.lab.Contents, after.Contents, bytes.Equal) {
		return false, nil
	}

	for _, path := range containerFiles(after) {
		if !within(c.original, path) {
			continue
		}

		own, err := digestsOf(ctx, c.pathOf(path))
		other, otherErr := digestsOf(ctx, path)
		if err != nil || otherErr != nil || !maps.Equal(own, other) { // what cannot be read may differ
			return false, ctx.Err()
		}
	}
	return true, nil
}

// settingsOf returns a lab's Compose settings without the place of its folder and of its repository.
func settingsOf(lab *labs.Lab, root string) string {
	inJSON := func(path string) string {
		text, _ := json.Marshal(path) // a string has no error
		return strings.Trim(string(text), `"`)
	}

	folder, _ := sandbox.Inside(root, lab.Source)
	text, _ := json.Marshal(lab.Project) // it was read from files
	return strings.NewReplacer(inJSON(lab.Source), inJSON(filepath.Join("/", folder)),
		inJSON(filepath.Join(root, folder)), inJSON(filepath.Join("/", folder)), inJSON(root), "").Replace(string(text))
}

// digestsOf identifies the contents of the files at or below a path, by their relative paths.
func digestsOf(ctx context.Context, root string) (map[string]string, error) {
	digests := map[string]string{}
	if real, err := filepath.EvalSymlinks(root); err == nil {
		root = real
	}

	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || ctx.Err() != nil:
			return errors.Join(err, ctx.Err())
		case entry.Name() == ".git" && entry.IsDir():
			return fs.SkipDir
		case entry.Name() == ".git":
		case entry.Type() == fs.ModeSymlink:
			digests[path[len(root):]], err = os.Readlink(path)
		case entry.Type().IsRegular():
			digests[path[len(root):]], err = digestOf(path)
		}
		return err
	})
	if errors.Is(err, fs.ErrNotExist) && len(digests) == 0 { // the engine creates a missing folder
		return digests, nil
	}
	return digests, err
}

// digestOf covers what Git stores about a file: its contents, and whether it is executable.
func digestOf(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = file.Close() }()

	info, err := file.Stat()
	if err != nil {
		return "", err
	}
	sum := sha256.New()
	_, err = io.Copy(sum, file)
	return fmt.Sprintf("%x %o", sum.Sum(nil), info.Mode()&0o100), err
}
