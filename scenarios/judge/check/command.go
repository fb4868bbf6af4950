package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

const (
	// CommandTimeout is the default timeout of a command.
	CommandTimeout = 10 * time.Second
	// MaxOutput is the number of bytes of a command's output that are read.
	MaxOutput = 4 << 20
)

// Nodes runs commands in the nodes of a lab.
type Nodes interface {
	Run(ctx context.Context, node string, command []string, user string, output io.Writer) (int, error)
}

// Output is what a command has done.
type Output struct {
	Exit int
	Text string // without space around it, and without secrets; redact.Withheld if the lab may not be quoted
	Raw  string // as it was printed: do not show it
	Cut  bool   // it has printed more than MaxOutput
	// Err is why the command did not run or end. A node that is missing, down or too slow is a failure of the lab.
	// Anything else is Unmeasured.
	Err error

	secrets *redact.Filter // is set if Text hides any
}

// SelfFiltering is a writer that needs a command's output as it is printed, and applies the lab's filter itself. That
// keeps a verdict from depending on what is hidden.
type SelfFiltering interface {
	Use(secrets *redact.Filter)
}

// Filtered returns the writer for the output of a command, which keeps secrets from w. Call done when the command has
// ended. w may be nil.
func Filtered(w io.Writer, secrets *redact.Filter) (output io.Writer, done func()) {
	if judged, ok := w.(SelfFiltering); ok {
		judged.Use(secrets)
	} else if w != nil {
		lines := redact.NewWriter(w, secrets.Values)
		return lines, func() { _ = lines.Close() }
	}
	return w, func() {}
}

// head keeps the first MaxOutput bytes.
type head struct {
	secrets *redact.Filter
	text    strings.Builder
	cut     bool
}

// Use sets the filter.
func (h *head) Use(secrets *redact.Filter) { h.secrets = secrets }

func (h *head) Write(b []byte) (int, error) {
	room := MaxOutput - h.text.Len()
	h.cut = h.cut || len(b) > room
	h.text.Write(b[:min(len(b), room)])
	return len(b), nil
}

// Run runs a command. nodes may be nil if the lab cannot run commands.
func Run(ctx context.Context, nodes Nodes, c format.Command) Output {
	if nodes == nil {
		return Output{Err: Unmeasured(errors.New("this lab cannot run commands"))}
	}
	limited, cancel := context.WithTimeout(ctx, cmp.Or(c.Timeout.Std(), CommandTimeout))
	defer cancel()
	var printed head
	exit, err := nodes.Run(limited, c.Node, c.Run, c.User, &printed)
	text := printed.secrets.Values(Trimmed(printed.text.String()))
	late := limited.Err() != nil && ctx.Err() == nil
	down := errors.Is(err, engine.ErrNotFound) || errors.Is(err, engine.ErrConflict)
	switch {
	case err != nil && late: // the engine's message would quote a whole script
		err = reworded{fmt.Sprintf("the command in %s has not ended in time", c.Node), limited.Err()}
	case down && !IsTester(&c): // as above
		err = fmt.Errorf("%s is not running, so the check cannot look at it: its log may have the reason", c.Node)
	case err != nil:
		err = Unmeasured(withoutScript(err, c.Run))
	case err == nil && IsTester(&c) && crashed(exit, text):
		err = Unmeasured(errors.New(cmp.Or(lastLine(text), "the tester ended without a result")))
	}

	out := Output{Exit: exit, Text: text, Raw: printed.text.String(), Cut: printed.cut, Err: err}
	if printed.secrets != nil && !printed.secrets.Quotes() {
		out.Text = withheld(text)
	}
	if out.Text != Trimmed(out.Raw) {
		out.secrets = printed.secrets
	}
	return out
}

// withheld returns what a message says instead of an output that it may not quote.
func withheld(text string) string {
	if text == "" {
		return ""
	}
	return redact.Withheld
}

// reworded is an error whose message does not quote its cause.
type reworded struct {
	message string
	cause   error
}

func (r reworded) Error() string { return r.message }
func (r reworded) Unwrap() error { return r.cause }

// withoutScript returns an error that names only the program of a command, if the engine has quoted all of it.
func withoutScript(err error, command []string) error {
	if len(command) < 2 {
		return err
	}
	return reworded{strings.ReplaceAll(err.Error(), strings.Join(command, " "), command[0]), err}
}

// Trimmed returns the Raw output in the form that is judged.
func Trimmed(raw string) string { return strings.TrimSpace(strings.ToValidUTF8(raw, "?")) }

// timeoutWords are those of Run, of Go, of curl and of Python.
var timeoutWords = lazyre.New(`(?i)has not ended in time|deadline exceeded|timed out|i/o timeout`)

// TimedOut reports whether the error or the output of a command says that it has run out of time.
func TimedOut(message string) bool { return timeoutWords.MatchString(message) }

