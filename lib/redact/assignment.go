package redact

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file recognizes the value of a credential after its name, in connection strings, forms, headers, JSON and YAML.

var (
	nameChars = charsetOf(lower + upper + digits + "_.-")
	signs     = charsetOf("=:")
	indent    = charsetOf(" \t-")
	oneWord   = charsetWithout(whitespace + `&"'`)

	inSingleQuotes = charsetWithout("'\n")
	inDoubleQuotes = charsetWithout("\"\\\n")
	cookieList     = lazyre.New(`^[^\s"';=]+=[^\s"';]*(?:; ?[^\s"';=]+=[^\s"';]*)*`)
	restOfLine     = lazyre.New(`^[^\r\n]*\S`)
	nextField      = lazyre.New(`[;,][\w ]+=|;\w+$`)
)

// assignment is a name, which may be in quotes, with =, => or : after it.
type assignment struct {
	span // from the name to the value

	name          string
	sign          string // with the blanks around it
	hasQuotedName bool
}

// assignedCredentials returns the values whose names are those of credentials.
func assignedCredentials(text string) (found []credential) {
	for i := range len(text) {
		if !signs[text[i]] {
			continue
		}
		if c, ok := assignmentAt(text, i).credential(text); ok {
			found = append(found, partsOf(c, text)...)
		}
	}
	return found
}

// assignmentAt returns the assignment around a sign. Its name may be empty.
func assignmentAt(text string, sign int) assignment {
	signStart, signEnd := blanks.skipBack(text, sign), sign+1
	if strings.HasPrefix(text[sign:], "=>") {
		signEnd++
	}
	signEnd = blanks.skip(text, signEnd)

	nameEnd := signStart
	if before := text[:signStart]; strings.HasSuffix(before, `"`) || strings.HasSuffix(before, "'") {
		nameEnd = len(strings.TrimSuffix(before[:len(before)-1], `\`))
	}
	nameStart := nameChars.skipBack(text, nameEnd)
	return assignment{
		span: span{nameStart, signEnd}, name: text[nameStart:nameEnd], sign: text[signStart:signEnd],
		hasQuotedName: nameEnd < signStart,
	}
}

// longKey is the length from which the value of a field called key is not that of a key-value store.
const longKey = 20

// credential returns the value, if the name is that of a credential.
func (a assignment) credential(text string) (c credential, ok bool) {
	lowerName, isSecret := strings.ToLower(a.name), IsSecretName(a.name)
	if !isSecret && !strings.HasSuffix(lowerName, "key") {
		return c, false
	}

	rest, lineStart := text[a.end:], indent.skipBack(text, a.start)
	startsLine := lineStart == 0 || text[lineStart-1] == '\n'
	in, isQuoted := quotedValue(rest)
	switch {
	case isQuoted && (a.sign != "=" || !closesQuote(rest)):
		c.isQuoted = true
	case a.hasQuotedName, a.sign == ":", !startsValue(rest, a.sign): // a number in JSON, or a host with its port
		return c, false
	case strings.Contains(lowerName, "cookie") && cookieList.MatchString(rest):
		in = span{0, len(cookieList.FindString(rest))}
	case startsLine && a.sign != "=" && strings.Contains(lowerName, "passw"):
		in = span{0, len(restOfLine.FindString(rest))}
	default:
		afterScheme := schemeSize(rest)
		c.mayBeProse = a.sign != "=" && afterScheme == 0
		if !oneWord.hasAt(rest, afterScheme) {
			afterScheme = 0
		}
		in = span{0, len(withoutPunctuation(rest[:oneWord.skip(rest, afterScheme)]))}
	}

	value := in.of(rest)
	c.name, c.span = a.name, span{a.end + in.start, a.end + in.end}
	if isSecret {
		return c, true
	}
	return c, len(value) >= longKey && (a.name == "key" || !uuid.MatchString(value) && isRandom(value))
}

// quotedValue returns the content of the quotes at the start of a text. It ends with the line if they stay open.
func quotedValue(text string) (content span, ok bool) {
	switch {
	case strings.HasPrefix(text, `\"`):
		return span{2, inDoubleQuotes.skip(text, 2)}, true
	case strings.HasPrefix(text, "'"):
		return span{1, inSingleQuotes.skip(text, 1)}, true
	case !strings.HasPrefix(text, `"`):
		return content, false
	}

	end := inDoubleQuotes.skip(text, 1)
	for end+1 < len(text) && text[end] == '\\' && text[end+1] != '\n' {
		end = inDoubleQuotes.skip(text, end+2)
	}
	return span{1, end}, true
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
	if strings.ContainsAny(value, ";,") {
		if at := nextField.FindStringIndex(value); at != nil {
			value = value[:at[0]]
		}
	}
	if hasPlaceholder(value) {
		return value
	}
	return strings.TrimRight(value, `,;:.\)]}`+"`")
}
