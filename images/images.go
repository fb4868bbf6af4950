// Package images contains the build contexts of the lab images: real components from Debian's packages, each with a
// README that describes its interface.
//
//	name, own := images.Own("ddsctl/redis") // "redis", true
//	text, err := images.Docs("redis")
//
// Each folder has a Dockerfile and a README.md. If the Dockerfile copies files, they are in the subfolder files; those
// that Debian does not provide are listed in fetch.txt, and those of other images in shared.txt. To add an image, add a
// folder: see docs/images.md.
package images

import (
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/distribution/reference"
)

//go:embed */Dockerfile */README.md */files */fetch.txt */shared.txt
var folders embed.FS

//go:embed node.md
var nodeDocs string

// Prefix starts the names of ddsctl's own images. They are never pulled from a registry: the owner of that name there
// could run code on the learner's machine.
const Prefix = "ddsctl/"

// Node is the only image that is not built from a folder: it contains the running executable itself.
const Node = "node"

// FS contains the folders, by image name.
func FS() fs.FS { return folders }

// Own returns the name of ddsctl's own image that a reference refers to, and reports whether there is one:
// "ddsctl/redis", "ddsctl/redis:latest" and "docker.io/ddsctl/redis" all give "redis". Whoever owns such a name on
// Docker Hub could run code in a lab, so it must never be pulled.
func Own(ref string) (name string, ok bool) {
	if named, err := reference.ParseNormalizedNamed(ref); err == nil {
		ref = reference.FamiliarString(named)
	}

	name, ok = strings.CutPrefix(ref, Prefix)
	if !ok {
		return "", false
	}
	return strings.TrimSuffix(name, ":latest"), true
}

// IsOwn reports whether a reference refers to one of ddsctl's own images.
func IsOwn(ref string) bool {
	_, own := Own(ref)
	return own
}

// Names returns the names of all images that have a folder, sorted.
func Names() []string { return NamesIn(folders) }

// NamesIn returns the names of all images that have a folder in fsys, sorted.
func NamesIn(fsys fs.FS) []string {
	found, _ := fs.Glob(fsys, "*/Dockerfile") // the pattern is valid
	for i, path := range found {
		found[i] = strings.TrimSuffix(path, "/Dockerfile")
	}
	slices.Sort(found)
	return found
}

// Docs returns an image's README in Markdown: its ports, parameters, files and user.
func Docs(name string) (string, error) {
	if name == Node {
		return nodeDocs, nil
	}
	text, err := fs.ReadFile(folders, name+"/README.md")
	if err != nil {
		return "", fmt.Errorf("no image %q; the images are %s", name, strings.Join(append(Names(), Node), ", "))
	}
	return string(text), nil
}
