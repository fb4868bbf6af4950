package redact

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/braces"
)

// This file recognizes credentials by their place in URLs, connection strings, forms, headers, JSON and YAML.

var (
	// The last group of each of these is a password.
	userInfo = regexp.MustCompile(`://[^\s/:@"']*:([^\s/"]*)@|[\w.-]+:([^\s"]+)@(?:tcp[46]?|unix)\(`)
	bearer   = regexp.MustCompile(`(?i)\b(?:bearer|basic) +([\w.~+/-]*[\w~+/]=*)`)

	assignment = regexp.MustCompile(`([\w.-]+)(\\?["'])?([ \t]*(?:=>|[=:])[ \t]*)`)
	// These match the value after an assignment. Their last group is the value without quotes.
	quoted     = regexp.MustCompile(`^(?:\\"([^"\\\n]*)|"((?:[^"\\\n]|\\.)*)|'([^'\n]*))`)
	cookieList = regexp.MustCompile(`^([^\s"';=]+=[^\s"';]*(?:; ?[^\s"';=]+=[^\s"';]*)*)`)
	restOfLine = regexp.MustCompile(`^([^\r\n]*\S)`)
	oneWord    = regexp.MustCompile(`^(` + schemes + `?[^\s&"']+)`)
	nextField  = regexp.MustCompile(`[;,][\w ]+=|;\w+$`)

	scheme  = regexp.MustCompile(`^` + schemes)
	source  = regexp.MustCompile(`^(json|html|header|cookie)\.`) // where a workload captures a value
	counter = regexp.MustCompile(`(?i)(token|session)=\d{1,5}$`) // such as a fencing token
)

const schemes = `(?:(?i:bearer|basic|token|digest|apikey) +)`

// credential is a value in the place of a secret.
type credential struct {
	span

	name string
	// mayBeProse is true if the place also fits a sentence, such as "token: expired".
	mayBeProse bool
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

func credentialsIn(text string) (found []credential) {
	for _, at := range userInfo.FindAllStringSubmatchIndex(text, -1) {
		found = append(found, partsOf(credential{span: lastGroup(at), name: "password"}, text)...)
	}

	for _, at := range assignment.FindAllStringSubmatchIndex(text, -1) {
		if c, ok := assigned(text, at); ok {
			found = append(found, partsOf(c, text)...)
		}
	}

	for _, at := range bearer.FindAllStringSubmatchIndex(text, -1) {
		found = append(found, credential{span: lastGroup(at), name: "authorization", mayBeProse: true})
	}
	return found
}

func lastGroup(at []int) span {
	at = slices.DeleteFunc(at, func(i int) bool { return i < 0 })
	return span{at[len(at)-2], at[len(at)-1]}
}

// longKey is the length from which the value of a field called key is not that of a key-value store.
const longKey = 20

// assigned returns the value after a match of assignment, if its name is that of a credential.
func assigned(text string, at []int) (c credential, ok bool) {
	name, sign, rest := text[at[2]:at[3]], text[at[6]:at[7]], text[at[1]:]
	isKey := strings.HasSuffix(strings.ToLower(name), "key")
	if !isKey && !IsSecretName(name) {
		return c, false
	}

	hasQuotedName := at[4] >= 0
	startsLine := strings.Trim(text[strings.LastIndexByte(text[:at[0]], '\n')+1:at[0]], " \t-") == ""
	pattern := oneWord
	switch lowerName := strings.ToLower(name); {
	case quoted.MatchString(rest) && (sign != "=" || !closesQuote(rest)):
		pattern = quoted
	case hasQuotedName, sign == ":", !startsValue(rest, sign): // a number in JSON, or a host with its port
		return c, false
	case strings.Contains(lowerName, "cookie") && cookieList.MatchString(rest):
		pattern = cookieList
	case startsLine && sign != "=" && strings.Contains(lowerName, "passw"):
		pattern = restOfLine
	default:
		c.mayBeProse = sign != "=" && !scheme.MatchString(rest)
	}

	found := pattern.FindStringSubmatchIndex(rest)
	if found == nil {
		return c, false
	}
	in := lastGroup(found)
	value := in.of(rest)
	if pattern == oneWord {
		value = withoutPunctuation(value)
	}

	c.name, c.span = name, span{at[1] + in.start, at[1] + in.start + len(value)}
	isLongKey := len(value) >= longKey && (name == "key" || !uuid.MatchString(value) && isRandom(value))
	return c, IsSecretName(name) || isLongKey
}

// closesQuote reports whether the quote at the start of a text ends an outer string, as in "/login?token=".
func closesQuote(rest string) bool { return len(rest) < 2 || strings.ContainsAny(rest[1:2], " ,}\n") }

// startsValue reports whether a text starts with a value, and not with the syntax of YAML or the rest of ==.
func startsValue(rest, sign string) bool {
	switch {
	case rest == "" || rest[0] == '=':
		return false
	case strings.Contains(sign, ":"):
		return !strings.ContainsAny(rest[:1], "{[&*|>#")
	}
	return true
}

// withoutPunctuation removes what follows a value without a space.
func withoutPunctuation(value string) string {
	if at := nextField.FindStringIndex(value); at != nil {
		value = value[:at[0]]
	}
	if braces.Filled.MatchString(value) {
		return value
	}
	return strings.TrimRight(value, `,;:.\)]}`+"`")
}

// partsOf returns the secret parts of a credential. A variable or a placeholder is none.
func partsOf(c credential, text string) (parts []credential) {
	value := c.of(text)
	if strings.Contains(strings.ToLower(c.name), "cookie") && strings.Contains(value, "=") {
		start := c.start
		for cookie := range strings.SplitSeq(value, ";") {
			if key, content, _ := strings.Cut(cookie, "="); content != "" && !braces.Filled.MatchString(content) {
				at := span{start + len(key) + 1, start + len(cookie)}
				parts = append(parts, credential{span: at, name: "cookie_" + strings.TrimSpace(key)})
			}
			start += len(cookie) + 1
		}
		return parts
	}

	c.start += len(scheme.FindString(value))
	isReference := braces.Filled.MatchString(value) || source.MatchString(value)
	if c.start == c.end || isReference || counter.MatchString(c.name+"="+value) {
		return nil
	}
	return []credential{c}
}
