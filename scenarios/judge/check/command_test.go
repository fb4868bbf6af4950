package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
)

func between(low, high float64) *format.Range { return &format.Range{Min: &low, Max: &high} }

func TestACommandIsJudgedByItsExitCodeAndOutput(t *testing.T) {
	for name, c := range map[string]struct {
		command format.Command
		out     Output
		want    Result
	}{
		"success": {format.Command{}, Output{Text: "ok\nmore"},
			Result{Verdict: expect.Holds, Expected: "exit code 0", Measured: "ok …"}},
		"an expected failure": {format.Command{Exit: 3}, Output{Exit: 3},
			Result{Verdict: expect.Holds, Expected: "exit code 3"}},
		"the right output with the wrong code": {format.Command{Match: "PONG"}, Output{Exit: 1, Text: "PONG"},
			Result{Verdict: expect.Fails, Expected: "exit code 0", Measured: "exit code 1: PONG",
				Why: "exit code 1 instead of 0"}},
		"a match": {format.Command{Match: "^PONG$"}, Output{Text: "PONG"},
			Result{Verdict: expect.Holds, Expected: "output that matches ^PONG$", Measured: "PONG"}},
		"no match": {format.Command{Match: "^PONG$"}, Output{Text: "LOADING"},
			Result{Verdict: expect.Fails, Expected: "output that matches ^PONG$", Measured: "LOADING",
				Why: "the output does not match ^PONG$"}},
		"a broken pattern": {format.Command{Match: "("}, Output{},
			Result{Verdict: expect.Unknown, Why: "error parsing regexp: missing closing ): `(`"}},
	} {
		assert.Equal(t, c.want, Judge(c.command, c.out), name)
	}
}

func TestANumberIsComparedWithItsRange(t *testing.T) {
	for _, c := range []struct {
		match, output string
		want          expect.Verdict
		measured, why string
		value         *float64
	}{
		{"", "1", expect.Holds, "1", "", new(1.0)},
		{"", "20", expect.Holds, "20", "", new(20.0)},
		{"", "0", expect.Fails, "0", "0 is not from 1 to 20", new(0.0)},
		{`of 99: (.*)`, "of 99:  7", expect.Holds, "7", "", new(7.0)},
		{"", "9.87654321", expect.Holds, "9.876543", "", new(9.87654321)},
		{"", "10.126", expect.Holds, "10.13", "", new(10.126)},
		// With two decimals, it would look as if it were in the range.
		{"", "20.001", expect.Fails, "20.001", "20.001 is not from 1 to 20", new(20.001)},
		{"", "many", expect.Fails, "the output is not a number: many", "the output is not a number: many", nil},
		{"", "NaN", expect.Fails, "the output is not a number: NaN", "the output is not a number: NaN", nil},
		{"", "inf", expect.Fails, "the output is not a number: inf", "the output is not a number: inf", nil},
		{`keys=(\d+)`, "7", expect.Fails, "no number, but 7", "the output lacks the number: 7", nil},
		{`keys=(\d+)`, "", expect.Fails, "no number", "the output lacks the number", nil},
	} {
		want := Result{Verdict: c.want, Expected: "from 1 to 20", Measured: c.measured, Why: c.why, Value: c.value}
		got := Judge(format.Command{Match: c.match, Number: between(1, 20)}, Output{Text: c.output})
		assert.Equal(t, want, got, c.output)
	}
}

