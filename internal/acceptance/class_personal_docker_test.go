package acceptance

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

var outageLab = map[string]string{
	"compose.yaml": "services:\n  web: {image: ddsctl/node, command: [node, web]}\n",
	"guide.md":     "# An outage\n",
	"answers.yaml": "lost:\n  explanation: All 10.\n  personal: All {{rate}}.\n",
	"lab.yaml": `version: 1
title: An outage
disposable: true
answers: answers.yaml
workloads:
  - {name: users, target: "http://web:8080/", arrival: {rate: 10}, timeout: 200ms}
exercises:
  - id: lost
    title: Lost requests
    points: 4
    text: Users send 10 requests per second, and the only server dies. How many per second fail?
    predict:
      number:
        measure: {steps: [{inject: [kill, web]}], settle: 1s, window: 3s, value: errors, scale: 10}
        tolerance: {relative: 0.1}
    personal:
      parameters: {rate: [20, 30, 45, 70, 100]}
      text: Users send {{rate}} requests per second, and the only server dies. How many per second fail?
      number:
        measure: {steps: [{traffic: {rate: "{{rate}}"}}, {inject: [kill, web]}], scale: "{{rate}}"}
`,
}

func TestAStudentWhoCopiesAPersonalAnswerEarnsNothing(t *testing.T) {
	u, folder, ada := newUser(t, "outage"), t.TempDir(), t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(folder, "outage"), 0o755))
	for name, text := range outageLab {
		require.NoError(t, os.WriteFile(filepath.Join(folder, "outage", name), []byte(text), 0o644))
	}
	p := startClass(t, "--name", "Autumn", "--labs", folder)
	p.ok(t.TempDir(), "class", "assign", "outage", "--personal", "--data", p.data)

	// Both fetch the lab, and get their own numbers.
	join := func(state, name string) (rate string) {
		require.Contains(t, p.ok(state, "class", "join", p.links().Join, "--name", name), "fetched the lab outage")
		return strings.Fields(p.question(state, "outage", "lost").Text)[2]
	}
	hers, bob := join(ada, "Ada"), t.TempDir()
	his := join(bob, "Bob")
	for tries := 0; his == hers; tries++ { // in one of five classes
		require.Less(t, tries, 20, "everybody gets the same number")
		p.ok(t.TempDir(), "class", "roster", "--remove", "Bob", "--yes", "--data", p.data)
		bob = t.TempDir()
		his = join(bob, "Bob")
	}

	// Ada's answer is right in her lab, and wrong in Bob's.
	withEngine := func(state string, want int, arguments ...string) string {
		cmd := u.command(context.WithoutCancel(t.Context()), arguments...)
		cmd.Env = append(cmd.Env, "XDG_STATE_HOME="+state)
		text, _ := cmd.CombinedOutput()
		require.Equal(t, want, cmd.ProcessState.ExitCode(), "%s", text)
		return string(text)
	}
	answer := func(state string, want int) string {
		defer withEngine(state, 0, "lab", "down", u.name)
		withEngine(state, 0, "lab", "up", "outage", "--name", u.name)
		return withEngine(state, want, "exercise", "answer", "lost", hers, "--lab", u.name)
	}
	require.Contains(t, answer(ada, 0), "All "+hers+".")
	require.Contains(t, answer(bob, exit.Unmet), "0 of 4 points")

	// Bob submits her progress and evidence, first as they are, then with his own seed, parameters and answer.
	progress := filepath.Join("ddsctl", "progress")
	require.NoError(t, os.RemoveAll(filepath.Join(bob, progress)))
	require.NoError(t, os.CopyFS(filepath.Join(bob, progress), os.DirFS(filepath.Join(ada, progress))))
	p.ok(bob, "class", "submit")
	require.False(t, p.awaitVerdict("Bob", class.Contradicted, "another student's personal question").Counts)

	var due []board.Due
	text, _, _ := p.call(bob, "class", "assignments", "-o", "json")
	require.NoError(t, json.Unmarshal([]byte(text), &due))
	var evidence exercise.Evidence
	file := filepath.Join(bob, progress, "evidence", "outage", "lost.json")
	copied, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(copied, &evidence))
	evidence.Seed, evidence.Parameters, evidence.Answer = due[0].Seeds["outage/lost"], map[string]string{"rate": his}, his
	edited, err := json.Marshal(evidence)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, edited, 0o600))
	p.ok(bob, "class", "submit")
	require.False(t, p.awaitVerdict("Bob", class.Unclear, "requests per second instead of "+his).Counts)

	require.True(t, p.awaitVerdict("Ada", class.Confirmed, "").Counts)
	require.Regexp(t, `"Ada",+4,4,4,.*\s+"Bob",+0,4,0,4,`, p.ok(t.TempDir(), "class", "export", "--data", p.data, "-o", "gradebook"))
}
