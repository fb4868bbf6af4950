package redact

import (
	"regexp"
	"slices"
	"strings"
)

// This file judges the name of a variable, header, parameter or field.

var (
	secretName = regexp.MustCompile(`authorization|cookie|token($|[^si])|secret|passw(or)?d|passphrase|credential|` +
		`signature|sess(ion)?_?(id|key)|` +
		`(api|access|account|app|auth|crypt|encryption|functions|hmac|licen[cs]e|` +
		`master|private|signing|subscription)_?key|` +
		`(^|_)(auth|creds|jwt|pass|pepper|pin|psk|pw|pwd|salt|session|sid|sig)(_?\d+)?$|` +
		`(require|db|pg|store|key)pass$|(master|cli)auth$`)
	wordStart = regexp.MustCompile(`([a-z\d])([A-Z])`)

	// properties end the name of something that is about a secret, such as PASSWORD_FILE or token_type.
	properties = strings.Fields(`age algorithm attempts audience backend count days dir domain enabled encoder
		encryption endpoint error exception expiration expires expiry field file format header host hours issuer len
		length lifetime limit method minutes mode ms name path plugin policy port prefix provider region required rounds
		scheme scope seconds service size store timeout ttl type uri url version`)
	// identifiers end the name of a value that may look random, but is meant to be seen.
	identifiers = strings.Fields(`agent all arn branch bucket build checksum class commit digest id image label lang
		locale model pattern queue ref regex release revision sha sha1 sha256 sha512 tag timezone title topic tz uuid`)
	// publicNames end the name of a value that appears in ordinary messages.
	publicNames = strings.Fields(`database db dbname host hostname name user username`)
)

// normalized returns a name as lower-case words with underscores between them.
func normalized(name string) string {
	name = strings.ToLower(wordStart.ReplaceAllString(name, "${1}_${2}"))
	return strings.NewReplacer("-", "_", ".", "_").Replace(name)
}

func endsWithOneOf(name string, words []string) bool {
	name = normalized(name)
	return slices.Contains(words, name[strings.LastIndex(name, "_")+1:])
}

// IsSecretName reports whether the name of a variable, header, parameter or field says that its value is a credential.
func IsSecretName(name string) bool {
	isNamed := secretName.MatchString(normalized(name)) || secretName.MatchString(strings.ToLower(name))
	return isNamed && !endsWithOneOf(name, properties)
}
