package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// line is a text with its style.
type line struct {
	text  string
	style cell.Style
}

// part is one figure of a label.
type part struct {
	texts []string // from long to short
	style cell.Style
	rank  int // if there is too little room, the part with the highest rank is left out first
}

// The ranks of parts.
const (
	rankFault = iota
	rankAmount
	rankErrors
	rankWaiting
	rankRate
	rankKind
	rankDetail // trouble that only the selection shows; it never displaces the rate
	rankLatency
	rankOrigin
)

// parts returns the rate of a load, with its kind. It leaves out health checks, unless there is nothing else.
func (l load) parts() (out []part) {
	ink, about := cell.Plain, ""
	if l.sampled {
		about = "~"
	}
	rate := []string{about + numfmt.Rate(l.rate-l.chatter)}
	switch {
	case l.messages:
		rate = []string{about + numfmt.Count(l.rate) + " msg/s", rate[0]}
	case l.background():
		ink = cell.Faint
		rate = []string{about + numfmt.Rate(l.rate)}
		out = append(out, part{[]string{"checks"}, cell.In(ink), rankKind})
	case l.opaque == telemetry.ProtocolTLS:
		out = append(out, part{[]string{"TLS"}, cell.In(cell.Dim), rankKind})
	case l.opaque != "":
		out = append(out, part{[]string{"unknown", "?"}, cell.In(cell.Dim), rankKind})
	}
	out = append(out, part{rate, cell.In(ink), rankRate})
	if l.cancelled > 0 {
		texts := []string{numfmt.Rate(l.cancelled) + " cancelled", "cancels"}
		out = append(out, part{texts, cell.In(cell.Dim), rankKind})
	}
	return out
}

// trouble returns the failed and the waiting requests of a line, and its latency if it shows all its figures.
func (s *stroke) trouble() (out []part) {
	l := s.load
	if share := l.errors(); (share >= minShown && s.ownErrors) || (share > 0 && s.detailed) {
		texts, style := failing(share), cell.In(cell.Bad).With(cell.Bold)
		if l.neutral {
			style = cell.In(cell.Plain)
		} else if share < minErrors || l.rejected {
			style = cell.In(cell.Warn)
		}
		if l.rejected {
			texts = []string{numfmt.Percent(share) + " rejected", texts[len(texts)-1]}
		}
		out = append(out, part{texts, style, s.rankOf(rankErrors, s.ownErrors)})
	}

	switch {
	case l.waiting > 0 && (s.ownWaiting || s.detailed):
		count, style := numfmt.Count(float64(l.waiting)), cell.In(cell.Dim)
		if l.waiting >= minWaiting && !l.neutral {
			style = cell.In(cell.Warn).With(cell.Bold)
		}
		texts := []string{count + " waiting " + numfmt.Seconds(l.wait), count + " waiting", count + " wait", "wait"}
		out = append(out, part{texts, style, s.rankOf(rankWaiting, s.ownWaiting)})
	case s.detailed && l.p99 > 0 && !l.background():
		p99 := numfmt.Seconds(l.p99)
		if l.merged {
			p99 = "≤" + p99
		}
		out = append(out, part{[]string{"p99 " + p99, p99}, cell.In(cell.Dim), rankLatency})
	}
	return out
}

// rankOf returns the rank of trouble on a line. own reports whether it starts there.
func (s *stroke) rankOf(usual int, own bool) int {
	if own || s.incident {
		return usual
	}
	return rankDetail
}

// parts returns the label of a line: its fault, and its requests or else its bytes.
func (s *stroke) parts() (out []part) {
	word := func(ink cell.Ink, texts ...string) part { return part{texts, cell.In(ink), rankRate} }
	out = s.faultParts()
	text := numfmt.ByteRate(s.bytes)
	switch {
	case s.bare:
		return out
	case s.load.rate > 0 || s.load.waiting > 0 || s.load.failed > 0:
		if s.decrypted {
			out = append(out, part{[]string{"HTTP"}, cell.In(cell.Dim), rankKind})
		}
		return s.attributed(slices.Concat(out, s.load.parts(), s.trouble()))
	case len(out) > 0, s.endOut:
		return out
	case s.unknown:
		return []part{word(cell.Warn, "not measured", "no data", "?")}
	case !s.observed:
		return []part{word(cell.Faint, "silent")}
	case s.bytes == 0:
		return []part{word(cell.Faint, "idle")}
	case s.load.opaque != "": // a stream without replies
		out = s.load.parts()[:1]
	}
	return s.attributed(append(out, word(cell.Dim, text)))
}

// attributed makes clear whose figures a label has if links share it. The links of different services have only their
// sum in common. If only one of several replicas uses a line, the label names it.
func (s *stroke) attributed(parts []part) []part {
	if !s.declared && s.detailed {
		parts = append(parts, part{[]string{"not declared"}, cell.In(cell.Dim), rankOrigin})
	}
	if len(s.callers) <= 1 {
		if len(s.working) != 1 {
			return parts
		}
		n := s.working[0]
		if !slices.ContainsFunc(s.replicas, func(o *node) bool { return o != n && o.family == n.family }) {
			return parts
		}
		texts := []string{"from " + n.Name}
		if _, number := numbered(n.Name); number != "" {
			texts = append(texts, "from #"+number)
		}
		return append(parts, part{texts, cell.In(cell.Dim), rankOrigin})
	}
	parts = slices.DeleteFunc(parts, func(p part) bool { return p.rank == rankLatency || p.rank == rankKind })
	for i, p := range parts {
		if short := p.texts[len(p.texts)-1]; p.rank == rankRate {
			parts[i].texts = []string{p.texts[0] + " total", short + " total", "Σ" + short}
		}
	}
	return parts
}

// faultParts returns the kind and the amount of the line's first fault.
func (s *stroke) faultParts() []part {
	if len(s.faults) == 0 {
		return nil
	}
	f, style := s.faults[0], cell.In(cell.Bad).With(cell.Bold)
	sign := string(FaultSymbol(f.Kind))
	parts := []part{{[]string{faultWords(f), faultWords(f), sign + f.Kind, f.Kind, sign}, style, rankFault}}

	amount := amountOf(f)
	texts := []string{amount}
	if s.hurt < s.links { // the line also represents links without a fault
		some := fmt.Sprintf("%d/%d", s.hurt, s.links)
		long := fmt.Sprintf("%s on %d of %d", amount, s.hurt, s.links)
		texts = []string{strings.TrimSpace(long), strings.TrimSpace(amount + " " + some), some}
	}
	if texts[0] != "" {
		parts = append(parts, part{texts, style, rankAmount})
	}
	return parts
}
