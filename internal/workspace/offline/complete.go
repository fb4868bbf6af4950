package offline

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
)

// errIncomplete means that a tar of images lacks an image or one of its layers.
var errIncomplete = errors.New("an image is incomplete")

const (
	manifestName = "manifest.json"
	maxManifest  = 16 << 20
	readStep     = 256 << 10
)

// savedImage is an entry of the manifest that `docker save` writes. Config and Layers are names of files in the tar.
type savedImage struct {
	Config   string
	RepoTags []string
	Layers   []string
}

// completeReader passes a tar of images on unchanged, and fails at its end if something is missing. The containerd
// store leaves out what it does not have without an error, and loads such a tar too.
type completeReader struct {
	images []string // the names that the tar must contain

	source   io.Reader // also writes to unread
	archive  *tar.Reader
	unread   bytes.Buffer
	files    map[string]bool
	manifest []savedImage
	err      error // returned after unread
}

func newCompleteReader(saved io.Reader, images []string) *completeReader {
	r := &completeReader{images: images, files: map[string]bool{}}
	r.source = io.TeeReader(saved, &r.unread)
	r.archive = tar.NewReader(r.source)
	return r
}

func (r *completeReader) Read(p []byte) (int, error) {
	for r.unread.Len() == 0 && r.err == nil {
		r.err = r.advance()
	}
	if r.unread.Len() > 0 {
		return r.unread.Read(p)
	}
	return 0, r.err
}

// advance reads a part of the current file, or the next header. It returns io.EOF at the end of a complete tar.
func (r *completeReader) advance() error {
	if _, err := io.CopyN(io.Discard, r.archive, readStep); !errors.Is(err, io.EOF) {
		return err
	}
	header, err := r.archive.Next()
	if errors.Is(err, io.EOF) {
		return r.finish()
	}
	if err != nil {
		return err
	}
	name := path.Clean(header.Name)
	r.files[name] = true
	if name != manifestName {
		return nil
	}
	if err := json.NewDecoder(io.LimitReader(r.archive, maxManifest)).Decode(&r.manifest); err != nil {
		return fmt.Errorf("read %s: %w", manifestName, err)
	}
	return nil
}

// finish reads what follows the last file, so that a checksum at the end is verified, and then checks the images.
func (r *completeReader) finish() error {
	if _, err := io.CopyN(io.Discard, r.source, readStep); !errors.Is(err, io.EOF) {
		return err
	}
	for _, name := range r.images {
		if strings.Contains(name, "@") { // the manifest only has tags
			continue
		}
		i := slices.IndexFunc(r.manifest, func(image savedImage) bool { return image.named(name) })
		if i < 0 || !r.hasFilesOf(r.manifest[i]) {
			return fmt.Errorf("%w: layers of %s are missing", errIncomplete, name)
		}
	}
	return io.EOF
}

func (r *completeReader) hasFilesOf(image savedImage) bool {
	missing := func(file string) bool { return !r.files[path.Clean(file)] }
	return !missing(image.Config) && !slices.ContainsFunc(image.Layers, missing)
}

// named reports whether the image has a name. Podman writes full names, and localhost/ before those that it has built.
func (image savedImage) named(name string) bool {
	return slices.ContainsFunc(image.RepoTags, func(tag string) bool {
		return tagged(tag) == name || tag == "localhost/"+name
	})
}
