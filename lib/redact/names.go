package redact

import (
	"slices"
	"strings"
	"sync"

	"github.com/coregx/ahocorasick"
)

// This file judges the name of a variable, header, parameter or field.

var (
	// secretParts finds what makes a name that of a credential, wherever it is in the name.
	secretParts = sync.OnceValue(func() *ahocorasick.Automaton {
		parts := strings.Fields(`authorization cookie credential passphrase passwd password secret signature token
			sessid sess_id sessionid session_id`)
		for kind := range strings.FieldsSeq(`access account api app auth crypt encryption functions hmac licence license
			master private sess session signing subscription`) {
			parts = append(parts, kind+"key", kind+"_key")
		}
		automaton, err := ahocorasick.NewBuilder().AddStrings(parts).Build()
		if err != nil { // only an empty part is an error
			panic(err)
		}
		return automaton
	})
	// secretWords are the last word in the name of a credential. A number may follow.
	secretWords = strings.Fields("auth creds jwt pass pepper pin psk pw pwd salt session sid sig")
	// secretEnds end the name of a credential, even inside a word.
	secretEnds = strings.Fields("cliauth dbpass keypass masterauth pgpass requirepass storepass")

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

var (
	capitals      = charsetOf(upper)
	beforeCapital = charsetOf(lower + digits)
)

// normalized returns a name as lower-case words with underscores between them.
func normalized(name string) string {
	if alphanumeric.skip(name, 0) == len(name) && strings.ToLower(name) == name {
		return name
	}

	words := make([]byte, 0, 2*len(name))
	for i := range len(name) {
		switch {
		case name[i] == '-' || name[i] == '.':
			words = append(words, '_')
		case capitals[name[i]] && beforeCapital.hasAt(name, i-1):
			words = append(words, '_', name[i])
		default:
			words = append(words, name[i])
		}
	}
	return strings.ToLower(string(words))
}

func lastWord(name string) string { return name[strings.LastIndexByte(name, '_')+1:] }

func endsWithOneOf(name string, words []string) bool {
	return slices.Contains(words, lastWord(normalized(name)))
}

// IsSecretName reports whether the name of a variable, header, parameter or field says that its value is a credential.
func IsSecretName(name string) bool {
	words, lowered := normalized(name), strings.ToLower(name)
	isNamed := namesSecret(words) || (lowered != words && namesSecret(lowered))
	return isNamed && !slices.Contains(properties, lastWord(words))
}

// namesSecret judges a name in lower case.
func namesSecret(name string) bool {
	for _, part := range secretParts().FindAllOverlapping([]byte(name)) {
		rest := name[part.Start:]
		if !strings.HasPrefix(rest, "tokens") && !strings.HasPrefix(rest, "tokeni") { // max_tokens, tokenizer
			return true
		}
	}

	unnumbered := name[:decimal.skipBack(name, len(name))]
	if unnumbered != name {
		unnumbered = strings.TrimSuffix(unnumbered, "_")
	}
	return slices.Contains(secretWords, lastWord(unnumbered)) ||
		slices.ContainsFunc(secretEnds, func(end string) bool { return strings.HasSuffix(name, end) })
}
