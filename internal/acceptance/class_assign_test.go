package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
)

func TestAClassWithAssignmentsAndStudentsWhoNeedHelp(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t, "--name", "Autumn")
	links, err := host.LoadLinks(p.data)
	require.NoError(t, err)
	students := map[string]string{}
	for _, name := range []string{"Ada", "Isaac", "Yuki"} {
		students[name] = t.TempDir()
		_, words, code := p.call(students[name], "class", "join", links.Join, "--name", name)
		require.Zero(t, code, words)
	}
	answer := func(who, id, key string) (code int) {
		_, _, code = p.call(students[who], "exercise", "answer", id, key, "--lab", "join-barrier")
		return code
	}
	teach := func(args ...string) string {
		text, words, code := p.call(t.TempDir(), append([]string{"class"}, append(args, "--data", p.data)...)...)
		require.Zero(t, code, words)
		return text + words
	}

	require.Contains(t, teach("assign"), "nothing is assigned")
	text := teach("assign", "join-barrier", "--due", "2126-01-15 18:00", "--zone", "Europe/Berlin", "--late", "50%")
	require.Contains(t, text, "due Tuesday, 15 January 2126 at 18:00 CET")
	require.Contains(t, text, "late work earns 50 % of the points")
	require.Contains(t, teach("assign", "--extend", "2d", "--student", "ada"), "extended for Ada: Thursday, 17 January 2126 at 18:00 CET")
	text, words, code := p.call(students["Ada"], "class", "assignments", "-o", "json")
	require.Zero(t, code, words)
	var due []board.Due
	require.NoError(t, json.Unmarshal([]byte(text), &due))
	require.Len(t, due, 1)
	require.True(t, due[0].Extended)

	// Four wrong answers: the instructor sees who is stuck, although nothing was passed.
	for _, key := range []string{"a", "b", "d", "a"} {
		require.Equal(t, exit.Unmet, answer("Isaac", "killed-barrier", key))
	}
	require.Zero(t, answer("Ada", "killed-barrier", "c"))
	require.Contains(t, teach("roster"), "stuck: Isaac in killed-barrier of join-barrier, 4 tries")

	// A revealed answer is remembered, whatever happens to the student's disk.
	_, _, code = p.call(students["Yuki"], "exercise", "answer", "straggler", "--reveal", "--lab", "join-barrier")
	require.Zero(t, code)
	require.NoError(t, os.RemoveAll(filepath.Join(students["Yuki"], "ddsctl", "progress")))
	require.Zero(t, answer("Yuki", "straggler", "b"))
	var all board.Export
	text, words, code = p.call(t.TempDir(), "class", "export", "--data", p.data)
	require.Zero(t, code, words)
	require.NoError(t, json.Unmarshal([]byte(text), &all))
	marks := map[string]board.Mark{}
	for _, m := range all.Marks {
		marks[m.Name] = m
	}
	require.Equal(t, 1.0, marks["Ada"].Points)
	require.Equal(t, "join-barrier", marks["Ada"].Assignment)
	require.Zero(t, marks["Yuki"].Points)
	require.Contains(t, marks["Yuki"].Why, "the answer was revealed before")
	require.NotEqual(t, class.Unproved, marks["Yuki"].Judged)

	// The instructor decides about doubtful marks.
	require.Contains(t, teach("accept", "ada", "join-barrier/killed-barrier"), "Ada: join-barrier/killed-barrier counts")
	require.Contains(t, teach("accept", "ada", "join-barrier/killed-barrier", "--undo"), "is no longer accepted")

	require.Contains(t, teach("assign", "--remove", "join-barrier"), "is no longer assigned")
	_, words, code = p.call(t.TempDir(), "class", "assign", "no-such-lab", "--data", p.data)
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "the server's catalogue has no no-such-lab")
}

func TestAClassExpectsNoCaseThatNeedsAnotherProcessor(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t)
	links, err := host.LoadLinks(p.data)
	require.NoError(t, err)
	ada := t.TempDir()
	call := func(args ...string) string {
		text, words, code := p.call(ada, append([]string{"class"}, args...)...)
		require.Zero(t, code, words)
		return text + words
	}
	call("join", links.Join, "--name", "Ada")
	assigned := call("assign", "incident-sharded-redis/case-1", "--data", p.data)
	require.NotContains(t, assigned, "x86-64")
	require.Contains(t, assigned, "practice and no proof")

	const note = "incident-etcd-cluster/case-62 needs an x86-64 processor"
	require.Contains(t, call("assign", "incident-etcd-cluster", "--data", p.data), note)
	due := call("assignments")
	require.Contains(t, due, note)
	incidents, err := cases.Catalogue()
	require.NoError(t, err)
	all := cases.Exercises(incidents)
	require.Regexp(t, fmt.Sprintf(`incident-etcd-cluster +- +0 of %d `, len(all["incident-etcd-cluster"])-1), due)
}
