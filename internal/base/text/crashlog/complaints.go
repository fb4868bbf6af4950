package crashlog

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Complaint is an error or a warning in the log of a program that keeps running.
type Complaint struct {
	// Text is its last occurrence.
	Text string
	// Shape is the same for all occurrences: it has no times, IDs or counts.
	Shape string
	Count int
	// File and Line are where a Python exception has occurred. File is "" if the program has raised it on purpose, and
	// for other complaints.
	File string
	Line int
}

var (
	// relayed matches the end of a line in which a host passes on the log of a process.
	relayed    = regexp.MustCompile(` line=("(?:[^"\\]|\\.)*")$`)
	place      = regexp.MustCompile(`^\s+File "(.*)", line (\d+)`)
	exception  = regexp.MustCompile(`^[\w.]+(: .*)?$`)
	warning    = regexp.MustCompile(`\bWARN(ING)?\b|(?i:\[warn(ing)?\])| is DOWN\b`)
	preamble   = regexp.MustCompile(`^(time=\S+ |\[[A-Z]+\] +\(\d+\) : )`)
	varying    = regexp.MustCompile(`\w*\d\w*`)
	httpStatus = regexp.MustCompile(`^[45]\d\d$`)
)

// Complaints returns the different complaints in a log, the most frequent one first.
func Complaints(log string) (all []Complaint) {
	var frame Complaint // the innermost one of the traceback that is being read
	inTraceback := false
	for line := range strings.Lines(log) {
		line = unwrapped(strings.TrimRight(line, "\r\n"))
		switch at := place.FindStringSubmatch(line); {
		case at != nil:
			frame.File, inTraceback = at[1], true
			frame.Line, _ = strconv.Atoi(at[2]) // it has only digits
		case strings.HasPrefix(line, "    raise "):
			frame = Complaint{}
		case inTraceback && exception.MatchString(line):
			frame.Text, inTraceback = line, false
			all = counted(all, frame)
		case !strings.HasPrefix(line, "Traceback (") && (isError(line) || warning.MatchString(line)):
			all = counted(all, Complaint{Text: preamble.ReplaceAllString(line, "")})
		}
	}
	slices.SortStableFunc(all, func(a, b Complaint) int { return b.Count - a.Count })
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
	if c.File == "" { // the tracebacks of several processes can mix
		c.File, c.Line = all[at].File, all[at].Line
	}
	all[at] = c
	return all
}
