package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// history returns a repository whose branch main has one commit for each of the files old, morning, noon and last.
func history(t *testing.T) repository {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	r := repository(t.TempDir())
	git(t, r, "init --initial-branch main")
	commit(t, r, "old", "2024-03-01T09:00:00Z")
	commit(t, r, "morning", "2024-03-08T09:00:00Z")
	commit(t, r, "noon", "2024-03-08T12:00:00Z")
	commit(t, r, "last", "2024-03-08T17:00:00Z")
	return r
}

func git(t *testing.T, r repository, line string) {
	t.Helper()
	_, err := r.git(strings.Fields("-c user.name=test -c user.email=test@example.com " + line)...)
	require.NoError(t, err)
}

func write(t *testing.T, r repository, file, text string) {
	require.NoError(t, os.WriteFile(filepath.Join(string(r), file), []byte(text), 0o644))
}

func commit(t *testing.T, r repository, file, date string) {
	t.Setenv("GIT_COMMITTER_DATE", date)
	write(t, r, file, file)
	git(t, r, "add --all")
	git(t, r, "commit --message change")
}

func TestWhichFilesCountAsChanged(t *testing.T) {
	for _, c := range []struct {
		name, base, git string
		edit            []string
		files, earlier  string
	}{
		{name: "a new clone", git: "update-ref refs/remotes/origin/main HEAD", files: "last", earlier: "morning noon"},
		{name: "a base", base: "HEAD~2", files: "noon last"},
		{name: "nothing since the base", base: "HEAD"},
		{name: "a range", base: "HEAD~3..HEAD~1", edit: []string{"new"}, files: "morning noon"},
		{name: "not pushed", git: "update-ref refs/remotes/origin/main HEAD~2", files: "noon last"},
		{name: "not committed", edit: []string{"old", "größe"}, files: "old größe"},
		{name: "renamed", git: "mv old young", files: "old young"},
		{name: "a branch", git: "switch -c fix;branch -f main HEAD~2", edit: []string{"new"}, files: "noon last new"},
		{name: "the first commit", git: "reset --hard HEAD~3", files: "old"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := history(t)
			for _, line := range strings.FieldsFunc(c.git, func(c rune) bool { return c == ';' }) {
				git(t, r, line)
			}
			for _, file := range c.edit {
				write(t, r, file, "edited")
			}
			changed, err := r.changes(c.base)
			require.NoError(t, err)
			require.ElementsMatch(t, strings.Fields(c.files), changed.files)
			require.ElementsMatch(t, strings.Fields(c.earlier), changed.earlier)
			require.Equal(t, c.earlier != "", strings.Contains(changed.String(), "No base is known"))
		})
	}
}

func TestAnUnknownBaseIsAnError(t *testing.T) {
	var out strings.Builder
	require.ErrorContains(t, run(history(t), []string{"nowhere"}, &out), "nowhere is no commit")
	require.Empty(t, out.String())
}
