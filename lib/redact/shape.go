package redact

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file judges a value by how it looks.

const (
	lower  = "abcdefghijklmnopqrstuvwxyz"
	upper  = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	digits = "0123456789"
)

var (
	// commonWords are switches and default passwords. They protect nothing, and messages use them as words.
	commonWords = strings.Fields(`default development disable disabled enabled example optional password production
		required secret testing`)

	plainWord = lazyre.New(`^([A-Z]?[a-z]+|[A-Z]+|\d+)$`)
	quantity  = lazyre.New(`^(\d{1,5}(\.\d+)?[a-zA-Z]{0,2})$`)
	filePath  = lazyre.New(`^(\.{0,2}|~)(/[\w.-]+)+/?$`)
	// structured matches values that consist of parts: URLs, addresses, options, lists, JSON and sentences.
	structured = lazyre.New(`://|^[-/{\[^]|\s|^[\w.-]+:\d+(,|$)|@[\w-]+\.[a-z]{2,}|@(tcp|unix)\(|^[\w.]+=[^=]`)

	token = lazyre.New(`[\w+-]{16,}`)
	uuid  = lazyre.New(`^[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}$`)
)

func isWord(value string) bool { return plainWord.MatchString(value) }

// isOrdinary reports whether a value also occurs in text that has nothing to do with it.
func isOrdinary(value string) bool {
	const shortestWord = 6
	switch {
	case isWord(value):
		return len(value) < shortestWord || slices.Contains(commonWords, strings.ToLower(value))
	case filePath.MatchString(value):
		return len(generatedIn(value)) == 0
	}
	return len(value) < minSize || quantity.MatchString(value)
}

// looksLikePassword reports whether a value is one piece that mixes more kinds of characters than names do.
func looksLikePassword(value string) bool {
	const shortest, fewestKinds = 8, 3
	if len(value) < shortest || structured.MatchString(value) {
		return false
	}

	kinds := 0
	for _, kind := range []string{lower, upper, digits, "!#$%&*+?@^~"} {
		if strings.ContainsAny(value, kind) {
			kinds++
		}
	}
	return kinds >= fewestKinds || len(generatedIn(value)) > 0
}

// generatedIn returns the parts of a value that look like the output of a random generator.
func generatedIn(value string) []string {
	return slices.DeleteFunc(token.FindAllString(value, -1), func(part string) bool {
		return !uuid.MatchString(part) && !isRandom(part)
	})
}

// isRandom reports whether a text switches between digits, lower case and upper case more often than words do.
func isRandom(text string) bool {
	const charactersPerSwitch = 4
	kindOf := func(c byte) int {
		return slices.IndexFunc([]string{digits, lower, upper}, func(kind string) bool {
			return strings.IndexByte(kind, c) >= 0
		})
	}

	switches := 0
	for i := 1; i < len(text); i++ {
		before, now := kindOf(text[i-1]), kindOf(text[i])
		isCapitalized := strings.IndexByte(upper, text[i-1]) >= 0 && strings.IndexByte(lower, text[i]) >= 0
		if min(before, now) >= 0 && before != now && !isCapitalized {
			switches++
		}
	}
	return switches*charactersPerSwitch >= len(text)
}
