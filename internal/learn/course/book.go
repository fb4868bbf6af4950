package course

import (
	"cmp"
	"fmt"
	"slices"
)

// chapterTopics contains the topics of the chapters, by their number in the second edition, which has all of them.
var chapterTopics = map[int]string{
	3: "Sidecars", 4: "Ambassadors", 5: "Adapters", 6: "Replication", 7: "Sharding", 8: "Scatter/gather",
	9: "Functions", 10: "Ownership", 11: "Work queues", 12: "Event batches", 13: "Coordination",
	14: "Observability", 15: "AI serving", 16: "Common failures",
}

// chapter is a chapter of the book, with its number in the learner's edition.
type chapter struct {
	number int
	topic  string
}

// classChapter holds the labs of a class that belong to no chapter. The book's introduction has no labs.
var classChapter = chapter{1, "Your class"}

func (c chapter) String() string { return fmt.Sprintf("chapter %d, %s", c.number, c.topic) }

func (p path) chapterOf(s stop) chapter {
	topic, ok := chapterTopics[s.SecondEdition]
	switch {
	case !ok:
		return classChapter
	case p.edition == 2:
		return chapter{s.SecondEdition, topic}
	}
	return chapter{cmp.Or(s.Chapter, s.SecondEdition), topic}
}

func (p path) chapters() []chapter {
	var all []chapter
	for _, s := range p.all {
		all = append(all, p.chapterOf(s))
	}
	slices.SortFunc(all, func(a, b chapter) int { return a.number - b.number })
	return slices.Compact(all)
}

func (p path) labsOf(c chapter) []stop {
	return slices.DeleteFunc(slices.Clone(p.all), func(s stop) bool { return p.chapterOf(s) != c })
}

// indexOf returns the position of a lab among some, or -1.
func indexOf(stops []stop, slug string) int {
	return slices.IndexFunc(stops, func(s stop) bool { return s.Slug == slug })
}

// nextInBook returns the lab with which a reader of the book continues after another one: the next open lab of its
// chapter, or else an earlier one of that chapter, or else the first of a later chapter. It returns false if there is
// none, or if the lab is not from the book.
func (p path) nextInBook(slug string) (stop, bool) {
	at := indexOf(p.all, slug)
	if at < 0 || p.chapterOf(p.all[at]) == classChapter {
		return stop{}, false
	}

	current := p.chapterOf(p.all[at])
	own := p.labsOf(current)
	at = indexOf(own, slug)
	ahead := slices.Concat(own[at+1:], own[:at])
	for _, c := range p.chapters() {
		if c.number > current.number {
			ahead = append(ahead, p.labsOf(c)...)
		}
	}

	if open := slices.IndexFunc(ahead, func(s stop) bool { return !s.ended }); open >= 0 {
		return ahead[open], true
	}
	return stop{}, false
}

// isInTurn reports whether a learner on the short path has come to a lab by following it. They name such a lab to
// resume it, and do not mean to leave the path.
func (p path) isInTurn(slug string) bool {
	stops := p.stops(shortPath)
	at := indexOf(stops, slug)
	return p.route == shortPath && at >= 0 && !slices.ContainsFunc(stops[:at], func(s stop) bool { return !s.ended })
}

// order is what decides on the lab that follows a lesson.
type order int

const (
	pathOrder  order = iota
	bookOrder        // chapter by chapter
	namedOrder       // the learner has named the lab: like bookOrder, unless the lab is in turn on the short path
)

// resolved returns pathOrder or bookOrder for the lesson of a lab.
func (o order) resolved(p path, slug string) order {
	switch {
	case o != namedOrder:
		return o
	case p.isInTurn(slug):
		return pathOrder
	}
	return bookOrder
}

// sequel is what follows the lesson of a lab.
type sequel struct {
	path
	inBook      stop // zero if the book has no further lab
	followsBook bool
}

// sequelTo returns what follows the lesson of a lab, in an order that is resolved.
func (p path) sequelTo(slug string, o order) sequel {
	inBook, found := p.nextInBook(slug)
	return sequel{path: p, inBook: inBook, followsBook: found && o == bookOrder}
}

// lab returns the next lab, or "" at the end of the path.
func (s sequel) lab() string {
	if s.followsBook {
		return s.inBook.Slug
	}
	return s.next()
}

// sentence names the next lab, in Markdown.
func (s sequel) sentence() string {
	if s.followsBook {
		return fmt.Sprintf("The next lab is `%s`, in chapter %d.", s.lab(), s.chapterOf(s.inBook).number)
	}
	return Onward(s.lab())
}

// alternative returns the key that switches to the other order, and what it leads to, in Markdown. The key is "" if
// that makes no difference.
func (s sequel) alternative() (key, leadsTo string) {
	switch {
	case s.inBook.Slug == "", s.inBook.Slug == s.next():
		return "", ""
	case !s.followsBook:
		return keyBook, fmt.Sprintf("follow the book's chapters instead, with `%s`", s.inBook.Slug)
	case s.next() == "":
		return keyPath, fmt.Sprintf("go to the end of %s instead", s.route)
	}
	return keyPath, fmt.Sprintf("follow %s instead, with `%s`", s.route, s.next())
}

// continuation returns the words that tell a learner who stops how to go on.
func (s sequel) continuation() string {
	if s.followsBook {
		return fmt.Sprintf("`ddsctl learn %s` continues in the book", s.lab())
	}
	return Continuation(s.lab())
}

// overview lists the labs around the next one, in Markdown.
func (s sequel) overview() string {
	if !s.followsBook {
		return s.path.overview()
	}
	c := s.chapterOf(s.inBook)
	return overviewOf(c.String(), s.labsOf(c), s.lab())
}
