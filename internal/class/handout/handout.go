// Package handout packs a lecturer's labs in the form that students get. A class's host stores them, and the command
// that writes a class file compares them with the stored ones. On a student's machine, it keeps the labs that were
// fetched from the class.
package handout

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// The stages of a lab's program and its incidents count as labs of their own.
const (
	StagesFolder    = "implement"
	StagesPrefix    = "implement-" // of the name
	IncidentsPrefix = "incident-"
)

// Lab is a lecturer's lab in the form that students get.
type Lab struct {
	Slug, Folder   string
	Archive        []byte
	Files, Omitted []string
	NeedsTrust     bool
}

// Version returns the version of the lab in a class.
func (h *Lab) Version() string { return class.LabVersion(h.Archive) }

// Folders returns the folders below root that have a lab.yaml, and the links to such folders, which are not followed.
// It does not look into labs and hidden folders.
func Folders(root string) (folders, links []string, err error) {
	empty := true
	err = fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		empty = empty && name == "."
		folder := filepath.Join(root, name)
		_, missing := os.Lstat(filepath.Join(folder, labs.FormatFile))
		switch {
		case !entry.IsDir() && missing == nil:
			links = append(links, folder)
		case !entry.IsDir():
		case name != "." && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case missing == nil:
			folders = append(folders, folder)
			return fs.SkipDir
		}
		return nil
	})
	if failure, ok := errors.AsType[*fs.PathError](err); ok {
		err = fmt.Errorf("read the labs in %s: %w", filepath.Join(root, failure.Path), failure.Err)
	}
	if err == nil && len(folders) == 0 && !empty {
		err = fmt.Errorf("%s contains no lab", root)
	}
	if err != nil {
		return nil, links, hint.Wrap(err, "--labs needs a folder with a subfolder for each lab, "+
			"such as one from `ddsctl lab init sharded-redis DIR/mine --all`")
	}
	return folders, links, nil
}

// Pack returns the labs in some folders.
func Pack(ctx context.Context, folders []string) (list []Lab, err error) {
	for _, folder := range folders {
		h, err := pack(ctx, folder)
		if err != nil {
			return nil, fmt.Errorf("offer the lab in %s: %w", folder, err)
		}
		if i := slices.IndexFunc(list, func(other Lab) bool { return other.Slug == h.Slug }); i >= 0 {
			err := fmt.Errorf("the labs in %s and %s are both called %s", list[i].Folder, folder, h.Slug)
			return nil, hint.Wrap(err, "change `name` in the Compose file of one of them")
		}
		list = append(list, h)
	}
	return list, nil
}

// pack returns the lab in a folder as students get it, after checking that they can open it.
func pack(ctx context.Context, folder string) (h Lab, err error) {
	own, err := labs.Open(ctx, folder+string(filepath.Separator), labs.Options{Trust: true}) // nothing is run
	if err != nil {
		return h, err
	}
	h = Lab{Slug: own.Slug, Folder: folder}
	if !class.ID(h.Slug) || strings.HasPrefix(h.Slug, StagesPrefix) && own.Format.Implement == nil {
		return h, hint.Wrap(fmt.Errorf("%q cannot be the name of a lab in a class", h.Slug),
			"set another `name` in its Compose file")
	}
	temporary, err := os.MkdirTemp("", "ddsctl-lab-")
	if err != nil {
		return h, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temporary)) }()
	dir := filepath.Join(temporary, h.Slug)
	if h.Files, h.Omitted, err = labs.InitForClass(ctx, folder, dir); err != nil {
		return h, err
	}
	if err := h.check(ctx, dir, h.Slug); err != nil {
		return h, err
	}
	if _, err := os.Stat(filepath.Join(dir, StagesFolder, labs.FormatFile)); err == nil {
		if err := h.check(ctx, filepath.Join(dir, StagesFolder), StagesPrefix+h.Slug); err != nil {
			return h, err
		}
	}
	if h.Archive, err = archiveOf(os.DirFS(dir)); err == nil && len(h.Archive) > class.MaxLabBytes {
		err = hint.Wrap(fmt.Errorf("it is larger than %d MiB", class.MaxLabBytes>>20),
			"move large files out of its folder, or into an image")
	}
	return h, err
}

// check opens the students' copy of a lab, with each of its variants.
func (h *Lab) check(ctx context.Context, dir, slug string) error {
	variants := []string{""}
	for i := 0; i < len(variants); i++ {
		lab, err := labs.Open(ctx, dir, labs.Options{Variant: variants[i]})
		if err != nil {
			h.NeedsTrust = true
			lab, err = labs.Open(ctx, dir, labs.Options{Variant: variants[i], Trust: true})
		}
		if err == nil && lab.Format == nil {
			err = fmt.Errorf("it has no %s", labs.FormatFile)
		}
		switch {
		case err != nil:
			return hint.Wrap(fmt.Errorf("the students' copy does not work: %w", err),
				"put what the lab needs into its folder, as regular files. Left out: %s", Listed(h.Omitted))
		case i > 0:
		case lab.Slug != slug:
			return hint.Wrap(fmt.Errorf("the lab in %s is called %s", filepath.Base(dir), lab.Slug),
				"write `name: %s` in its Compose file", slug)
		default:
			for name := range lab.Format.Variants {
				variants = append(variants, name)
			}
		}
	}
	return nil
}

// archiveOf returns a ZIP archive that depends only on the names and contents of files, and on which are executable.
func archiveOf(files fs.FS) ([]byte, error) {
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if entry.IsDir() {
			_, err := w.CreateHeader(&zip.FileHeader{Name: name + "/"})
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		header := &zip.FileHeader{Name: name}
		header.SetMode(0o644)
		if info.Mode()&0o100 != 0 {
			header.SetMode(0o755)
		}
		content, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		file, err := w.CreateHeader(header)
		if err == nil {
			_, err = file.Write(content)
		}
		return err
	})
	err = errors.Join(err, w.Close())
	return archive.Bytes(), err
}

// maxListed is the number of files that a message names.
const maxListed = 30

// Listed returns the names of files for a message.
func Listed(names []string) string {
	switch {
	case len(names) == 0:
		return "nothing"
	case len(names) > maxListed:
		return fmt.Sprintf("%s, and %d more", strings.Join(names[:maxListed], ", "), len(names)-maxListed)
	}
	return strings.Join(names, ", ")
}
