package mechanism

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/timeline"
)

// look is the appearance of a part. Its fill distinguishes it from its neighbours without colours.
type look struct {
	ink  cell.Ink
	fill rune
}

// solid reports whether the look is a block of colour, where there are colours.
func (l look) solid() bool { return strings.ContainsRune("█▇▓▒▚", l.fill) }

func (l look) style() cell.Style {
	if l.solid() {
		return cell.In(l.ink).With(cell.Bar)
	}
	return cell.In(l.ink)
}

// thin returns a line in place of a block, unless the look means trouble.
func (l look) thin() look {
	switch {
	case l == idle:
		l = look{cell.Faint, '─'}
	case l == toneLooks["good"]:
		l = look{timeline.Quiet, '━'}
	case !l.solid() || l.severity() > 0:
	case l.fill == namedFill:
		l.fill = thinNamedFill
	default:
		l.fill = '━'
	}
	return l
}

// textInk returns the colour for the name of a part. Those of quiet lines are too dark for words.
func (l look) textInk() cell.Ink {
	if l.ink == cell.Faint || l.ink == timeline.Quiet {
		return cell.Dim
	}
	return l.ink
}

// severe is the severity of a failure. That of a warning is 1.
const severe = 2

// severity is 0 for a part that is only named after the colour of warnings or failures.
func (l look) severity() int {
	switch {
	case l.fill == namedFill || l.fill == thinNamedFill:
		return 0
	case l.ink == cell.Bad:
		return severe
	case l.ink == cell.Warn:
		return 1
	}
	return 0
}

const (
	namedFill     = '▓'
	thinNamedFill = '═'
	deepBlue      = cell.Heat0 + 3
)

var (
	idle      = look{cell.Dim, '░'}
	toneLooks = map[string]look{"good": {cell.Good, '█'}, "warn": {cell.Warn, '▒'}, "bad": {cell.Bad, '▚'},
		"idle": idle}
	namedInks = map[string]cell.Ink{"red": cell.Bad, "orange": cell.Second, "yellow": cell.Warn, "green": cell.Good,
		"cyan": cell.First, "blue": deepBlue, "purple": cell.Third, "violet": cell.Role, "white": cell.Title,
		"grey": cell.Dim, "gray": cell.Dim}
	// Parts without a tone have neither the colours nor the patterns of warnings and failures.
	plainLooks = [...]look{
		{cell.First, '█'}, {cell.Third, '▓'}, {cell.Title, '▇'}, {deepBlue, '▓'}, {cell.Role, '█'}, {cell.Info, '▇'},
	}
)

// tone is the look of the parts whose names match.
type tone struct {
	parts *regexp.Regexp
	look  look
}

// palette gives each part its look when it first appears, and never changes that.
type palette struct {
	tones []tone
	looks map[string]look
	slots map[string]int             // the index in plainLooks, by the identity of a part
	used  [len(plainLooks)]time.Time // when each plain colour was last seen
}

func newPalette(declared map[string]string) *palette {
	p := &palette{looks: map[string]look{}, slots: map[string]int{}}
	// The patterns with more text come first, so that * can match the rest.
	text := func(pattern string) int { return len(pattern) - strings.Count(pattern, "*") }
	longestFirst := func(a, b string) int { return cmp.Or(text(b)-text(a), cmp.Compare(a, b)) }
	for _, name := range slices.SortedFunc(maps.Keys(declared), longestFirst) {
		if l, known := toneLooks[declared[name]]; known {
			p.tones = append(p.tones, tone{series.Pattern(name), l})
		} else if ink, known := namedInks[declared[name]]; known {
			p.tones = append(p.tones, tone{series.Pattern(name), look{ink, namedFill}})
		}
	}
	return p
}

// see notes that a part is there at a time. Times must not decrease.
func (p *palette) see(part string, now time.Time) {
	l, known := p.looks[part]
	if !known {
		l = p.choose(part)
		p.looks[part] = l
	}
	if i := slices.IndexFunc(plainLooks[:], func(plain look) bool { return plain.ink == l.ink }); i >= 0 {
		p.used[i] = now
	}
}

func (p *palette) choose(part string) look {
	if isFailedPart(part) {
		return toneLooks["bad"]
	}
	if i := slices.IndexFunc(p.tones, func(t tone) bool { return t.parts.MatchString(part) }); i >= 0 {
		return p.tones[i].look
	}
	for word := range strings.FieldsFuncSeq(strings.ToLower(part), func(c rune) bool { return !unicode.IsLetter(c) }) {
		if ink, named := namedInks[word]; named {
			return look{ink, namedFill}
		}
	}
	name, number := identity(part)
	slot, known := p.slots[name]
	switch {
	case known:
	case number >= 1 && number <= len(p.used) && p.used[number-1].IsZero(): // the same in all views
		slot = number - 1
	default:
		slot = slices.Index(p.used[:], slices.MinFunc(p.used[:], time.Time.Compare))
	}
	p.slots[name] = slot
	return plainLooks[slot]
}

// identity returns the last word of a part if that ends with a number, so that "v2" and "release v2" look alike.
// Otherwise it returns the whole name, and 0.
func identity(part string) (name string, number int) {
	number, err := strconv.Atoi(part[len(strings.TrimRight(part, "0123456789")):])
	if err != nil {
		return part, 0
	}
	return part[strings.LastIndexByte(part, ' ')+1:], number
}
