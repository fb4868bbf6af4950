package redact

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/braces"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file recognizes credentials by their place, whatever their value is.

var (
	schemes     = strings.Fields("bearer basic token digest apikey")
	spaces      = charsetOf(" ")
	bearerChars = charsetOf(lower + upper + digits + "_.~+/-")

	sources = strings.Fields("json html header cookie")  // where a workload captures a value, as in json.token
	counter = lazyre.New(`(?i)(token|session)=\d{1,5}$`) // such as a fencing token
)

// credential is a value in the place of a secret.
type credential struct {
	span

	name string
	// mayBeProse is true if the place also fits a sentence, such as "token: expired".
	mayBeProse bool
	// mayBeName is true for a word in the place of a key, such as git in https://git@example.org. It is no secret
	// elsewhere.
	mayBeName bool
	isQuoted  bool
}

// Rewrite replaces the credentials that it recognizes in a text by their place.
func Rewrite(text string, with func(name, value string) string) string {
	found := slices.DeleteFunc(credentialsIn(text), func(c credential) bool { return c.isProse(text) })
	return rewrite(text, found, with)
}

// RewriteValue is like Rewrite for the value of a header or field with a name. It keeps a word such as Bearer, and the
// names of cookies.
func RewriteValue(name, value string, with func(name, value string) string) string {
	return rewrite(value, partsOf(credential{span: span{0, len(value)}, name: name}, value), with)
}

func rewrite(text string, found []credential, with func(name, value string) string) string {
	slices.SortStableFunc(found, func(a, b credential) int { return cmp.Compare(a.start, b.start) })

	var out strings.Builder
	done := 0
	for _, c := range found {
		if c.start >= done {
			out.WriteString(text[done:c.start] + with(c.name, c.of(text)))
			done = c.end
		}
	}
	return out.String() + text[done:]
}

func (c credential) isProse(text string) bool {
	value := c.of(text)
	return c.mayBeProse && (isWord(value) && len(value) < longKey || isOrdinary(value))
}

func (f *Filter) findByPlace(text string) (found []span) {
	for _, c := range credentialsIn(text) {
		if !c.isProse(text) || f.knows(c.of(text)) {
			found = append(found, c.span)
		}
	}
	return found
}

// findByPlaceInColour is like findByPlace for a text whose names and values may have colour codes between them.
func (f *Filter) findByPlaceInColour(text string) (found []span) {
	plain := colours.undo(text)
	for _, at := range f.findByPlace(plain.text) {
		found = append(found, plain.original(at))
	}
	return found
}

func credentialsIn(text string) []credential {
	return slices.Concat(credentialsInURLs(text), assignedCredentials(text), bearerTokens(text))
}

// bearerTokens returns the words after Bearer and Basic.
func bearerTokens(text string) (found []credential) {
	for i := 0; i < len(text); i++ {
		if (text[i] != 'b' && text[i] != 'B') || wordChars.hasAt(text, i-1) {
			continue
		}

		start := i + schemeSize(text[i:])
		if start == i {
			continue
		}
		end := start + len(strings.TrimRight(text[start:bearerChars.skip(text, start)], ".-"))
		if end > start {
			at := span{start, padding.skip(text, end)}
			found = append(found, credential{span: at, name: "authorization", mayBeProse: true})
		}
	}
	return found
}

// schemeSize returns the length of a word such as Bearer at the start of a text, with the spaces after it, or 0.
func schemeSize(text string) int {
	for _, scheme := range schemes {
		if spaces.hasAt(text, len(scheme)) && strings.EqualFold(text[:len(scheme)], scheme) {
			return spaces.skip(text, len(scheme))
		}
	}
	return 0
}

func lastGroup(at []int) span {
	at = slices.DeleteFunc(at, func(i int) bool { return i < 0 })
	return span{at[len(at)-2], at[len(at)-1]}
}

// partsOf returns the secret parts of a credential. A variable or a placeholder is none.
func partsOf(c credential, text string) (parts []credential) {
	value := c.of(text)
	if strings.Contains(strings.ToLower(c.name), "cookie") && strings.Contains(value, "=") {
		start := c.start
		for cookie := range strings.SplitSeq(value, ";") {
			if key, content, _ := strings.Cut(cookie, "="); content != "" && !hasPlaceholder(content) {
				at := span{start + len(key) + 1, start + len(cookie)}
				parts = append(parts, credential{span: at, name: "cookie_" + strings.TrimSpace(key)})
			}
			start += len(cookie) + 1
		}
		return parts
	}

	c.start += schemeSize(value)
	source, _, hasDot := strings.Cut(value, ".")
	isReference := hasPlaceholder(value) || (hasDot && slices.Contains(sources, source))
	if c.start == c.end || isReference || isCounter(c.name, value) {
		return nil
	}
	return []credential{c}
}

func isCounter(name, value string) bool {
	const longest = len("session=12345")
	if !decimal.hasAt(value, len(value)-1) {
		return false
	}

	text := name + "=" + value
	return counter.MatchString(text[max(0, len(text)-longest):])
}

func hasPlaceholder(value string) bool {
	return strings.Contains(value, "{") && braces.Filled.MatchString(value)
}
