package output

import (
	"bytes"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/activity"
)

func TestWithoutATerminalEachItemIsPrintedOnceWhenItEnds(t *testing.T) {
	var out bytes.Buffer
	p := NewProgress(&out, Terminal{ASCII: true})
	p.Update("a", "redis-1", Working, "creating")
	p.Update("b", "redis-2", Working, "creating")
	p.Update("b", "redis-2", Done, "ready")
	p.Update("a", "redis-1", Failed, "exited with code 1")
	p.Update("a", "redis-1", Failed, "exited with code 1")
	p.Close()
	p.Close()

	require.Equal(t, " + redis-2  ready\n x redis-1  exited with code 1\n", out.String())
}

// timedLines records when each line is written.
type timedLines struct {
	times []time.Time
	lines []string
}

func (l *timedLines) Write(b []byte) (int, error) {
	l.times = append(l.times, time.Now())
	l.lines = append(l.lines, string(b))
	return len(b), nil
}

func TestWithoutATerminalLongWorkIsNeverSilentForTenSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out timedLines
		p := NewProgress(&out, Terminal{ASCII: true})
		p.Say("image redis: build ...")
		p.Update("a", "image redis", Working, "build apt-get install")
		time.Sleep(5*time.Minute + time.Second)
		p.Update("a", "image redis", Done, "built")
		time.Sleep(5 * time.Minute)
		p.Close()
		for i := 1; i < len(out.times); i++ {
			require.Less(t, out.times[i].Sub(out.times[i-1]), 10*time.Second)
		}
		require.Equal(t, "   image redis  build apt-get install (8 s so far)\n", out.lines[1])
		require.Contains(t, out.lines[len(out.lines)-1], "built", "nothing is said about finished work")
	})
}

func TestShortWaitsInARowAreOneSilence(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out timedLines
		term := Terminal{Silence: &Silence{}}
		for _, label := range []string{"first", "second", "third"} {
			p := NewProgress(&out, term)
			p.Update("", label, Working, "waiting")
			time.Sleep(5 * time.Second)
			p.Close()
		}
		require.Equal(t, []string{"   second  waiting (3 s so far)\n"}, out.lines)
	})
}

func TestTheLiveDisplayNeverWrapsAndKeepsWhatEnded(t *testing.T) {
	var out bytes.Buffer
	p := NewProgress(&out, Terminal{Live: true, Width: func() int { return 20 }})
	p.Update("a", "redis-1", Done, "ready")
	p.Update("b", strings.Repeat("long ", 20), Working, "\x1b[31mred\nlines")
	p.Close()

	for line := range strings.SplitSeq(strings.TrimRight(out.String(), "\n"), "\n") {
		require.LessOrEqual(t, len([]rune(line)), 20+len("\x1b[10A\x1b[J"), "line %q", line)
	}
	require.Contains(t, out.String(), "redis-1")
}

func TestWhatIsTakenUpAgainGetsALineOfItsOwn(t *testing.T) {
	var out bytes.Buffer
	p := NewProgress(&out, Terminal{Live: true, ASCII: true})
	p.Update("a", "redis-1", Done, "removed")
	p.mu.Lock()
	p.draw()
	p.mu.Unlock()
	p.Update("a", "redis-1", Working, "creating")
	p.Update("a", "redis-1", Done, "ready")
	p.Close()
	require.Regexp(t, `(?s)redis-1  removed.*redis-1  ready`, out.String())
}

func TestOnlyACountdownReplacesTheElapsedTime(t *testing.T) {
	for countsDown, want := range map[bool]string{true: " ✓ lab  9 s left\n", false: " ✓ lab  9 s left 2.0s\n"} {
		synctest.Test(t, func(t *testing.T) {
			var out bytes.Buffer
			p := NewProgress(&out, Terminal{})

			p.Show("lab", "lab", activity.Activity{Text: "9 s left", CountsDown: countsDown})
			time.Sleep(2 * time.Second)
			p.Update("lab", "lab", Done, "")
			p.Close()

			require.Equal(t, want, out.String())
		})
	}
}

func TestWhatIsDroppedLeavesNoLine(t *testing.T) {
	var out bytes.Buffer
	p := NewProgress(&out, Terminal{Live: true, ASCII: true})
	p.Update("lock", "lab", Working, "waiting")
	p.Drop("lock")
	p.Drop("lock")
	p.Close()
	require.NotContains(t, out.String(), "waiting")
}

func TestAnUnknownFormatNamesTheKnownOnes(t *testing.T) {
	var f Format
	require.ErrorContains(t, f.Set("xml"), "table, json or yaml")
	require.NoError(t, f.Set("json"))
	require.Equal(t, JSON, f)
}

func TestJSONAndYAMLHaveTheSameKeys(t *testing.T) {
	data := struct {
		ConfigHash string `json:"config_hash"`
	}{"abc"}
	var j, y bytes.Buffer
	require.NoError(t, Print(&j, JSON, data, Rows{}))
	require.NoError(t, Print(&y, YAML, data, Rows{}))
	require.Equal(t, "{\n  \"config_hash\": \"abc\"\n}\n", j.String())
	require.Equal(t, "config_hash: abc\n", y.String())
}
