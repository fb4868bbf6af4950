package acceptance

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// question returns an exercise as a student sees it.
func (p *classProcess) question(state, lab, id string) (shown grader.Showing) {
	p.t.Helper()
	text, words, code := p.call(state, "exercise", "show", id, "--lab", lab, "-o", "json")
	require.Zero(p.t, code, words)
	require.NoError(p.t, json.Unmarshal([]byte(text), &shown))
	return shown
}

// awaitVerdict waits until a student's only mark has a verdict, with some words in its reason, and returns the mark.
func (p *classProcess) awaitVerdict(name string, want class.Verdict, why string) (mark board.Mark) {
	p.t.Helper()
	for deadline := time.Now().Add(time.Minute); mark.Judged != want && time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		marks := p.settled().Marks
		if i := slices.IndexFunc(marks, func(m board.Mark) bool { return m.Name == name }); i >= 0 {
			mark = marks[i]
		}
	}
	require.Equal(p.t, want, mark.Judged, mark.Why)
	require.Contains(p.t, mark.Why, why)
	return mark
}

func TestAnAssignmentBecomesPersonal(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	const lab, id = "sharded-redis", "when-it-dies"
	p, ada := startClass(t, "--name", "Autumn"), t.TempDir()
	common := p.question(ada, lab, id)
	p.ok(ada, "class", "join", p.links().Join, "--name", "Ada")
	p.ok(ada, "class", "assign", lab, "--data", p.data)
	require.Equal(t, common, p.question(ada, lab, id))
	require.Equal(t, "%", p.question(ada, lab, "failing-requests").Unit)
	p.ok(ada, "exercise", "answer", id, "b", "--lab", lab)
	p.awaitVerdict("Ada", class.Confirmed, "")

	text := p.ok(ada, "class", "assign", lab, "--personal", "--data", p.data)
	require.Contains(t, text, "personal: each student")
	text = p.ok(ada, "class", "assign", lab, "--tries", "2", "--data", p.data)
	require.Contains(t, text, "personal: each student", "another change leaves it on")
	require.False(t, p.awaitVerdict("Ada", class.Contradicted, "its common form").Counts)

	// An answer to a question that the student has not seen costs nothing.
	_, words, code := p.call(ada, "exercise", "answer", id, "b", "--lab", lab)
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "your class has changed the question")
	own := p.question(ada, lab, id)
	require.Equal(t, 1, own.Attempts)
	right := slices.IndexFunc(own.Choices, func(c format.Choice) bool { return c.Text == common.Choices[1].Text })
	p.ok(ada, "exercise", "answer", id, own.Choices[right].Key, "--lab", lab)
	require.True(t, p.awaitVerdict("Ada", class.Confirmed, "").Counts)

	// The questions stay personal without the server, also in the lesson.
	p.kill()
	number := p.question(ada, lab, "failing-requests")
	require.Equal(t, "requests per second", number.Unit)
	text = p.ok(ada, "learn", lab)
	require.Regexp(t, `The\s+shop\s+sends\s+\d+\s+requests`, text)

	p.start()
	p.ok(ada, "class", "assign", lab, "--personal=false", "--data", p.data)
	require.Equal(t, common.Choices, p.question(ada, lab, id).Choices)
}
