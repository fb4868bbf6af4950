// Package gittest makes Git repositories for tests.
package gittest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/shellword"
)

// Repository is a working tree in a temporary folder. Its methods fail the test if they fail.
type Repository struct {
	T    *testing.T
	Root string
}

// New returns a repository whose branch main has one commit with some files. It skips the test without Git, and hides
// the user's Git settings from it.
func New(t *testing.T, files map[string]string) Repository {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}

	settings := filepath.Join(t.TempDir(), "gitconfig")
	require.NoError(t, os.WriteFile(settings, []byte(ownSettings), 0o600))
	t.Setenv("GIT_CONFIG_GLOBAL", settings)
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")

	r := Repository{t, filepath.Join(t.TempDir(), "shop")}
	require.NoError(t, os.Mkdir(r.Root, 0o755))
	r.Git("init", "--quiet", "--initial-branch=main")
	r.Commit(files)
	return r
}

const ownSettings = `[user]
	name = Ada
	email = ada@ddsctl.invalid
[protocol "file"]
	allow = always
[uploadpack]
	allowFilter = true
	allowAnySHA1InWant = true
`

// Path returns the path of a file in the working tree.
func (r Repository) Path(name string) string { return filepath.Join(r.Root, name) }

// URL returns the address for a clone that is made as over a network.
func (r Repository) URL() string {
	return "file:///" + strings.TrimPrefix(filepath.ToSlash(r.Root), "/")
}

// Write writes a file, and creates its folder.
func (r Repository) Write(name, text string) {
	r.T.Helper()
	require.NoError(r.T, os.MkdirAll(filepath.Dir(r.Path(name)), 0o755))
	require.NoError(r.T, os.WriteFile(r.Path(name), []byte(text), 0o600))
}

// Commit writes some files, commits all changes, and returns the hash.
func (r Repository) Commit(files map[string]string) string {
	r.T.Helper()
	for name, text := range files {
		r.Write(name, text)
	}

	r.Git("add", "--all")
	r.Git("commit", "--quiet", "--allow-empty", "--message=Change")
	return r.Git("rev-parse", "HEAD")
}

// Git runs a command in the root, and returns what it prints.
func (r Repository) Git(args ...string) string {
	r.T.Helper()
	said, err := exec.CommandContext(r.T.Context(), "git", append([]string{"-C", r.Root}, args...)...).CombinedOutput()
	require.NoError(r.T, err, string(said))
	return strings.TrimSpace(string(said))
}

// Clone returns a clone that was made with some options.
func (r Repository) Clone(options ...string) Repository {
	r.T.Helper()
	clone := Repository{r.T, filepath.Join(r.T.TempDir(), "shop")}
	r.Git(append([]string{"clone", "--quiet", r.URL(), clone.Root}, options...)...)
	return clone
}

// Follow runs the Git commands that some advice has between backticks. There must be one.
func (r Repository) Follow(advice string) {
	r.T.Helper()
	require.Contains(r.T, advice, "`git ")

	for part := range strings.SplitSeq(advice, "`") {
		if command, found := strings.CutPrefix(part, "git "); found {
			args, err := shellword.Split(command)
			require.NoError(r.T, err)
			r.Git(args...)
		}
	}
}
