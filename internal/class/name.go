package class

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// Name returns a student's name in its stored form, or an error if it is invalid.
func Name(text string) (string, error) {
	if !utf8.ValidString(text) {
		return "", malformed("name: it is not valid UTF-8")
	}
	name := strings.Join(strings.Fields(norm.NFC.String(withoutStrayMarks(text))), " ")
	switch {
	case name == "":
		return "", malformed("name: it is empty")
	case utf8.RuneCountInString(name) > MaxName:
		return "", malformed("name: the maximum is %d characters", MaxName)
	}
	for _, r := range name {
		// Invisible characters, and those that change the writing direction, could make one name look like another.
		if !printable(r) || unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector) || r == brailleBlank {
			return "", malformed("name: the invisible character %U is not allowed; type the name again", r)
		}
	}
	for word := range strings.FieldsFuncSeq(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }) {
		if a, b := alphabets(word); b != "" {
			return "", malformed("name: %q mixes %s and %s letters, which look alike; type it again on one keyboard",
				word, a, b)
		}
	}
	return name, nil
}

const brailleBlank = '\u2800'

// joiner reports whether r is the zero-width joiner or non-joiner.
func joiner(r rune) bool { return r == '\u200c' || r == '\u200d' }

func printable(r rune) bool { return unicode.IsPrint(r) || joiner(r) }

// joining lists the scripts in which joiners are part of the spelling.
var joining = []*unicode.RangeTable{
	unicode.Arabic, unicode.Syriac, unicode.Nko, unicode.Mongolian, unicode.Devanagari, unicode.Bengali, unicode.Gurmukhi,
	unicode.Gujarati, unicode.Oriya, unicode.Tamil, unicode.Telugu, unicode.Kannada, unicode.Malayalam, unicode.Sinhala,
	unicode.Myanmar, unicode.Khmer,
}

// withoutStrayMarks removes invisible characters that are copied along with a text: direction marks, and joiners in
// scripts that do not use them.
func withoutStrayMarks(text string) string {
	base := ' ' // the last character that has a script of its own
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\u200e' || r == '\u200f' || r == '\u061c', joiner(r) && !unicode.In(base, joining...):
			return -1
		case !unicode.Is(unicode.Inherited, r):
			base = r
		}
		return r
	}, text)
}

// similar lists the alphabets with letters that look like those of another one.
var similar = []struct {
	name  string
	table *unicode.RangeTable
}{
	{"Latin", unicode.Latin}, {"Greek", unicode.Greek}, {"Cyrillic", unicode.Cyrillic}, {"Armenian", unicode.Armenian},
	{"Cherokee", unicode.Cherokee}, {"Coptic", unicode.Coptic}, {"Lisu", unicode.Lisu},
}

// alphabets returns the first two of the similar alphabets that a word uses, or "" if there are fewer.
func alphabets(word string) (first, second string) {
	for _, s := range similar {
		if !strings.ContainsFunc(word, func(r rune) bool { return unicode.Is(s.table, r) }) {
			continue
		}
		if first != "" {
			return first, s.name
		}
		first = s.name
	}
	return first, ""
}

// lookalikes replaces case-folded Greek and Cyrillic letters by the Latin ones that look the same, in upper or lower
// case. Dotless and dotted i are the same letter in two cases.
var lookalikes = strings.NewReplacer(
	"а", "a", "в", "b", "с", "c", "ԁ", "d", "е", "e", "н", "h", "һ", "h", "і", "i", "ј", "j", "к", "k", "ӏ", "l", "м", "m",
	"о", "o", "р", "p", "ԛ", "q", "ѕ", "s", "т", "t", "у", "y", "ү", "y", "ԝ", "w", "х", "x",
	"α", "a", "β", "b", "ε", "e", "ζ", "z", "η", "h", "ι", "i", "κ", "k", "μ", "m", "ν", "n", "ο", "o", "ρ", "p", "τ", "t", "υ", "y", "χ", "x",
	"i\u0307", "i", "ı", "i",
)

// Fold returns a name in the form in which names are compared. Names that differ only in upper and lower case, in how
// Unicode encodes them, in joiners, or in letters that look the same, are equal.
func Fold(name string) string {
	if !strings.ContainsFunc(name, func(r rune) bool { return r >= utf8.RuneSelf }) {
		return strings.ToLower(name) // the usual case, and much faster
	}
	name = strings.Join(strings.FieldsFunc(name, joiner), "")
	return lookalikes.Replace(norm.NFKC.String(cases.Fold().String(norm.NFKC.String(name))))
}

// FoldGroup returns the name of a group in the form in which groups are compared: like [Fold], and without spaces.
func FoldGroup(group string) string { return strings.Join(strings.Fields(Fold(group)), "") }
