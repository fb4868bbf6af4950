package labtest

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestTheTestOfALabChecksAMomentAsAClaim(t *testing.T) {
	for _, c := range []struct {
		command string
		queue   float64
		verdict expect.Verdict
		detail  string
	}{
		{"true", 20, expect.Holds, "after 4 s"},
		{"true", 2, expect.Fails, "the moment did not come: expected stat:queue > 10, measured 2 to 2"},
		{"false", 20, expect.Unknown, "not tested, because the step did not succeed"},
	} {
		synctest.Test(t, func(t *testing.T) {
			test := newTester(t, fakelab.New(t))
			declared := format.LessonStep{Show: "A queue", Moment: &fakelab.QueueIsLong}
			test.recorder = &recording.Recorder{}
			test.recorder.Begin(declared.Show)
			test.recorder.Add(fakelab.QueueOf(c.queue)...)
			step := lesson.Step{Title: declared.Show, Commands: []string{c.command}, Declared: &declared}
			found, _ := test.step(t.Context(), step)
			require.Len(t, found, 2)
			assert.Equal(t, Finding{Step: "A queue", Kind: kindMoment, Text: "the view shows: The queue is long.",
				Verdict: c.verdict, Detail: c.detail}, found[1])
		})
	}
}
