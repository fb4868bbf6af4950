package explore

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Limits for logs.
const (
	logTail     = 2000 // lines that are read of each node
	logTimeout  = 5 * time.Second
	maxLogLines = 3 // that an outcome shows
)

var (
	// variable matches what differs between lines of the same kind: times, addresses, IDs.
	variable = lazyre.New(`[0-9a-fA-F-]*[0-9][0-9a-fA-F-]*`)
	// exception matches the line of a stack trace that names the error, and trouble any line that reports one.
	exception = lazyre.New(`\w(Error|Exception)\b.*:|^panic:`)
	trouble   = lazyre.New(`(?i)error|fatal|fail|refused|timed? ?out|cannot|could not|unable|closed|reset`)
)

// lineWriter keeps the beginning of each line. The engine may write both streams at the same time, so each has its own.
type lineWriter struct {
	lines []string
	open  []byte
}

func (w *lineWriter) Write(b []byte) (int, error) {
	for _, c := range b {
		if c == '\n' {
			w.lines, w.open = append(w.lines, string(w.open)), w.open[:0]
		} else if len(w.open) < 8*crashlog.MaxLineLength {
			w.open = append(w.open, c)
		}
	}
	return len(b), nil
}

// logOf returns a node's last lines since a time. Logs only illustrate a weak point, so an error just means fewer lines.
func (e *explorer) logOf(ctx context.Context, node string, since time.Time) []string {
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	var stdout, stderr lineWriter
	_ = e.lab.PrivateLogs(ctx, node, engine.LogSpec{Tail: logTail, Since: since}, &stdout, &stderr)
	return append(stdout.lines, stderr.lines...)
}

// learnLogs remembers the kinds of lines that each node writes at rest.
func (e *explorer) learnLogs(ctx context.Context, since time.Time) {
	e.logged = map[string]bool{}
	for _, n := range e.healthy.Nodes {
		if isTarget(n) {
			for _, line := range e.logOf(ctx, n.Name, since) {
				e.logged[n.Service+variable.ReplaceAllString(line, "0")] = true
			}
		}
	}
}

// newLogs returns the most telling new line of each node that an outcome blames. If it blames none, the lines are those of the
// nodes that call the target.
func (e *explorer) newLogs(ctx context.Context, o Outcome, begin time.Time) []LogLine {
	nodes := o.blamed()
	if len(nodes) == 0 {
		for _, l := range e.use.links() {
			if from, _ := nodeOf(e.healthy, l.from); isTarget(from) && (o.Target == l.from+arrow+l.to || slices.Contains(strings.Split(o.Target, and), l.to)) {
				nodes = append(nodes, l.from)
			}
		}
	}
	var all []LogLine
	shown := map[string]bool{}
	for _, name := range nodes {
		node, _ := nodeOf(e.healthy, name)
		lines := slices.DeleteFunc(e.logOf(ctx, name, begin), e.lateLines(name))
		line := telling(lines, func(kind string) bool { return e.logged[node.Service+kind] })
		if kind := variable.ReplaceAllString(line, "0"); line != "" && !shown[kind] {
			shown[kind] = true
			all = append(all, LogLine{Node: name, Text: crashlog.PrintableLine(line)})
		}
		if len(all) == maxLogLines {
			break
		}
	}
	return all
}

// lateLines returns a test for the log lines of a node that are about the previous fault: they name that fault's
// target, and not the current one. A call can fail long after its fault was healed.
func (e *explorer) lateLines(writer string) func(line string) bool {
	earlier, current := e.mentions(e.earlier, writer), e.mentions(e.current.nodes(), writer)
	return func(line string) bool { return earlier(line) && !current(line) }
}

// mentions returns a test for the lines that name the service of one of some nodes, apart from the lines' writer.
func (e *explorer) mentions(nodes []string, writer string) func(line string) bool {
	var services []string
	for _, name := range nodes {
		if node, known := nodeOf(e.healthy, name); known && name != writer {
			services = append(services, regexp.QuoteMeta(node.Service))
		}
	}
	if len(services) == 0 {
		return func(string) bool { return false }
	}
	return regexp.MustCompile(`\b(` + strings.Join(services, "|") + `)\b`).MatchString
}

// telling returns the new line that says most about an error. Of equally telling ones, it returns the most frequent, and
// then the last.
func telling(lines []string, known func(kind string) bool) string {
	best, bestRank, counts, most := "", 0, map[string]int{}, 0
	for _, line := range lines {
		kind := variable.ReplaceAllString(line, "0")
		if known(kind) || strings.TrimSpace(line) == "" || unicode.IsSpace(rune(line[0])) { // an indented line continues another
			continue
		}
		rank := 0
		if exception.MatchString(line) {
			rank = 2
		} else if trouble.MatchString(line) {
			rank = 1
		}
		counts[kind]++
		if cmp.Or(cmp.Compare(rank, bestRank), cmp.Compare(counts[kind], most)) >= 0 {
			best, bestRank, most = line, rank, counts[kind]
		}
	}
	return best
}
