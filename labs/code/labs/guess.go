package labs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/guess"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// CopyForGuess copies the folder of a Compose project, given by its folder or file, and renames the Compose file to the
// name that labs use. InitFromCompose can then turn the copy into a lab. CopyForGuess returns the names of the files.
// It copies nothing if the project cannot become a lab.
func CopyForGuess(ctx context.Context, project, dir string, options Options) ([]string, error) {
	folder, name := composeFile(project)
	usual := name == "" || slices.Contains(compose.Names(), name)
	if usual {
		if _, err := os.Lstat(filepath.Join(folder, FormatFile)); err == nil {
			return nil, hint.Wrap(fmt.Errorf("%s already has a %s", folder, FormatFile),
				"it is already a lab; copy it with: ddsctl lab init %s %s", quote.Path(folder), quote.Path(dir))
		}
	}
	ref := filepath.Clean(folder) + string(filepath.Separator)
	options.plain = true
	if _, err := Open(ctx, ref+name, options); err != nil {
		return nil, err
	}
	files, err := Init(ctx, ref, dir)
	if err != nil || usual {
		return files, err
	}
	rename := func(from, to string) error {
		err := os.Rename(filepath.Join(dir, from), filepath.Join(dir, to))
		if err == nil {
			files[slices.Index(files, from)] = to
		}
		return err
	}
	// The folder also contains another project, perhaps a lab. Only the one that the user named is copied under this
	// name.
	for _, taken := range append(compose.Names(), FormatFile) {
		if slices.Contains(files, taken) {
			if err := rename(taken, taken+".other"); err != nil {
				return files, fmt.Errorf("replace %s: %w", name, err)
			}
		}
	}
	if err := rename(name, compose.Names()[0]); err != nil {
		return files, fmt.Errorf("rename %s for the lab: %w", name, err)
	}
	return files, nil
}

// composeFile splits a path into the project's folder and its file. The file is "" if the project has one of the usual
// names.
func composeFile(project string) (folder, file string) {
	if info, err := os.Stat(project); err == nil && !info.IsDir() {
		return filepath.Dir(project), filepath.Base(project)
	}
	return project, ""
}

// InitFromCompose writes a lab.yaml next to the Compose file of a project, which is given by its folder or its file. It
// guesses kinds, links, addresses and traffic from images, ports, depends_on and environment. Each guess has a comment
// with its source. It returns the name of the file, and never changes an existing lab.yaml.
func InitFromCompose(ctx context.Context, project string, options Options) (string, error) {
	dir, given := composeFile(project)
	if given != "" && !slices.Contains(compose.Names(), given) {
		return "", hint.Wrap(fmt.Errorf("%s: the Compose file of a lab must be called %s", project, compose.Names()[0]), "add the name of a new folder to create a copy in which the file has that name")
	}
	name := filepath.Join(dir, FormatFile)
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		if err != nil {
			return "", err
		}
		return "", hint.Wrap(fmt.Errorf("%s already exists", name), "nothing was written; move the file away to create a new one")
	}
	lab, err := Open(ctx, filepath.Clean(dir)+string(filepath.Separator), options)
	if err != nil {
		return "", err
	}
	text := Guess(lab)
	guessed, err := format.Decode(name, text)
	if err == nil {
		err = guessed.CheckNames(lab.composeServices())
	}
	if err != nil { // this would be a bug: no file is better than a wrong one
		return "", fmt.Errorf("create a lab.yaml for %s: %w", dir, err)
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return "", fmt.Errorf("write the lab.yaml: %w", err)
	}
	if _, err := file.Write(text); err != nil {
		return "", errors.Join(fmt.Errorf("write the lab.yaml: %w", err), file.Close(), os.Remove(name))
	}
	return name, file.Close()
}

// Guess returns a lab.yaml for a Compose project without one.
func Guess(lab *Lab) []byte { return guess.Format(lab.Slug, lab.Project, lab.kindOf) }

func (l *Lab) kindOf(service string) string { return l.Service(service).Kind }

// FoundLink is a link with its source.
type FoundLink struct {
	format.Link
	Why string `json:"why"`
	// Shared is set if the link is only guessed from a block of addresses that many services get. Pictures leave it out
	// until it carries traffic.
	Shared bool `json:"shared,omitempty"`
}

// FoundLinks returns the links of Links with their sources: lab.yaml, or published ports, the environment, commands and
// depends_on.
func (l *Lab) FoundLinks() []FoundLink {
	if l.Format == nil || len(l.Format.Links) == 0 {
		return l.guessLinks()
	}
	found := make([]FoundLink, len(l.Format.Links))
	for i, link := range l.Format.Links {
		found[i] = FoundLink{Link: link, Why: "from " + FormatFile}
	}
	return found
}

func (l *Lab) guessLinks() (found []FoundLink) {
	for _, link := range guess.Links(l.Project, l.kindOf) {
		found = append(found, FoundLink(link))
	}
	return found
}
