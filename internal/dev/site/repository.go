package main

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"
)

// repository is the project's place on GitHub.
type repository struct{ owner, name string }

var moduleOnGitHub = regexp.MustCompile(`(?m)^module github\.com/([^/\s]+)/([^/\s]+)`)

// repositoryOf returns the repository that the module path in go.mod names.
func repositoryOf(root fs.FS) (repository, error) {
	text, err := fs.ReadFile(root, "go.mod")
	if err != nil {
		return repository{}, err
	}
	module := moduleOnGitHub.FindStringSubmatch(string(text))
	if module == nil {
		return repository{}, errors.New("the module path in go.mod is not a repository on GitHub")
	}
	return repository{owner: module[1], name: module[2]}, nil
}

func (r repository) address() string { return fmt.Sprintf("https://github.com/%s/%s", r.owner, r.name) }

// files returns the address below which GitHub shows the repository's files.
func (r repository) files() string { return r.address() + "/tree/main/" }

// site returns the address at which GitHub Pages publishes the site. The 404 page needs it to find its styles.
func (r repository) site() string { return fmt.Sprintf("https://%s.github.io/%s/", r.owner, r.name) }
