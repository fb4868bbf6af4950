package protocol

import (
	"bytes"
	"strings"
)

const (
	placeholder = "{id}" // replaces a value in a path
	maxSegments = 6      // of a template; "..." stands for the others
	maxSegment  = 24     // the length of the longest segment that is taken for a name
)

// appendTemplate appends the path of a request target, with a placeholder for each segment that looks like a value.
func appendTemplate(template, target []byte) []byte {
	target, _ = cutAt(target, '?')
	target, _ = cutAt(target, '#')
	if !bytes.HasPrefix(target, []byte("/")) {
		_, address, absolute := bytes.Cut(target, []byte("://"))
		if !absolute {
			return append(template, '*')
		}
		_, target = cutAt(address, '/')
	}
	count := 0
	for segment := range bytes.SplitSeq(bytes.TrimPrefix(target, []byte("/")), []byte("/")) {
		template = append(template, '/')
		switch count++; {
		case count > maxSegments:
			return append(template, "..."...)
		case isName(segment):
			template = append(template, segment...)
		default:
			template = append(template, placeholder...)
		}
	}
	return template
}

// isName reports whether a segment looks like part of a route: words, with at most one digit as in v2 or oauth2.
func isName(segment []byte) bool {
	if len(segment) > maxSegment || len(segment) >= 8 && consistsOf(segment, isHex) {
		return false
	}
	digits, capitals := 0, 0
	for i, c := range segment {
		switch {
		case isUpper(c):
			capitals++
		case isDigit(c) && i > 0 && isLetter(segment[i-1]):
			digits++
		case !isLetter(c) && c != '-' && c != '_' && c != '.':
			return false
		}
	}
	return digits <= 1 && capitals <= 3
}

const (
	maxNames     = 12  // the different words after one prefix that are taken for names
	maxRootNames = 32  // the same for the first segment, which has more routes and fewer values
	maxRoutes    = 512 // the words that Routes remembers
)

// Routes finds the values in the paths of one link that look like names, such as the word in /dictionary/WORD: many
// different ones appear at the same position. The zero value is ready for use.
type Routes struct {
	root  route
	count int
}

// route contains the words that have followed a prefix.
type route struct {
	next   map[string]*route
	varies bool // there were too many, so only the placeholder follows
}

// Template returns an HTTP operation with a placeholder at each position that has had many different words. It returns
// other operations unchanged.
func (r *Routes) Template(operation string) string {
	method, path, ok := strings.Cut(operation, " /")
	if !ok {
		return operation
	}
	template := append(append(make([]byte, 0, 256), method...), ' ')
	at, limit := &r.root, maxRootNames
	for word := range strings.SplitSeq(path, "/") {
		word, at = r.follow(at, word, limit)
		template, limit = append(append(template, '/'), word...), maxNames
	}
	if string(template) == operation {
		return operation
	}
	return string(template)
}

// follow returns the word or the placeholder, and the route after it. The route is nil if there is no room for it.
func (r *Routes) follow(at *route, word string, limit int) (string, *route) {
	if at == nil {
		return placeholder, nil
	}
	if !at.varies && at.next[word] == nil && len(at.next) == limit {
		r.count -= at.size()
		*at = route{varies: true}
	}
	if at.varies {
		word = placeholder
	}
	if next := at.next[word]; next != nil {
		return word, next
	}
	if r.count == maxRoutes {
		return placeholder, nil
	}
	if at.next == nil {
		at.next = map[string]*route{}
	}
	r.count++
	at.next[word] = &route{}
	return word, at.next[word]
}

// size returns the number of words below the route.
func (r *route) size() int {
	size := len(r.next)
	for _, next := range r.next {
		size += next.size()
	}
	return size
}
