package rounds

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/judge/sample"
)

const (
	// minUnusual is the number of responses from which they are no rare variant of the healthy page.
	minUnusual = 3
	// An excerpt has excerptSize characters, of which excerptLead come before the first difference.
	excerptSize = 66
	excerptLead = 24
)

// content compares the responses of one page with the healthy ones of the same start.
type content struct {
	// isExact is true if the healthy responses never vary, so that any difference shows.
	isExact bool
	sampled int
	unusual []response.Reply
	usual   response.Reply
}

// contentOf uses the strictest comparison that healthy responses pass. Those of the control after each recovery show
// whether the page changes by itself over time. What the control responds under the fault is not the change's doing.
func contentOf(at page, control, own Side) (c content) {
	varies := func(r Round) bool {
		return len(slices.CompactFunc(slices.Clone(r.Healthy.during[at]), isSame)) > 1
	}
	drifts := func(compare func(healthy, replies []response.Reply) []response.Reply) bool {
		return control.count(func(r Round) bool { return compare(r.Healthy.during[at], r.afterwards[at]) != nil }) > 0
	}

	unlike := changed
	if c.isExact = own.count(varies) == 0 && !drifts(different); c.isExact {
		unlike = different
	} else if drifts(changed) {
		return c
	}

	var known []response.Reply
	for _, r := range control.Rounds {
		known = append(known, unlike(r.Healthy.during[at], r.during[at])...)
	}

	for _, r := range own.Rounds {
		healthy, later := r.Healthy.during[at], slices.Concat(r.during[at], r.afterwards[at])
		if len(healthy) < sample.MinHealthy {
			continue
		}

		unusual := unlike(healthy, later)
		if known != nil {
			unusual = unlike(known, unusual)
		}
		if c.unusual == nil {
			c.usual = healthy[0]
		}
		c.sampled, c.unusual = c.sampled+len(later), append(c.unusual, unusual...)
	}
	return c
}

// different returns the replies that are not exactly like any healthy one.
func different(healthy, replies []response.Reply) (found []response.Reply) {
	for _, r := range replies {
		isLike := func(usual response.Reply) bool { return isSame(r, usual) }
		if len(healthy) > 0 && !slices.ContainsFunc(healthy, isLike) {
			found = append(found, r)
		}
	}
	return found
}

func isSame(a, b response.Reply) bool {
	sameHead := a.Status == b.Status && a.Location == b.Location
	return sameHead && a.Size == b.Size && a.Text == b.Text && slices.Equal(a.Phrases, b.Phrases)
}

// changed returns the replies that lack what all healthy ones have.
func changed(healthy, replies []response.Reply) (found []response.Reply) {
	usual := response.Usual{}.With(healthy...)
	for _, r := range replies {
		if usual.Compare(r).Changed() {
			found = append(found, r)
		}
	}
	return found
}

func (c content) differs() bool { return len(c.unusual) >= minUnusual }

// example describes a healthy and an unusual response.
func (c content) example() []string {
	usual, got := describe(c.usual), describe(c.unusual[0])
	if got == usual {
		got += ", with other content"
	}
	return []string{"healthy: " + usual, "instead: " + got}
}

// describe returns the status, the size and the kind of a response.
func describe(r response.Reply) string {
	text := fmt.Sprintf("status %d, %s", r.Status, numfmt.Bytes(float64(r.Size)))
	if r.Type != "" {
		text += " of " + r.Type
	}
	if r.Location != "" {
		text += ", a redirect"
	}
	return text
}

// excerpts quotes the responses of example, around their first difference.
func (c content) excerpts() []string {
	got := c.unusual[0]
	usualText, gotText := []rune(oneLine(c.usual)), []rune(oneLine(got))

	same := 0
	for same < min(len(usualText), len(gotText)) && usualText[same] == gotText[same] {
		same++
	}
	start := max(same-excerptLead, 0)
	return []string{"healthy: " + excerpt(usualText, start), "instead: " + excerpt(gotText, start)}
}

func oneLine(r response.Reply) string {
	return strings.Join(strings.Fields(fmt.Sprint(r.Status, " ", r.Location, " ", r.Text)), " ")
}

func excerpt(text []rune, start int) string {
	const ellipsis = "..."
	if start > len(ellipsis) {
		text = slices.Concat([]rune(ellipsis), text[start:])
	}
	if len(text) > excerptSize {
		return string(text[:excerptSize-len(ellipsis)]) + ellipsis
	}
	return string(text)
}
