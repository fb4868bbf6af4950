package exercise

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

var (
	passing  = Sample{Ran: true}
	failing  = Sample{Ran: true, Exit: 1, Output: "an order is lost"}
	withGap  = Sample{Ran: true, Exit: 77, Output: "cannot simulate: on_commit"}
	readFile = Sample{Read: true, File: "commit"}
)

// taskOf returns a task of 6 points. Each letter is a check: s is simulated, l is live, and f reads a file.
func taskOf(kinds string, all bool) format.Exercise {
	edit := &format.Edit{Files: []string{"a.py"}, All: all}
	for _, kind := range kinds {
		c := format.Check{Text: string(kind), Simulated: kind == 's'}
		if kind == 'f' {
			c.File = &format.FileCheck{Path: "a.py", Match: "commit"}
		} else {
			c.Command = &format.Command{Node: "web", Run: []string{string(kind)}}
		}
		edit.Checks = append(edit.Checks, c)
	}
	return format.Exercise{ID: "task", Points: 6, Edit: edit}
}

func TestACheckThatCannotSimulateEarnsOnlyWhatTheLiveChecksProve(t *testing.T) {
	silent := Sample{Ran: true, Exit: 77}
	printed := Sample{Ran: true, Exit: 77, Output: "lost\n" + check.PrintsHeading + "\ncannot simulate: it"}
	otherExit := Sample{Ran: true, Exit: 1, Output: withGap.Output}

	for name, c := range map[string]struct {
		kinds   string
		samples []Sample
		verdict expect.Verdict
		partial float64 // the points without `all`
	}{
		"the live checks hold":       {"sll", []Sample{withGap, passing, passing}, expect.Holds, 6},
		"a live check fails":         {"sll", []Sample{withGap, passing, failing}, expect.Fails, 2},
		"every live check fails":     {"ssl", []Sample{withGap, withGap, failing}, expect.Fails, 0},
		"the live check has not run": {"ssl", []Sample{withGap, withGap, {Skipped: true}}, expect.Unknown, 0},
		"another simulation fails":   {"ssl", []Sample{withGap, failing, passing}, expect.Fails, 2},
		"there is no live check":     {"ss", []Sample{withGap, passing}, expect.Unknown, 0},
		"a file is no live check":    {"sf", []Sample{withGap, readFile}, expect.Unknown, 0},
		"77 without the line":        {"sl", []Sample{silent, passing}, expect.Fails, 3},
		"the program prints it":      {"sl", []Sample{printed, passing}, expect.Fails, 3},
		"the line without 77":        {"sl", []Sample{otherExit, passing}, expect.Fails, 3},
		"a live check exits with 77": {"ll", []Sample{withGap, passing}, expect.Fails, 3},
	} {
		for _, all := range []bool{false, true} {
			r := Grade(taskOf(c.kinds, all), Evidence{Checks: c.samples})

			want, sum := c.partial, 0.0
			if all && c.verdict != expect.Holds {
				want = 0
			}
			for _, graded := range r.Checks {
				sum += graded.Points
			}
			assert.Equal(t, c.verdict, r.Verdict, name)
			assert.InDelta(t, want, r.Points, 0.001, name)
			assert.InDelta(t, want, sum, 0.001, name)
			assert.Zero(t, r.Checks[0].Points, name)
		}
	}
}

func TestTheLearnerReadsWhatACheckCannotSimulate(t *testing.T) {
	why := func(kinds string) string {
		return Grade(taskOf(kinds, true), Evidence{Checks: []Sample{withGap, passing}}).Checks[0].Why
	}
	assert.Equal(t, "this check cannot simulate on_commit, so the live checks decide", why("sl"))
	assert.Regexp(t, "cannot simulate on_commit.*could not be judged", why("ss"))
}

func TestMarkingACheckAsSimulatedKeepsItsFingerprintAndItsReleasedGrade(t *testing.T) {
	marked, unmarked := taskOf("sl", true), taskOf("sl", true)
	unmarked.Edit.Checks[0].Simulated = false
	assert.Equal(t, fingerprintOf(unmarked), fingerprintOf(marked))
	assert.True(t, gradeBy(criteria(marked), Evidence{Checks: []Sample{withGap, passing}}).Passed())
}

// scriptedNodes answer commands with samples, in their order.
type scriptedNodes struct {
	results []Sample
	err     error
	ran     int
}

func (n *scriptedNodes) Run(_ context.Context, _ string, _ []string, _ string, out io.Writer) (int, error) {
	result := n.results[n.ran]
	n.ran++
	_, _ = io.WriteString(out, result.Output)
	return result.Exit, n.err
}

func (n *scriptedNodes) simulate(t *testing.T, ex format.Exercise) (*Simulation, error) {
	t.Helper()
	options := Options{Folder: fstest.MapFS{"a.py": {Data: []byte("commit")}}}
	return Simulate(t.Context(), ex, options, func(use func(check.Nodes)) error {
		use(n)
		return nil
	})
}

func TestASimulationKeepsThePositionsOfTheChecks(t *testing.T) {
	for all, want := range map[bool][]expect.Verdict{
		true:  {expect.Unknown, expect.Fails, expect.Unknown, expect.Holds},
		false: {expect.Unknown, expect.Fails, expect.Holds, expect.Holds},
	} {
		ex := taskOf("lssf", all)
		s, err := (&scriptedNodes{results: []Sample{failing, passing}}).simulate(t, ex)
		require.NoError(t, err)
		require.True(t, s.Rejects())

		regraded := Grade(ex, s.Evidence)
		for i, verdict := range want {
			assert.Equal(t, verdict, regraded.Checks[i].Verdict, "check %d", i)
		}
		assert.InDelta(t, s.Result.Points, regraded.Points, 0)
	}
}

func TestAnEngineThatFailsRejectsNoFiles(t *testing.T) {
	nodes := &scriptedNodes{results: []Sample{failing}, err: errors.New("no space left")}
	s, err := nodes.simulate(t, taskOf("sl", true))
	require.ErrorContains(t, err, "no space left")
	assert.False(t, s.Rejects())
}

func TestASimulationOnlyCountsForTheFilesThatItHasRun(t *testing.T) {
	ex := taskOf("sl", true)
	s, err := (&scriptedNodes{results: []Sample{passing}}).simulate(t, ex)
	require.NoError(t, err)

	for text, counts := range map[string]bool{"commit": true, "saved again": false} {
		later := newEvidence(ex, "")
		later.Files = fingerprints(fstest.MapFS{"a.py": {Data: []byte(text)}}, ex.Edit.Files)
		assert.Equal(t, counts, s.isOf(later), text)
	}
}
