package redact

import "iter"

// charset is a set of bytes. The code that reads every log line uses it, because regular expressions are too slow.
type charset [256]bool

const whitespace = " \t\n\f\r"

var (
	decimal      = charsetOf(digits)
	hexadecimal  = charsetOf(digits + "abcdefABCDEF")
	alphanumeric = charsetOf(lower + upper + digits)
	wordChars    = charsetOf(lower + upper + digits + "_")
	blanks       = charsetOf(" \t")
)

func charsetOf(members string) *charset {
	var set charset
	for i := range len(members) {
		set[members[i]] = true
	}
	return &set
}

func charsetWithout(others string) *charset {
	set := charsetOf(others)
	for i := range set {
		set[i] = !set[i]
	}
	return set
}

// hasAt reports whether a text has a member at an offset, which may be outside the text.
func (set *charset) hasAt(text string, offset int) bool {
	return offset >= 0 && offset < len(text) && set[text[offset]]
}

// skip returns the end of the members that begin at an offset.
func (set *charset) skip(text string, offset int) int {
	for offset < len(text) && set[text[offset]] {
		offset++
	}
	return offset
}

// skipBack returns the start of the members that end at an offset.
func (set *charset) skipBack(text string, offset int) int {
	for offset > 0 && set[text[offset-1]] {
		offset--
	}
	return offset
}

// runs yields the parts of a text that consist of at least shortest members. It need not look at every byte.
func (set *charset) runs(text string, shortest int) iter.Seq[span] {
	return func(yield func(span) bool) {
		for probe := shortest - 1; probe < len(text); probe += shortest {
			if !set[text[probe]] {
				continue
			}

			run := span{set.skipBack(text, probe), set.skip(text, probe)}
			if run.end-run.start >= shortest && !yield(run) {
				return
			}
			probe = run.end
		}
	}
}
