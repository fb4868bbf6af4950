package crashlog

import (
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Complaint is an error or a warning in the log of a program that keeps running.
type Complaint struct {
	// Text is its last occurrence.
	Text string
	// Shape is the same for all occurrences: it has no times, IDs or counts.
	Shape string
	Count int
	// Stack contains the calls that have led to a Python exception, the innermost one last. Other complaints have none.
	Stack []Frame
}

// Frame is a line of a Python program in a traceback.
type Frame struct {
	File string
	Line int
	// Raises reports whether the line is a raise statement.
	Raises bool
}

var (
	// relayed matches the end of a line in which a host passes on the log of a process.
	relayed    = lazyre.New(` line=("(?:[^"\\]|\\.)*")$`)
	place      = lazyre.New(`^\s+File "(.*)", line (\d+)`)
	exception  = lazyre.New(`^[\w.]+(: .*)?$`)
	chained    = lazyre.New(`^(During handling of the above|The above exception was the direct cause)`)
	warning    = lazyre.New(`\bWARN(ING)?\b|(?i:\[warn(ing)?\])| is DOWN\b`)
	preamble   = lazyre.New(`^(time=\S+ |\[[A-Z]+\] +\(\d+\) : )`)
	varying    = lazyre.New(`\w*\d\w*`)
	httpStatus = lazyre.New(`^[45]\d\d$`)
)

// Complaints returns the different complaints in a log, the most frequent one first.
func Complaints(log string) (all []Complaint) {
	for _, c := range occurrences(log) {
		all = counted(all, c)
	}
	slices.SortStableFunc(all, func(a, b Complaint) int { return b.Count - a.Count })
	return all
}

// LastException returns the last Python exception in a log. Its Stack is empty if there is none.
func LastException(log string) Complaint {
	for _, c := range slices.Backward(occurrences(log)) {
		if len(c.Stack) > 0 {
			return c
		}
	}
	return Complaint{}
}

// occurrences returns the complaints in their order. Of a chain of exceptions, it returns only the last one, because
// the program has handled the others.
func occurrences(log string) (all []Complaint) {
	var stack []Frame // of the traceback that is being read
	for line := range strings.Lines(log) {
		line = unwrapped(strings.TrimRight(line, "\r\n"))
		switch at := place.FindStringSubmatch(line); {
		case at != nil:
			number, _ := strconv.Atoi(at[2]) // it has only digits
			stack = append(stack, Frame{File: at[1], Line: number})
		case len(stack) > 0 && strings.HasPrefix(line, "    raise "):
			stack[len(stack)-1].Raises = true
		case len(stack) > 0 && exception.MatchString(line):
			all = append(all, Complaint{Text: line, Stack: stack})
			stack = nil
		case len(all) > 0 && chained.MatchString(line):
			all = all[:len(all)-1]
		case !strings.HasPrefix(line, "Traceback (") && (isError(line) || warning.MatchString(line)):
			all = append(all, Complaint{Text: preamble.ReplaceAllString(line, "")})
		}
	}
	return all
}

func unwrapped(line string) string {
	if quoted := relayed.FindStringSubmatch(line); quoted != nil {
		if text, err := strconv.Unquote(quoted[1]); err == nil {
			return text
		}
	}
	return line
}

// counted adds an occurrence of a complaint.
func counted(all []Complaint, c Complaint) []Complaint {
	c.Shape = varying.ReplaceAllStringFunc(c.Text, func(word string) string {
		if httpStatus.MatchString(word) {
			return word
		}
		return "#"
	})
	at := slices.IndexFunc(all, func(other Complaint) bool { return other.Shape == c.Shape })
	if at < 0 {
		at, all = len(all), append(all, Complaint{})
	}
	c.Count = all[at].Count + 1
	if len(c.Stack) < len(all[at].Stack) { // the tracebacks of several processes can mix
		c.Stack = all[at].Stack
	}
	all[at] = c
	return all
}
