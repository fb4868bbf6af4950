package redact

import (
	"encoding/base64"
	"encoding/json"
	"net/url"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file finds the secrets among the settings of a project.

var (
	// wholeUserInfo matches in a value that is one URL, whose password may therefore contain any character.
	wholeUserInfo = lazyre.New(`^[\w+.:-]+://([^\s/:@]*):(\S+)@([\w.-]*)[^@\s]*$`)
	// option matches an option of a command with its value, and shortOption the password of a well-known client.
	option      = lazyre.New(`(?:^|\s)--?([\w.-]{2,})\s+(?:"([^"]+)"|'([^']+)'|([^\s-]\S*))`)
	shortOption = lazyre.New(`\b(?:(?:redis|valkey)-cli\b[^|;&]*?\s-a\s+|(?:mysql|mariadb)[^|;&]*?\s-p|` +
		`mongo[^|;&]*?\s-p\s+|sqlcmd\b[^|;&]*?\s-P\s+|curl\b[^|;&]*?\s(?:-u|--user)\s+["']?[^\s:]*:)` +
		`(?:"([^"]+)"|'([^']+)'|([^\s"']+))`)
	fileLine = lazyre.New(`^(?:export +)?([\w.-]+)(?: *= *|: +)["']?([^=].*?)["']?$`)
)

// AddSecret adds a value that is known to be a secret. If it is also ordinary text, such as a number, a short word or a
// public name, it is only hidden in the place of a credential.
func (f *Filter) AddSecret(value string) {
	value = strings.TrimSpace(value)
	f.add(value, !isOrdinary(value))

	if decoded, err := url.PathUnescape(value); err == nil && decoded != value {
		f.add(decoded, !isOrdinary(decoded))
	}
}

// AddPrivate adds a value that is hidden even if it is ordinary text, unless it has fewer than four characters.
func (f *Filter) AddPrivate(value string) { f.add(value, true) }

func (f *Filter) add(value string, isSearched bool) {
	if value == "" || value == Mask {
		return
	}
	isSearched = isSearched && len(value) >= minSize

	f.mu.Lock()
	defer f.mu.Unlock()
	if f.secrets == nil {
		f.secrets = map[string]bool{}
	}
	if isSearched && !f.secrets[value] {
		f.index = nil
	}
	f.secrets[value] = f.secrets[value] || isSearched
}

func (f *Filter) knows(value string) bool {
	if f == nil {
		return false
	}

	f.mu.RLock()
	defer f.mu.RUnlock()
	_, known := f.secrets[value]
	return known
}

// AddPublic adds names that stay in a text even if they are also a password, such as those of services. So do the words
// of which they consist.
func (f *Filter) AddPublic(names ...string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.public == nil {
		f.public = map[string]bool{}
	}

	known := len(f.public)
	for _, name := range names {
		name = strings.ToLower(name)
		f.public[name] = true
		for word := range strings.FieldsFuncSeq(name, func(r rune) bool { return strings.ContainsRune("-_.", r) }) {
			f.public[word] = true
		}
	}
	if len(f.public) > known {
		f.index = nil
	}
}

// AddSetting adds the secrets in a variable: its value, if its name or its looks are those of a credential, and the
// credentials inside a URL, a connection string or a list of options.
func (f *Filter) AddSetting(name, value string) {
	value = strings.TrimSpace(value)
	isDescriptive := endsWithOneOf(name, properties) || endsWithOneOf(name, identifiers)
	switch {
	case name == "PWD": // the working directory
		return
	case IsSecretName(name) && strings.Contains(value, "\n"):
		f.AddFile(value)
		return
	case IsSecretName(name), strings.EqualFold(name, "key") && len(value) >= longKey:
		f.addCredential(name, value)
	case endsWithOneOf(name, publicNames) && !structured.MatchString(value):
		if len(generatedIn(value)) == 0 { // a generated name can also be sent as a token
			f.AddPublic(value)
		}
		return
	case !isDescriptive && looksLikePassword(value):
		f.AddSecret(value)
	}

	f.AddCommand(value)
	f.addURL(value)
	if strings.Contains(value, "://") || !isDescriptive && !filePath.MatchString(value) {
		for _, part := range generatedIn(value) {
			f.AddSecret(part)
		}
	}
}

// addCredential adds the value of a setting that is named like a credential, and the password in it.
func (f *Filter) addCredential(name, value string) {
	f.AddSecret(value)
	for _, c := range partsOf(credential{span: span{0, len(value)}, name: name}, value) {
		f.AddSecret(c.of(value))
	}

	if encoded, isBasic := strings.CutPrefix(value, "Basic "); isBasic {
		decoded, _ := base64.StdEncoding.DecodeString(encoded) // otherwise it has no password
		value = string(decoded)
	}
	if strings.Contains(value, "://") || filePath.MatchString(value) {
		return
	}

	// It may be a list, or a user with a password.
	for item := range strings.SplitSeq(value, ",") {
		if at := strings.IndexAny(item, ":/"); at > 0 {
			item = item[at+1:]
		}
		if !isOrdinary(item) {
			f.AddSecret(item)
		}
	}
}

func (f *Filter) addURL(value string) {
	found := wholeUserInfo.FindStringSubmatch(value)
	if found == nil || strings.Contains(found[2], "://") { // a list of URLs
		return
	}

	// Without a password, an @ can be in the path or the query.
	if parsed, err := url.Parse(value); err != nil || parsed.User != nil {
		f.AddSecret(found[2])
		f.AddPublic(found[3])
	}
	scheme, _, _ := strings.Cut(value, "://")
	if isWord(found[1]) && !IsKey(scheme, found[1], found[2]) {
		f.AddPublic(found[1])
	}
}

// AddCommand adds the credentials in a command line or a similar text.
func (f *Filter) AddCommand(line string) {
	f.addPlaced(line)
	for _, at := range option.FindAllStringSubmatchIndex(line, -1) {
		if IsSecretName(line[at[2]:at[3]]) {
			f.addUnlessVariable(lastGroup(at).of(line))
		}
	}
	for _, at := range shortOption.FindAllStringSubmatchIndex(line, -1) {
		f.addUnlessVariable(lastGroup(at).of(line))
	}
}

// addPlaced adds the values in the places of credentials.
func (f *Filter) addPlaced(text string) {
	for _, c := range credentialsIn(text) {
		if !c.isProse(text) && !c.mayBeName {
			f.addUnlessVariable(c.of(text))
		}
	}
}

func (f *Filter) addUnlessVariable(value string) {
	if !strings.HasPrefix(value, "$") { // a shell replaces it
		f.AddSecret(value)
	}
}

// AddFile adds the content of a file that is declared a secret. A program may print all of it, one line, or one of the
// settings in it.
func (f *Filter) AddFile(content string) {
	content = strings.TrimSpace(content)

	var fields map[string]any
	if json.Unmarshal([]byte(content), &fields) == nil {
		f.addFields(fields)
		return
	}

	f.AddSecret(content)
	for line := range strings.Lines(content) {
		line = strings.TrimSpace(line)
		switch setting := fileLine.FindStringSubmatch(line); {
		case setting != nil:
			f.AddSetting(setting[1], setting[2])
		case line != "" && !strings.ContainsAny(line[:1], "#[") && !strings.HasPrefix(line, "-----"):
			f.AddSetting("secret", line)
		}
	}
}

func (f *Filter) addFields(fields map[string]any) {
	for name, field := range fields {
		switch value := field.(type) {
		case map[string]any:
			f.addFields(value)
		case []any:
			for _, item := range value {
				f.addFields(map[string]any{name: item})
			}
		case string:
			f.AddSetting(name, value)
		}
	}
}
