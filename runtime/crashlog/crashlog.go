// Package crashlog chooses the part of a program's log that has the error. It also reads why a container has exited,
// and prepares such lines for a report.
//
// The last lines are often the wrong part: Go, Java and Node.js print the error first and the stack after it, and a
// server may log its shutdown after the reason for it.
package crashlog

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// gap stands for lines that are left out between the error and the end of the log.
const gap = "..."

// endLines is how many of the last lines are shown even if the error is further up, because it may be an old one.
const endLines = 2

var (
	// errorLine matches a line that reports an error, or that begins such a report.
	errorLine = lazyre.New(`^(panic: |Traceback \(|Caused by: |(file://)?/\S+:\d+$)|panicked at|` +
		`\w*(Error|Exception)\b|\b(ERROR|FATAL|PANIC|CRITICAL|ALERT)\b|` +
		`(?i:\[(error|emerg|crit|alert)\]|\b(error|fatal):|level"?[=:] ?"?(error|fatal|panic))`)

	// pythonFrame matches the first line of a frame. The lines of its source follow, with more indentation.
	pythonFrame = lazyre.New(`^\s+File ".*", line \d+`)
	// callFrame matches a frame of Java, Node.js, .NET or Ruby.
	callFrame = lazyre.New(`^\s+(at \S|from \S+:\d+|\.\.\. \d+ (more|common frames omitted))`)
	// runtimeFrame matches a frame that is not the program's own.
	runtimeFrame = lazyre.New(`[( ]node:|at java\.base/`)
	goroutine    = lazyre.New(`^(goroutine \d+ .*\]|runtime stack):$`)
	// goFrame matches either line of a frame of Go: the call, or its place.
	goFrame = lazyre.New(`^(\s+\S.*:\d+( .*)?|\S+\(.*\)|created by .*|\.\.\..* elided\.\.\.)$`)
)

// Excerpt returns at most limit lines of a log: all of them if they fit, otherwise the last error with the nearest
// frames of its stack, or else the last lines. Indentation is kept, with four spaces for a tab. A line that starts with
// "..." stands for lines that are left out.
func Excerpt(log string, limit int) []string {
	log = strings.NewReplacer("\r\n", "\n", "\t", "    ").Replace(log)
	log = strings.TrimRight(log, " \n")
	if log == "" || limit <= 0 {
		return nil
	}
	lines := strings.Split(log, "\n")
	if len(lines) <= limit {
		return lines
	}
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.TrimSpace(line) == "" })
	lines = shortenStacks(lines)
	tail := max(0, len(lines)-limit)
	last := lastError(lines)
	if last < 0 {
		return lines[tail:]
	}
	end := append([]string{gap}, lines[max(0, len(lines)-endLines):]...)
	if limit < 2*len(end) { // the error needs the room
		end = nil
	}
	room := limit - len(end)
	// Errors come in groups, such as a cause and then "aborting", and the first one says the most.
	from := max(0, last-room+1)
	first := from + slices.IndexFunc(lines[from:], isError)
	if first >= tail {
		return lines[tail:]
	}
	return slices.Concat(lines[first:first+room], end)
}

// isError reports whether a line reports an error. Indented lines are frames, source code or details.
func isError(line string) bool {
	return !strings.HasPrefix(line, "  ") && !goFrame.MatchString(line) && errorLine.MatchString(line)
}

// lastError returns the index of the last line that reports an error, or -1.
func lastError(lines []string) int {
	for i, line := range slices.Backward(lines) {
		if isError(line) {
			return i
		}
	}
	return -1
}

// shortenStacks reduces each stack to the frames that are nearest to the error.
func shortenStacks(lines []string) []string {
	var short []string
	for len(lines) > 0 {
		length, kept := 1, lines[:1]
		switch {
		case pythonFrame.MatchString(lines[0]):
			length = leading(lines, func(line string) bool { return strings.HasPrefix(line, "  ") })
			kept = shortenPython(lines[:length])
		case callFrame.MatchString(lines[0]):
			length = leading(lines, callFrame.MatchString)
			kept = shortenCalls(lines[:length])
		case goroutine.MatchString(lines[0]):
			length = leading(lines, inGoStack)
			kept = withRest(lines[:min(length, 5)], length) // the header, and two frames of two lines
		}
		short, lines = append(short, kept...), lines[length:]
	}
	return short
}

func inGoStack(line string) bool { return goroutine.MatchString(line) || goFrame.MatchString(line) }

// leading returns how many lines at the start belong to the stack that the first line begins.
func leading(lines []string, belongs func(string) bool) int {
	n := 1
	for n < len(lines) && belongs(lines[n]) {
		n++
	}
	return n
}

// shortenPython keeps the last frame, because Python prints the innermost call last.
func shortenPython(stack []string) []string {
	last := len(stack) - 1
	for !pythonFrame.MatchString(stack[last]) {
		last--
	}
	if last == 0 {
		return stack
	}
	return append([]string{omitted(last)}, stack[last:]...)
}

// shortenCalls keeps the first two frames, if possible of the program's own code.
func shortenCalls(stack []string) []string {
	own := slices.DeleteFunc(slices.Clone(stack), runtimeFrame.MatchString)
	if len(own) == 0 {
		own = stack
	}
	return withRest(own[:min(len(own), 2)], len(stack))
}

// withRest returns the kept lines of a stack, and a line for the others.
func withRest(kept []string, total int) []string {
	if len(kept) == total {
		return kept
	}
	return append(slices.Clone(kept), omitted(total-len(kept)))
}

func omitted(count int) string {
	if count == 1 {
		return "    " + gap + " 1 more line"
	}
	return fmt.Sprintf("    %s %d more lines", gap, count)
}
