package experiment

import (
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// replacement is one thing that an edit changes, such as the value of a limit.
type replacement struct {
	// key is the name of the setting. It is "" if whole words or lines were added or removed, and if the line has none.
	key string
	// from is "" for an addition, and to is "" for a removal.
	from, to string
}

// replacementsIn returns what some lines change. The same change in several lines, or in several replicas, counts once.
func replacementsIn(lines []trylist.Line) (all []replacement) {
	for _, pair := range paired(lines) {
		earlier := all
		for _, r := range pair.replacements() {
			if !slices.Contains(earlier, r) {
				all = append(all, r)
			}
		}
	}
	return all
}

// word is a name or a value in a line of any language.
type word struct {
	text string
	// listed is true if it follows a comma, so that the word before it is not its name.
	listed bool
}

var wordPattern = lazyre.New(`(,[\s"']*)?([^\s,;="'()\[\]{}]+)`)

// wordsOf returns the words of a line without its punctuation and its comment.
func wordsOf(line trylist.Line) (words []word) {
	code, _, _ := strings.Cut(line.Text, " # ")
	for _, match := range wordPattern.FindAllStringSubmatch(code, -1) {
		if text := strings.TrimSuffix(match[2], ":"); text != "" && text != "-" {
			words = append(words, word{text: text, listed: match[1] != ""})
		}
	}
	return words
}

// linePair is a line before and after an edit. One side is empty if the line was added or removed.
type linePair struct {
	where         string
	before, after []word
}

// paired returns each added line with the removed one that it replaces, and then the other removed lines.
func paired(lines []trylist.Line) (pairs []linePair) {
	var removed []linePair
	for _, line := range lines {
		switch words := wordsOf(line); {
		case len(words) == 0:
		case line.Added:
			pairs = append(pairs, linePair{where: line.Where, after: words})
		default:
			removed = append(removed, linePair{where: line.Where, before: words})
		}
	}

	// Lines that share words find each other first. Those that are left replace each other in their order.
	for _, minShared := range []int{1, 0} {
		for i, pair := range pairs {
			if at := pair.mostSimilar(removed, minShared); at >= 0 && pair.before == nil {
				pairs[i].before = removed[at].before
				removed = slices.Delete(removed, at, at+1)
			}
		}
	}
	return append(pairs, removed...)
}

// mostSimilar returns the index of the removed line that shares the most words with an added one, or -1.
func (p linePair) mostSimilar(removed []linePair, minShared int) int {
	best := -1
	for i, other := range removed {
		head, tail := sharedEnds(other.before, p.after)
		if other.where == p.where && head+tail >= minShared {
			best, minShared = i, head+tail+1
		}
	}
	return best
}

// sharedEnds returns how many words two lines share at their start, and how many of the others at their end.
func sharedEnds(a, b []word) (head, tail int) {
	shorter := min(len(a), len(b))
	for head < shorter && a[head].text == b[head].text {
		head++
	}
	for head+tail < shorter && a[len(a)-1-tail].text == b[len(b)-1-tail].text {
		tail++
	}
	return head, tail
}

// replacements returns the words that differ between the two sides.
func (p linePair) replacements() (all []replacement) {
	head, tail := sharedEnds(p.before, p.after)
	from, to := p.before[head:len(p.before)-tail], p.after[head:len(p.after)-tail]

	switch {
	case len(from) == 0 && len(to) == 0: // only the punctuation differs
		return nil
	case len(from) == 0 || len(to) == 0 || head+tail == 0:
		return []replacement{{from: phrase(from), to: phrase(to)}}
	case len(from) != len(to):
		return []replacement{{key: p.keyAt(head), from: phrase(from), to: phrase(to)}}
	}

	for i := range to {
		if from[i].text != to[i].text {
			all = append(all, replacement{key: p.keyAt(head + i), from: from[i].text, to: to[i].text})
		}
	}
	return all
}

// keyAt returns the name of the new line's word with an index. An argument without a name gets that of its file.
func (p linePair) keyAt(i int) string {
	if i == 0 {
		return ""
	}

	previous := p.after[i-1].text
	isFlag := strings.HasPrefix(previous, "-")
	if isName(previous) && (isFlag || !p.after[i].listed) {
		return withoutPath(previous)
	}
	return strings.TrimSuffix(p.where, path.Ext(p.where))
}

func isName(text string) bool {
	return strings.IndexFunc(strings.TrimLeft(text, "-._"), unicode.IsLetter) == 0
}

// withoutPath returns the last part of a dotted name, such as ttl for beresp.ttl.
func withoutPath(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }

// phrase joins words. If there are several, dotted names lose their paths to leave room for the others.
func phrase(words []word) string {
	var texts []string
	for i, w := range words {
		if isName(w.text) && i < len(words)-1 {
			w.text = withoutPath(w.text)
		}
		texts = append(texts, w.text)
	}
	return strings.Join(texts, " ")
}
