package guidetext

import (
	"slices"
	"strings"
	"unicode"
)

// This file finds technical terms in texts, whatever their case, number, hyphenation and spelling.

// TermMatch says how well a query describes a subject. A higher value is better.
type TermMatch int

// The results of Search.
const (
	None      TermMatch = iota
	Mentioned           // each word of the query is somewhere in the subject's names or description
	Partial             // one name has all the words
	Exact               // one name has these words, and no others
)

// TermSearch compares a query with the names and the description of a subject. The order of the words does not matter.
func TermSearch(query string, names []string, description string) TermMatch {
	if best := Named(query, names); best != None {
		return best
	}

	text := strings.ToLower(strings.Join(names, "\n") + "\n" + description)
	known := roots(text)
	for word := range strings.FieldsSeq(strings.ToLower(query)) {
		if !strings.Contains(text, word) && !containsAll(known, roots(word)) {
			return None
		}
	}
	return Mentioned
}

// Named is like Search, but all words of the query must be in the same name.
func Named(query string, names []string) TermMatch {
	wanted := keywords(query)
	best := None
	for _, name := range names {
		best = max(best, matchName(wanted, keywords(name)))
	}
	return best
}

// Rank returns the subjects that match, the best first, and otherwise in their order.
func Rank[T any](subjects []T, match func(T) TermMatch) []T {
	byMatch := map[TermMatch][]T{}
	for _, subject := range subjects {
		m := match(subject)
		byMatch[m] = append(byMatch[m], subject)
	}
	return slices.Concat(byMatch[Exact], byMatch[Partial], byMatch[Mentioned])
}

func matchName(wanted, name []string) TermMatch {
	switch {
	case len(wanted) == 0:
		return None
	case strings.Join(wanted, "") == strings.Join(name, ""): // "fanout" for "fan-out"
		return Exact
	case !containsAll(name, wanted):
		return None
	case containsAll(wanted, name):
		return Exact
	}
	return Partial
}

// containsAll reports whether there are wanted words, and all of them are among the words.
func containsAll(words, wanted []string) bool {
	isMissing := func(word string) bool { return !slices.Contains(words, word) }
	return len(wanted) > 0 && !slices.ContainsFunc(wanted, isMissing)
}

// UsesTerm reports whether a text has the words of a term, in their order.
func UsesTerm(text, term string) bool {
	return strings.Contains(" "+TermKey(text)+" ", " "+TermKey(term)+" ")
}

// TermKey returns the same string for all spellings of a term.
func TermKey(term string) string { return strings.Join(stems(term), " ") }

// fillers do not tell one name from another. The book's exercises all begin with "Hands On".
var fillers = stems("a an the and of for in with hands on")

func keywords(text string) []string {
	return slices.DeleteFunc(stems(text), func(word string) bool { return slices.Contains(fillers, word) })
}

var apostrophes = strings.NewReplacer("'", "", "’", "")

func stems(text string) []string {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	words := strings.FieldsFunc(apostrophes.Replace(strings.ToLower(text)), isSeparator)
	for i, word := range words {
		words[i] = americanSpelling(stem(word))
	}
	return words
}

// roots is like stems, but also returns the same string for the forms of a verb, such as hedged and hedging, and for
// its nouns, such as balancer and election.
func roots(text string) []string {
	const minLength = 4 // "user" is no form of "us"

	words := stems(text)
	for i, word := range words {
		for _, ending := range []string{"ing", "ed", "er", "ion"} {
			if rest, found := strings.CutSuffix(word, ending); found && len(rest) >= minLength {
				word = stem(rest)
				break
			}
		}
		if n := len(word); n >= minLength && word[n-1] == word[n-2] { // as in logging
			word = word[:n-1]
		}
		words[i] = word
	}
	return words
}

// endings contains the British and the American endings of stems, as in utilisation, neighbour and catalogue. It does
// no harm if they misspell another word, because queries and names get the same treatment.
var endings = [][2]string{
	{"isation", "ization"}, {"ising", "izing"}, {"ised", "ized"}, {"iser", "izer"}, {"is", "iz"}, {"lys", "lyz"},
	{"our", "or"}, {"ogu", "og"}, {"entr", "enter"}, {"elling", "eling"}, {"elled", "eled"},
}

// americanSpelling returns the same string for both spellings of a stem.
func americanSpelling(stem string) string {
	const minLength = 5 // "four" is not "for"

	for _, ending := range endings {
		if rest, found := strings.CutSuffix(stem, ending[0]); found && len(stem) >= minLength {
			return rest + ending[1]
		}
	}
	return stem
}

// stem returns the part that the singular and the plural of an English noun share.
func stem(word string) string {
	const minLength = 3

	for _, ending := range []string{"ies", "es", "ys", "ie", "s", "e", "y"} {
		rest, found := strings.CutSuffix(word, ending)
		if found && len(rest) >= minLength && !strings.HasSuffix(word, "ss") {
			return rest
		}
	}
	return word
}