// IsTester reports whether a command calls the tester of a stage, which is part of the check and not of the lab. c may
// be nil.
func IsTester(c *format.Command) bool {
	return c != nil && c.Node == "tester" && len(c.Run) > 0 && c.Run[0] == "check"
}

// crashed reports whether the tester has failed itself. It rejects a program with exit code 1 and a reason.
func crashed(exit int, output string) bool {
	return exit > 1 || exit == 1 && strings.HasPrefix(output, "Traceback (most recent call last)")
}

// Judge compares the output of a command with the expected one. If the command expects a number and prints one, it is
// the Value of the result.
func Judge(c format.Command, out Output) Result {
	shown := judgeText(c, out, FirstLine)
	if out.secrets == nil {
		return shown
	}

	out.Text = Trimmed(out.Raw)
	r := judgeText(c, out, FirstLine)
	switch {
	case !out.secrets.Quotes():
		r = judgeText(c, out, withheld)
	case r.Verdict == shown.Verdict && r.Value == nil:
		r.Measured, r.Why = shown.Measured, shown.Why // filtered before they were shortened
	}
	hide := out.secrets.Values
	r.Expected, r.Measured, r.Why = hide(r.Expected), hide(r.Measured), hide(r.Why)
	return r
}

// judgeText judges the Text of an output. quote returns what the result shows of it.
func judgeText(c format.Command, out Output, quote func(string) string) Result {
	if out.Err != nil {
		return Result{Verdict: VerdictOf(out.Err), Why: out.Err.Error()}
	}
	match, err := regexp.Compile(c.Match)
	if err != nil {
		return unknown(err)
	}
	finding, _ := SplitReport(out.Text)
	r := Result{Verdict: expect.Fails, Expected: fmt.Sprintf("exit code %d", c.Exit), Measured: quote(finding)}
	if out.Exit != c.Exit {
		r.Measured = fmt.Sprintf("exit code %d: %s", out.Exit, r.Measured)
		r.Why = fmt.Sprintf("exit code %d instead of %d", out.Exit, c.Exit)
		return r
	}
	groups := match.FindStringSubmatch(out.Text)
	if c.Number != nil {
		return judgeNumber(*c.Number, out.Text, groups, quote)
	}
	if c.Match != "" {
		r.Expected = "output that matches " + c.Match
	}
	if groups == nil {
		r.Why = "the output does not match " + c.Match
		return r
	}
	r.Verdict = expect.Holds
	return r
}

// judgeNumber judges the number in the first group of a match or, without a group, in the whole output.
func judgeNumber(want format.Range, text string, groups []string, quote func(string) string) Result {
	r := Result{Verdict: expect.Fails, Expected: RangeWords(want)}
	if len(groups) > 1 {
		text = groups[1]
	}
	number, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	switch {
	case groups == nil:
		r.Why = strings.TrimSuffix("the output lacks the number: "+quote(text), ": ")
		r.Measured = strings.TrimSuffix("no number, but "+quote(text), ", but ")
	case err != nil || math.IsNaN(number) || math.IsInf(number, 0): // neither is a measurement, nor fits into JSON
		r.Why = "the output is not a number: " + quote(text)
		r.Measured = r.Why
	default:
		r.Value = &number
		r.Measured = plain(math.Round(number*1e6) / 1e6)
		short := math.Round(number*100) / 100
		if math.Abs(number) >= 10 && want.Contains(short) == want.Contains(number) {
			r.Measured = plain(short)
		}
		if want.Contains(number) {
			r.Verdict = expect.Holds
		} else {
			r.Why = fmt.Sprintf("%s is not %s", r.Measured, r.Expected)
		}
	}
	return r
}

// Nearest returns the number in a range that is nearest to v.
func Nearest(r format.Range, v float64) float64 {
	v = max(v, *cmp.Or(r.Min, &v))
	return min(v, *cmp.Or(r.Max, &v))
}

// RangeWords describes a range, such as "at least 10".
func RangeWords(r format.Range) string {
	switch {
	case r.Min != nil && r.Max != nil && *r.Min == *r.Max:
		return "exactly " + plain(*r.Min)
	case r.Min != nil && r.Max != nil:
		return "from " + plain(*r.Min) + " to " + plain(*r.Max)
	case r.Min != nil:
		return "at least " + plain(*r.Min)
	case r.Max != nil:
		return "at most " + plain(*r.Max)
	}
	return "any number"
}

func plain(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

// FirstLine returns the beginning of an output, for a message.
func FirstLine(text string) string {
	const width = 200
	line, _, more := strings.Cut(strings.TrimSpace(text), "\n")
	if more {
		line += " …"
	}
	if len(line) > width {
		line = strings.ToValidUTF8(line[:width], "") + "…"
	}
	return line
}

func lastLine(text string) string { return FirstLine(text[strings.LastIndex(text, "\n")+1:]) }
