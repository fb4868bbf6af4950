package redact

import (
	"encoding/json"
	"html"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file finds the secrets in a file that is not declared a secret, and whose format is unknown. It reads the file
// as words, and judges each of them like a variable: by its looks, and by the name in front of it.

// maxConfigSize is the size above which a file is data, whose many random values are no secrets.
const maxConfigSize = 512 << 10

var (
	programs = strings.Fields(".c .cjs .cs .go .java .js .kt .lua .mjs .php .pl .py .rb .rs .ts .vcl")

	// configWord matches a comment, the text of an XML element, a string, or a word with the sign that makes it a name.
	configWord = lazyre.New(`#.*|>[^<>]+</[^<>]*|</[^<>]*|""".+?"""|'''.+?'''|"(?:[^"\\]|\\.)*":?|'[^']*':?|` +
		`<[\w.:-]+|[^\s"'<>=;,()]+(?: *=)?`)
	// connectors stand between the name of a credential and its value.
	connectors = strings.Fields("- by value with | |-")
	// upstream matches the directives with which nginx passes a request on.
	upstream = lazyre.New(`^(proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass$`)
	// reference matches a value that a program replaces with a variable.
	reference = lazyre.New(`^(\$\w+$|\$[{(]|\{\{|%\(|<%)`)
)

// AddConfig adds the credentials in a configuration file or a program. Unlike with AddFile, the rest of the content
// stays readable. name is the file's name, with slashes.
func (f *Filter) AddConfig(name, content string) {
	name, content = path.Base(name), strings.TrimSpace(strings.TrimPrefix(content, "\ufeff"))
	var document any
	switch {
	case strings.Contains(content, "\x00"): // no text
	case slices.Contains(programs, path.Ext(name)):
		f.addProgram(content)
	case len(content) > maxConfigSize:
		f.addPlaced(content)
	case !strings.ContainsAny(content, whitespace+"{"): // it may be nothing but a value
		f.AddSetting(name, content)
		f.AddSetting(strings.TrimSuffix(name, path.Ext(name)), content)
		f.addLines(content)
	case json.Unmarshal([]byte(content), &document) == nil:
		f.addFields(map[string]any{"": document})
	default:
		f.addLines(content)
	}
}

// addProgram adds the credentials in the strings of a program. Any other value is an expression.
func (f *Filter) addProgram(source string) {
	for _, c := range credentialsIn(source) {
		isString := c.isQuoted && !closesQuote(source[c.start-1:]) // unlike in "session:" + user
		isInURL := strings.HasPrefix(strings.TrimPrefix(source[c.end:], ":"), "@")
		if (isString || isInURL) && !c.mayBeName {
			f.addConfigValue("secret", c.of(source))
		}
	}
}

func (f *Filter) addLines(content string) {
	block := "" // the first line of the PEM block that is open
	name := ""  // whose value may be on the next line
	for line := range strings.Lines(content) {
		line = strings.TrimSpace(line)
		switch {
		case strings.Contains(line, "-----BEGIN ") && strings.HasSuffix(line, "-----"):
			block = line
		case block != "":
			data, _, ends := strings.Cut(line, "-----END ")
			if strings.Contains(block, "PRIVATE KEY") {
				f.AddSecret(data)
			}
			if ends {
				block = ""
			}
		case line != "" && line[0] != '#' && line[0] != ';' && !strings.HasPrefix(line, "-- "):
			f.AddCommand(line)
			f.addRestOfLine(line)
			name = f.addWords(name, wordsOf(line))
		}
	}
}

// addRestOfLine adds the value of a setting without quotes, which may contain spaces and punctuation.
func (f *Filter) addRestOfLine(line string) {
	line = strings.TrimPrefix(line, "- ")
	at := fileLine.FindStringSubmatchIndex(line)
	if at == nil || strings.ContainsAny(line[at[3]:at[4]], `"'`) {
		return
	}

	value, _, _ := strings.Cut(line[at[4]:], " #")
	f.addConfigValue(line[at[2]:at[3]], value)
}

// word is a part of a line, without its quotes and escapes.
type word struct {
	text     string
	isName   bool // it opens an XML element, or a sign follows it
	isQuoted bool // or it is the text of an XML element
}

func wordsOf(line string) (words []word) {
	for _, text := range configWord.FindAllString(line, -1) {
		if text[0] == '#' || strings.HasPrefix(text, "</") {
			continue
		}
		if text[0] == '>' {
			words = append(words, word{text: text[1:strings.Index(text, "</")], isQuoted: true})
			continue
		}

		bare := strings.TrimRight(strings.TrimPrefix(text, "<"), " :=")
		plain := unquoted(bare)
		words = append(words, word{text: plain, isName: bare != text, isQuoted: plain != bare})
	}
	return words
}

func unquoted(text string) string {
	for _, quote := range []string{`"""`, "'''", `"`, "'"} {
		if len(text) < 2*len(quote) || !strings.HasPrefix(text, quote) || !strings.HasSuffix(text, quote) {
			continue
		}
		if plain, err := strconv.Unquote(text); err == nil && quote == `"` {
			return plain
		}
		return text[len(quote) : len(text)-len(quote)]
	}
	return text
}

// addWords judges the words of a line. name is what addWords has returned for the previous line: the name that a value
// or a list on the next line belongs to, or "".
func (f *Filter) addWords(name string, words []word) string {
	isConnector := func(w word) bool { return slices.Contains(connectors, strings.ToLower(w.text)) }
	if len(words) == 0 {
		return name
	}
	if len(words) > 1 && !isConnector(words[0]) { // a setting of its own
		name = ""
	}

	for i, w := range words {
		isLast := i == len(words)-1
		switch {
		case isConnector(w):
			continue
		case w.isName:
			name = w.text
			continue
		case w.isQuoted || isLast || !isWord(w.text): // otherwise it may be part of a sentence
			f.addConfigValue(name, w.text)
		}

		switch {
		case strings.EqualFold(w.text, "identified"): // as in SQL
			name = "password"
		case nameChars.skip(w.text, 0) == len(w.text) && (IsSecretName(w.text) || (i == 0 && !isLast)):
			name = w.text // as in `requirepass x`, or `name: PASSWORD` with `value: x`
		case words[0].text != "-" || i > 1: // unless it is an item of a list
			name = ""
		}
	}
	return name
}

func (f *Filter) addConfigValue(name, value string) {
	if upstream.MatchString(name) {
		name = "url"
	}
	if reference.MatchString(value) || (name == "" && uuid.MatchString(value)) {
		return
	}

	parts := []string{value, html.UnescapeString(value)}
	if !IsSecretName(name) && !structured.MatchString(value) { // a pattern or an expression mixes characters too
		parts = strings.FieldsFunc(parts[1], func(r rune) bool { return strings.ContainsRune(`$*/:[\]{}()"`, r) })
	}
	for _, part := range slices.Compact(parts) {
		f.AddSetting(name, part)
	}
}