func TestOnlyAFailureOfTheLabFailsACommand(t *testing.T) {
	const traceback = "Traceback (most recent call last):\n  File checks.py\nKeyError: 'id'"
	ping := format.Command{Node: "redis", Run: []string{"check"}}
	quick := format.Command{Node: "redis", Timeout: workload.Duration(time.Second)}
	tester := format.Command{Node: "tester", Run: []string{"check", "first"}}
	inTester := format.Command{Node: "tester", Run: []string{"cat"}}
	type reply = scripted.Reply
	for name, c := range map[string]struct {
		command format.Command
		reply   reply
		want    expect.Verdict
		why     string
	}{
		"slow, but in time":   {ping, reply{Takes: 9 * time.Second}, expect.Holds, ""},
		"too slow":            {ping, reply{Takes: 11 * time.Second}, expect.Fails, "in redis has not ended in time"},
		"its own timeout":     {quick, reply{Takes: 2 * time.Second}, expect.Fails, "has not ended in time"},
		"a missing node":      {ping, reply{Err: fmt.Errorf("redis: %w", engine.ErrNotFound)}, expect.Fails, "redis"},
		"a node that is down": {ping, reply{Err: engine.ErrConflict}, expect.Fails, ""},
		"no script and no engine in the reason": {
			ping, reply{Err: fmt.Errorf("run bash -c SCRIPT in container 1f: %w", engine.ErrConflict)}, expect.Fails,
			"^redis is not running, [a-z :]+$",
		},
		"a broken engine":   {ping, reply{Err: errors.New("disk full")}, expect.Unknown, "disk full"},
		"a crash in a node": {ping, reply{Exit: 2, Output: traceback}, expect.Fails, "exit code 2"},

		"the tester accepts":    {tester, reply{Output: traceback}, expect.Holds, ""},
		"the tester rejects":    {tester, reply{Exit: 1, Output: "wrong"}, expect.Fails, "exit code 1"},
		"the tester raises":     {tester, reply{Exit: 1, Output: traceback}, expect.Unknown, "^KeyError: 'id'$"},
		"the tester gives up":   {tester, reply{Exit: 2}, expect.Unknown, "ended without a result"},
		"the tester has a line": {tester, reply{Exit: 2, Output: "no such check"}, expect.Unknown, "^no such check$"},
		"the tester is down":    {tester, reply{Err: engine.ErrConflict}, expect.Unknown, ""},
		"another command in it": {inTester, reply{Exit: 2}, expect.Fails, "exit code 2"},
		"no command in it":      {format.Command{Node: "tester"}, reply{Exit: 2}, expect.Fails, "exit code 2"},
	} {
		synctest.Test(t, func(t *testing.T) {
			got := Judge(c.command, Run(t.Context(), &scripted.Nodes{Replies: []reply{c.reply}}, c.command))
			assert.Equal(t, c.want, got.Verdict, name)
			assert.Regexp(t, c.why, got.Why, name)
		})
	}
}

func TestACommandThatCannotRunOrIsInterruptedIsUnknown(t *testing.T) {
	assert.Equal(t, expect.Unknown, VerdictOf(Run(t.Context(), nil, format.Command{}).Err))
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		slow := &scripted.Nodes{Replies: []scripted.Reply{{Takes: time.Minute}}}
		assert.Equal(t, expect.Unknown, VerdictOf(Run(ctx, slow, format.Command{}).Err))
	})
}

func TestAnOutputIsTrimmedAndLimited(t *testing.T) {
	run := func(output string) Output { return Run(t.Context(), scripted.Printing(output), format.Command{}) }
	assert.Equal(t, Output{Text: "a?", Raw: " a\xff\n"}, run(" a\xff\n"))
	assert.False(t, run(strings.Repeat("x", 4<<20)).Cut)

	var long head
	for _, size := range []int{4<<20 - 1, 2, 0} {
		n, err := long.Write(make([]byte, size))
		assert.NoError(t, err)
		assert.Equal(t, size, n, "a short write would end the command")
	}
	assert.True(t, long.cut)
	assert.Equal(t, 4<<20, long.text.Len())
}

func TestAMessageQuotesTheBeginningOfAnOutput(t *testing.T) {
	full := strings.Repeat("x", 200)
	for output, want := range map[string]string{
		"\none\n": "", "one\ntwo": "one …", full: "", full + "y": full + "…", full[1:] + "ä": full[1:] + "…",
	} {
		assert.Equal(t, cmp.Or(want, strings.TrimSpace(output)), FirstLine(output))
	}
}

func TestARangeHasWordsAndANearestNumber(t *testing.T) {
	for words, c := range map[string]struct {
		r       format.Range
		nearest [2]float64 // to -9 and to 9
	}{
		"exactly 2":     {*between(2, 2), [2]float64{2, 2}},
		"from 0.5 to 3": {*between(0.5, 3), [2]float64{0.5, 3}},
		"at least 1":    {format.Range{Min: new(1.0)}, [2]float64{1, 9}},
		"at most 0":     {format.Range{Max: new(0.0)}, [2]float64{-9, 0}},
		"any number":    {format.Range{}, [2]float64{-9, 9}},
	} {
		assert.Equal(t, words, RangeWords(c.r))
		assert.Equal(t, c.nearest, [2]float64{Nearest(c.r, -9), Nearest(c.r, 9)}, words)
	}
}
