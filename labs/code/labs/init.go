package labs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/ddsctl/ddsctl/labs/code/internal/classcopy"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Init copies a lab's files into a folder, where they can be changed. It creates the folder if necessary. An existing
// folder must be empty, because Init never overwrites files. It returns the names of the files relative to the folder.
// If it fails, it removes everything that it has written.
func Init(ctx context.Context, ref, dir string) ([]string, error) {
	return copyLab(ctx, ref, dir, false)
}

// InitForLearner is like Init, but it seals the answers into the copy's lab.yaml and leaves out the answers file. A copy
// of a lab of the catalogue contains no other solutions either: the files of variants are left out, and hints that cost
// points are sealed. The variants still work in the copy.
func InitForLearner(ctx context.Context, ref, dir string) ([]string, error) {
	return copyLab(ctx, ref, dir, true)
}

// InitForClass copies the lab in a folder into a new one, in the form that a lecturer can give to students. Answers,
// explanations, incidents and hints that cost points are sealed. It leaves out what the lab does not refer to, answers
// files, reference solutions, backups, and what is behind links that leave the folder. The same files always give the
// same copy. It returns the names of the files in the copy, and of those that it left out.
func InitForClass(ctx context.Context, from, dir string) (files, omitted []string, err error) {
	return classcopy.Write(ctx, from, dir)
}

func copyLab(ctx context.Context, ref, dir string, forLearner bool) ([]string, error) {
	place, err := locate(ref, nil)
	if err != nil {
		return nil, err
	}
	target, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if place.inside == nil && labfile.Within(target, place.dir) {
		return nil, hint.Wrap(fmt.Errorf("copy the lab in %s: %s is inside it", place.dir, dir), "choose a folder elsewhere")
	}
	var learner learnerCopy
	if forLearner {
		if learner, err = copyForLearner(place); err != nil {
			return nil, err
		}
	}

	c := &labfile.Copier{Dir: target, Omitted: learner.omitted}
	c.Rewrite = func(name string, content []byte) ([]byte, error) {
		switch {
		case name == FormatFile && learner.format != nil:
			return learner.format, nil
		case path.Base(name) == labfile.Class:
			dir := filepath.Join(place.dir, path.Dir(name))
			return markOf(os.DirFS(dir)).ofCopy(dir).text(), nil
		}
		return content, nil
	}
	if err := c.Prepare(); err != nil {
		return nil, err
	}
	if err := fs.WalkDir(place.files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return c.Copy(ctx, place.files, name, entry)
	}); err != nil {
		return nil, errors.Join(fmt.Errorf("copy the lab %s to %s: %w", ref, dir, err), c.Undo())
	}
	return c.Files(), nil
}
