package redact

import (
	"net/url"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file recognizes the credentials in front of a host.

var (
	authority   = charsetWithout(whitespace + `/"`)
	schemeChars = charsetOf(lower + upper + digits)
	// driverPassword matches in the address of Go's MySQL driver, which has no scheme.
	driverPassword = lazyre.New(`[\w.-]+:([^\s"]+)@(?:tcp[46]?|unix)\(`)

	webSchemes = strings.Fields("h2 h2c http https ws wss")
	// fillers are what providers ask for as the password if the user name is the key.
	fillers = []string{"", "x", "X", "api_token", "x-oauth-basic"}
	// userName matches words with separators between them, each of which may end with a small number.
	userName = lazyre.New(`^\pL+\d{0,4}([._@+-]+(\pL+\d{0,4}|\d{1,4}))*$`)
)

// IsKey reports whether the user name of a URL is a credential: because it is all that a web server gets, or because
// it is long and does not look like a name.
func IsKey(scheme, user, password string) bool {
	const longName = 16
	if plain, err := url.PathUnescape(user); err == nil {
		user = plain
	}

	if slices.Contains(webSchemes, strings.ToLower(scheme)) && slices.Contains(fillers, password) {
		return user != ""
	}
	return len(user) >= longName && (!userName.MatchString(user) || len(generatedIn(user)) > 0)
}

// credentialsInURLs returns the passwords of the URLs in a text, and the user names that are keys.
func credentialsInURLs(text string) (found []credential) {
	if !strings.Contains(text, "@") {
		return nil
	}

	for done := 0; ; {
		next := strings.Index(text[done:], "://")
		if next < 0 {
			break
		}

		scheme := text[schemeChars.skipBack(text, done+next) : done+next]
		done += next + len("://")
		if size := strings.LastIndexByte(text[done:authority.skip(text, done)], '@'); size > 0 {
			found = append(found, inUserInfo(text, scheme, span{done, done + size})...)
		}
	}

	if strings.Contains(text, "@tcp") || strings.Contains(text, "@unix(") {
		for _, at := range driverPassword.FindAllStringSubmatchIndex(text, -1) {
			found = append(found, partsOf(credential{span: lastGroup(at), name: "password"}, text)...)
		}
	}
	return found
}

// inUserInfo returns the credentials in the text between :// and the last @ before the path.
func inUserInfo(text, scheme string, info span) (found []credential) {
	user, password, hasColon := strings.Cut(info.of(text), ":")
	if hasColon && !strings.Contains(user, "'") {
		at := span{info.end - len(password), info.end}
		found = partsOf(credential{span: at, name: "password"}, text)
	}

	if end := strings.IndexAny(user, `'?#,<>\`); end >= 0 { // the URL's host has ended, and the last @ is a later one
		user, password = user[:max(0, strings.LastIndexByte(user[:end], '@'))], ""
	}
	if IsKey(scheme, user, password) {
		key := credential{span: span{info.start, info.start + len(user)}, name: "key"}
		key.mayBeName = !hasColon && isWord(user)
		found = append(found, partsOf(key, text)...)
	}
	return found
}
