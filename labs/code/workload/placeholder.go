package workload

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/braces"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// uuid is the name of the placeholder for a random UUID.
const uuid = "uuid"

var (
	braced     = lazyre.New(`\{[A-Za-z_][A-Za-z0-9_]*\}`)
	identifier = lazyre.New(`^[A-Za-z_][A-Za-z0-9_]*$`)
	filled     = braces.Filled
	// queryField matches the start of a field with a query, whose language may have braces of its own.
	queryField = lazyre.New(`("query"\s*:\s*"|\bquery=)$`)
)

// JSONBody reports whether the body is a JSON object or array after its placeholders are replaced.
func (o Operation) JSONBody() bool { return braces.JSONValues(o.Body) == 1 }

// FormBody reports whether the operation's Content-Type is that of an HTML form.
func (o Operation) FormBody() bool {
	for name, value := range o.Headers {
		if strings.EqualFold(name, "Content-Type") {
			return strings.HasPrefix(strings.ToLower(value), "application/x-www-form-urlencoded")
		}
	}
	return false
}

// scope contains the placeholders that an operation can use.
type scope struct {
	names []string
	// open means that there are more names, in a CSV file that has not been read yet.
	open bool
	// strict means that the workload has names of its own, so a word in braces is likely to be one.
	strict bool
	later  []string // the names that any step captures
	// captured are the names that earlier steps capture.
	captured []string
}

// list returns the first placeholders, for a message.
func (s scope) list() string {
	const maxListed = 30
	text := "{" + strings.Join(s.names[:min(len(s.names), maxListed)], "}, {") + "}"
	if len(s.names) > maxListed {
		text += fmt.Sprintf(" and %d more", len(s.names)-maxListed)
	}
	return text
}

// validPath reports whether a path can be sent. It starts with a slash, or with a captured address.
func (s scope) validPath(path string) bool {
	follows := func(name string) bool { return strings.HasPrefix(path, "{"+name+"}") }
	if path[0] != '/' && !slices.ContainsFunc(s.captured, follows) {
		return false
	}
	if s.open { // a heading may have spaces
		path = inBraces.ReplaceAllString(path, "")
	}
	return !strings.ContainsFunc(path, func(r rune) bool { return r <= ' ' || r > '~' })
}

// Braces also occur in JSON, GraphQL, templates, regular expressions, SQL arrays and the hash tags of Redis. Each of
// the following functions reports whether a word in braces between two texts can only be meant as a placeholder.

func inHeader(before, _, _ string) bool { return !strings.HasSuffix(before, "{") }

func inPath(before, _, _ string) bool {
	if !strings.Contains(before, "?") {
		return true
	}
	parameter := before[strings.LastIndexAny(before, "?&")+1:]
	return !strings.HasPrefix(parameter, "query=") && !endsInWord(before) && !strings.HasSuffix(before, "{")
}

func inStatement(before, _, _ string) bool {
	return strings.Count(before, "'")%2 == 0 && strings.Count(before, `"`)%2 == 0 && !strings.Contains(before, "$$")
}

func (s scope) inBody(body string) func(before, name, after string) bool {
	graphQL := strings.Contains(body, "query") || strings.Contains(body, "mutation")
	return func(before, name, after string) bool {
		before = before[max(len(before)-64, 0):]
		trimmed := strings.TrimRight(before, " \t\r\n")
		switch {
		case endsIn(before, `$\{#%`), queryField.MatchString(before), graphQL && endsInWord(trimmed):
			return false
		case endsIn(before, `"`) && strings.HasPrefix(after, `"`), // a whole string of JSON
			endsIn(trimmed, ":") && endsIn(strings.TrimRight(trimmed, ": "), `"`), // a whole value of JSON
			endsIn(before, "=") && (after == "" || after[0] == '&'):               // a whole field of a form
			return true
		}
		return s.strict || len(name) > 2 && spelling.Nearest(name, s.names) != ""
	}
}

func endsIn(text, characters string) bool {
	return text != "" && strings.IndexByte(characters, text[len(text)-1]) >= 0
}

func endsInWord(text string) bool {
	return endsIn(strings.ToLower(text[max(len(text)-1, 0):]), "abcdefghijklmnopqrstuvwxyz0123456789)")
}

// placeholders checks the placeholders of an operation. Redis commands are not checked, because any word in braces is
// a valid hash tag.
func (c *check) placeholders(at string, op Operation, s scope) {
	c.unknown(at+".path", op.Path, s, inPath)
	for name, value := range op.Headers {
		c.unknown(at+".headers."+name, value, s, inHeader)
		if rest := filled.ReplaceAllString(value, ""); strings.Contains(rest, "${") {
			c.add(at+".headers."+name, "has an invalid variable: write it as ${NAME}, without a default")
		}
	}
	c.unknown(at+".body", op.Body, s, s.inBody(op.Body))
	c.unknown(at+".statement", op.Statement, s, inStatement)
}

// unknown reports the first unknown placeholder of a text.
func (c *check) unknown(field, text string, s scope, meant func(before, name, after string) bool) {
	if s.open {
		return
	}
	literals := braces.Literals(text)
	for _, at := range filled.FindAllStringIndex(text, -1) {
		before, name := text[:at[0]], text[at[0]+1:at[1]-1]
		if text[at[0]] == '$' || literals[at[0]] != 0 || slices.Contains(s.names, name) {
			continue
		}
		if !meant(before, name, text[at[1]:]) {
			continue
		}
		next := fmt.Sprintf(`use one of %s, or write a literal { as %%7B in a URL and as \u007b in JSON`, s.list())
		switch near := spelling.Nearest(name, s.names); {
		case strings.HasSuffix(before, "$"):
			next = "the name of an environment variable must be in upper case"
		case slices.Contains(s.later, name):
			next = "only the steps after the one that captures it can use it"
		case near != "":
			next = "did you mean {" + near + "}?"
		}
		c.add(field, fmt.Sprintf("has the unknown placeholder {%s}: %s", name, next))
		return
	}
}
