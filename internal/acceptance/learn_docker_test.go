//go:build unix

package acceptance

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"charm.land/cvt"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// frame returns what a terminal of the given size shows after everything that it has received.
func (s *screen) frame(rows, columns int) string { return s.emulated(rows, columns).String() }

// emulated returns a terminal of the given size that has received all output so far.
func (s *screen) emulated(rows, columns int) *cvt.Emulator {
	return emulate(rows, columns, func(terminal *cvt.Emulator) { _, _ = terminal.WriteString(s.all()) })
}

// emulate creates a terminal of the given size, lets feed write to it, and returns it.
func emulate(rows, columns int, feed func(*cvt.Emulator)) *cvt.Emulator {
	terminal := cvt.NewEmulator(columns, rows)
	drained := make(chan struct{})
	go func() { _, _ = io.Copy(io.Discard, terminal); close(drained) }() // its replies to queries
	feed(terminal)
	_ = terminal.InputPipe().(io.Closer).Close()
	<-drained
	return terminal
}

// sees waits until a terminal of 80 by 24 shows all patterns at the same time.
func (s *screen) sees(patterns ...string) {
	s.t.Helper()
	s.seesWithin(2*time.Minute, patterns...)
}

func (s *screen) seesWithin(limit time.Duration, patterns ...string) {
	s.t.Helper()
	deadline := time.Now().Add(limit)
	for matched := 0; matched < len(patterns); {
		time.Sleep(100 * time.Millisecond)
		frame := s.frame(24, 80)
		for matched = 0; matched < len(patterns) && regexp.MustCompile(patterns[matched]).MatchString(frame); {
			matched++
		}
		if matched < len(patterns) && time.Now().After(deadline) {
			s.t.Fatalf("%q did not appear:\n%s", patterns[matched], frame)
		}
	}
}

// finishShortPath marks the lessons of the short path as finished, so that no lab of the catalogue comes next.
func finishShortPath(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, e := range entries {
		if !e.ShortPath {
			continue
		}
		lab, err := labs.Open(t.Context(), e.Slug, labs.Options{})
		require.NoError(t, err)
		finishSteps(t, e.Slug, lesson.Of(lab.Guide(), lab.Format))
	}
}

// finishSteps marks steps of a lesson as finished.
func finishSteps(t *testing.T, slug string, steps []lesson.Step) {
	var ids []string
	for _, s := range steps {
		ids = append(ids, s.ID)
	}
	text, err := json.Marshal(map[string]any{"version": 1, "lab": slug, "steps": ids})
	require.NoError(t, err)
	folder := filepath.Join(os.Getenv("XDG_STATE_HOME"), "ddsctl", "progress")
	require.NoError(t, os.MkdirAll(folder, 0o700))
	require.NoError(t, writeFile(filepath.Join(folder, slug+".json"), string(text)))
}

