// Site writes the sources of the project's web site: a home page, the documents, and a page with a recorded run
// for each lab. `make site` runs it in the root of the repository, and then Zensical.
//
//	site FOLDER
//
// The pages keep their paths, so that the links between them stay as they are.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

func main() {
	time.Local = time.UTC // for the clock in the frames
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// files contains the contents of the site's sources, by their paths with slashes.
type files map[string][]byte

func run(ctx context.Context, args []string) error {
	if len(args) != 1 {
		return errors.New("usage: site FOLDER")
	}
	site, err := documents(os.DirFS("."))
	if err != nil {
		return err
	}
	repository, err := repositoryOf(os.DirFS("."))
	if err != nil {
		return err
	}
	pages, err := site.addLabs(ctx)
	if err != nil {
		return err
	}
	menu, err := site.menu()
	if err != nil {
		return err
	}
	settings, err := yaml.Marshal(entry{"nav": menu, "site_url": repository.site(), "repo_url": repository.address()})
	if err != nil {
		return err
	}
	if err := site.addHome(pages); err != nil {
		return err
	}
	if err := site.addGallery(pages); err != nil {
		return err
	}
	site.relink(repository)
	if err := site.addHeads(pages); err != nil {
		return err
	}
	for name, content := range site {
		name = filepath.Join(args[0], "pages", filepath.FromSlash(name))
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755),
			atomicfile.Put(name, 0o644, content)); err != nil {
			return err
		}
	}
	return atomicfile.Put(filepath.Join(args[0], "generated.yml"), 0o644, settings)
}
