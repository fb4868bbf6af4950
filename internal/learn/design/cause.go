package design

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

const (
	// bottleneckMark begins a line in which a part reports that it is overloaded.
	bottleneckMark = "bottleneck: "
	// causeMark begins the line in which the tester classifies a failure.
	causeMark = "\ncause: "
	// Lost or wrong data is never the result of overload.
	causeData = "data"
	// If something has never worked, the mistake is in a name, a port or a setting, and not in the architecture.
	causeWiring = "wiring"
	// A few requests too many have failed, which chance can explain.
	causeNarrow = "narrow"
	// Work of the whole round has ended late. The fraction of the necessary speed that it has reached follows.
	causeBacklog = "backlog "

	wiringLines  = 3  // of each service's log
	messageStart = 40 // letters that tell two messages apart
)

// blame names the fault that has broken a check, unless the check also fails without it.
func (s *session) blame(ctx context.Context, c format.Check, v victim, failure measurement) (measurement, error) {
	s.doing("trying again without the failure")
	control, err := s.measure(ctx, withoutFaults(c))
	if err == nil && control.Verdict == expect.Fails { // the fault may have done lasting harm
		if err = s.restart(ctx); err == nil {
			control, err = s.measure(ctx, withoutFaults(c))
		}
	}
	failure.failure.Control = &hostload.Control{Outcome: control.outcome, Failure: control.failure}
	switch {
	case err != nil:
		return failure, err
	case hostload.Weigh(failure.failure) == hostload.Excused:
		failure.Detail = fmt.Sprintf("without %s, %s", v, failure.Detail)
		return failure.inDoubt(hostload.Mark + ", and with all nodes, it did not pass either: " + control.Detail), nil
	case control.Verdict == expect.Fails:
		control.Detail = "even without a failure, " + control.Detail
		return control, nil
	case failure.cause == causeData:
		failure.Detail = v.damagedBy(c) + ", " + failure.Detail
	default:
		failure.Detail = fmt.Sprintf("without %s, %s", v, failure.Detail)
	}
	return failure, nil
}

// restart starts the design afresh, and repeats the round's checks without faults, which have set the users' load.
func (s *session) restart(ctx context.Context) error {
	s.doing("starting afresh, to try without the failure")
	s.progress.restarted = true
	if err := s.site.start(ctx, s.design); err != nil {
		return err
	}
	for _, c := range s.progress.faultless {
		if _, err := s.measure(ctx, c); err != nil {
			return err
		}
	}
	return nil
}

var ipAddress = lazyre.New(`\b\d+(\.\d+){3}\b`)

// withNames replaces the addresses of nodes in a text of the tester, which does not know their names.
func (s *session) withNames(ctx context.Context, text string) string {
	if !ipAddress.MatchString(text) {
		return text
	}
	names := map[string]string{}
	for _, n := range s.design.nodes() {
		address, err := s.site.address(ctx, n.name)
		if err == nil { // otherwise the address stays
			names[address] = n.name
		}
	}
	return ipAddress.ReplaceAllStringFunc(text, func(address string) string { return cmp.Or(names[address], address) })
}

// clues returns what the nodes have printed since a time about a failure with a cause.
func (s *session) clues(ctx context.Context, cause string, since time.Time) string {
	switch cause {
	case causeData:
		return ""
	case causeWiring:
		return s.logs(ctx, since)
	}
	return s.bottlenecks(ctx, since)
}

// bottlenecks returns what overloaded nodes have reported since a time, for one node of each part.
func (s *session) bottlenecks(ctx context.Context, since time.Time) (text string) {
	named := map[string]bool{}
	for _, n := range s.design.nodes() {
		reports := slices.DeleteFunc(s.site.output(ctx, n.name, since), func(line string) bool {
			return !strings.HasPrefix(line, bottleneckMark)
		})
		if len(reports) > 0 && !named[n.part] {
			named[n.part] = true
			typical := reports[len(reports)/2] // the first and the last one may cover a change of the load
			text += fmt.Sprintf("; %s %s", n, strings.TrimPrefix(typical, bottleneckMark))
		}
	}
	return text
}

// logs returns a few lines since a time, from the first replica of each service that has printed any.
func (s *session) logs(ctx context.Context, since time.Time) (text string) {
	for _, service := range s.design.services {
		for _, n := range service.nodes() {
			lines := distinct(s.site.output(ctx, n.name, since))
			for _, line := range lines[:min(len(lines), wiringLines)] {
				text += fmt.Sprintf("\n%s | %s", n.name, line)
			}
			if len(lines) > 0 {
				break
			}
		}
	}
	if text == "" {
		return "\nNo node has logged anything about that."
	}
	return text
}

// distinct returns the first line with each message. Times, addresses and requests differ from line to line.
func distinct(lines []string) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(lines, func(line string) bool {
		letters := slices.DeleteFunc([]rune(line), func(r rune) bool { return !unicode.IsLetter(r) })
		message := string(letters[:min(len(letters), messageStart)])
		repeated := seen[message]
		seen[message] = true
		return repeated
	})
}