func TestALessonOnOneScreen(t *testing.T) {
	u := newShopkeeper(t, "screen")
	finishShortPath(t)
	folder := u.shop()
	measures := func(steps string) {
		text := strings.Replace(shopLab["lab.yaml"], "settle: 1s", "steps: ["+steps+"], settle: 1s", 1)
		require.NoError(t, writeFile(filepath.Join(folder, "lab.yaml"), text))
	}
	measures("{inject: [pause, store]}, {wait: 50s}")

	s := u.screen(24, 80, noColor, "learn", "--trust", folder)
	s.sees(`step 1 of 4`, `A shop\.`, `[╭▶] web `, `Enter: continue`)
	s.press("!test -t 0 && test -t 1 && echo a $((1+1))nd program has the terminal && head -n 1 && sleep 1\r")
	s.sees(`a 2nd program has the terminal`)
	s.press("\r")
	s.sees(`step 1 of 4`, `Enter: continue`)
	s.press("\r")
	s.sees(`step 2 of 4`, `Enter: run it`)
	s.press("s\r")
	s.sees(`step 2 of 4`, `Enter: continue`)
	s.press("\r")
	s.sees(`What percentage`, `your answer`)
	s.press("7 Percent\r")
	s.sees(`you: 7 % ─`, `now 0 %`, `pause store`)
	s.press(ctrlC)
	s.sees(`stopped, which costs no points`)
	s.press(ctrlC)
	require.Zero(t, s.end())
	s.sees("your progress is saved", "lab\\s+down")
	status, _ := u.run("lab", "status", u.name)
	require.Regexp(t, `store +running`, status, "the fault is healed")

	measures("")
	finish := func(s *screen, last string) {
		s.sees(`step 4 of 4`, `Enter: run it`)
		s.press("\r")
		s.sees(`(?m)^ {1,12}store +running`, `Enter: continue`) // the output, and not the topology
		s.press("s\r")
		s.sees(`Shop is finished`, `10 of the 10 labs`, last)
	}
	s = u.screen(24, 80, noColor, "learn", "--trust", folder)
	s.sees(`step 3 of 4`, `your answer`)
	s.press("0\r")
	s.sees(`‖ result`, `your prediction: 0 %`, `measured: 0 %`, `1 of 1 points`, `Enter: continue`)
	s.press("\r")
	finish(s, `Enter: remove this lab`) // an earlier sitting has started it
	s.press("q\r")
	require.Zero(t, s.end())
	require.False(t, u.state().Empty())

	s = u.screen(24, 80, noColor, "learn", "--trust", folder, "--restart")
	s.sees(`step 1 of 4`, `Enter: continue, q`)
	s.sees(`is already running`)
	s.press("q\r")
	require.Zero(t, s.end())

	u.run("lab", "down", u.name)
	s = u.screen(24, 80, noColor, "learn", "--trust", folder)
	for _, step := range []struct{ shown, typed string }{
		{`step 1 of 4(?s).*Enter: continue`, "\r"}, {`step 2 of 4(?s).*Enter: run it`, "s\r"}, {`step 2 of 4(?s).*Enter: continue`, "\r"},
		{`step 3 of 4(?s).*your answer`, "s\r"}, {`step 3 of 4(?s).*Enter: continue`, "\r"},
	} {
		s.sees(step.shown)
		s.press(step.typed)
	}
	finish(s, `Enter: remove this lab`)
	s.press("\r")
	s.sees(`Looking back`)
	s.press("q\r")
	require.Zero(t, s.end())
	require.True(t, u.state().Empty(), "the lesson started the lab")

	s = u.screen(24, 80, noColor, "learn", "--trust", folder)
	s.sees(`Shop is finished`, `Enter: remove this lab`)
	s.press("d\r")
	s.sees(`type one of these first: k, b, g, m, q`, `Enter: remove this lab`)
	s.press("\r") // there is no lab to ask about
	s.sees(`Looking back`)
	s.press("q\r")
	require.Zero(t, s.end())
}

func TestThePathIsChosenOnceAndCanBeChanged(t *testing.T) {
	u := newShopkeeper(t, "path")
	offline := "DDSCTL_HOST=" + noEngine(t) // the map would offer a lab that runs on this machine
	s := u.screen(24, 80, append([]string{offline}, noColor...), "learn")
	s.sees(`The full course has \d\d labs`, `0 of the 10 labs of the short path`, `1\W+next: sharded-redis`,
		`10\W+retry-storm\W+Python\W+\d+ min`, `p: switch to the full course`)
	s.press("P\r")
	s.sees(`0 of the \d\d labs of the full course`, `2\W+Sidecars`, `16\W+Common failures`, `Enter: continue`)
	s.press("3\r")
	s.sees(`labs of chapter 3, Ambassadors`, `circuit-breaker\W+config\W+\d+ min\W+new\W+0/\d+\W+0/\d`)
	s.press("q\r")
	require.Zero(t, s.end())

	finishShortPath(t)
	s = u.screen(24, 80, []string{offline, "TERM=dumb"}, "learn")
	s.waitFor(`10 of the \d\d labs of the full course(?s).*next: (?s).*q: stop\] `)
	s.press("p\n")
	s.waitFor(`10 of the 10 labs of the short path(?s).*\[Enter: continue, p: switch to the full course`)
	s.press("q\n")
	require.Zero(t, s.end())
	require.NotContains(t, s.all(), "The full course has", "the choice is explained once")
	require.NotContains(t, s.all(), "\x1b[", "a dumb terminal gets scrolling text")
}
