// Package secret creates the classroom's tokens, and verifies them without storing them. It also creates the server's
// certificate, and lets students verify it.
//
// A token consists of 32 random bytes. Guessing 256 random bits is hopeless, however fast the hash is, so one round of
// salted SHA-256 is enough. A slow password hash would only let strangers keep the server busy.
package secret

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"strconv"
	"strings"
	"time"
)

const (
	tokenBytes = 32
	saltBytes  = 16
)

// Token returns a new token: 43 characters that are safe in a link.
func Token() string {
	b := make([]byte, tokenBytes)
	_, _ = rand.Read(b) // never fails
	return base64.RawURLEncoding.EncodeToString(b)
}

// Strong reports whether a text can be a token of this package, and not a password.
func Strong(token string) bool {
	b, err := base64.RawURLEncoding.DecodeString(token)
	return err == nil && len(b) == tokenBytes
}

// ID returns a new identifier: 16 random hexadecimal digits.
func ID() string { return digits(8) }

// Key returns a new key for a submission: 32 random hexadecimal digits.
func Key() string { return digits(16) }

func digits(n int) string {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never fails
	return hex.EncodeToString(b)
}

// Hashed is the stored form of a token.
type Hashed struct {
	Salt []byte `json:"salt"`
	Hash []byte `json:"hash"`
}

// Hash returns the stored form of a token, with a new salt.
func Hash(token string) Hashed {
	salt := make([]byte, saltBytes)
	_, _ = rand.Read(salt) // never fails
	return Hashed{Salt: salt, Hash: sum(salt, token)}
}

func sum(salt []byte, token string) []byte {
	h := sha256.New()
	h.Write(salt)
	h.Write([]byte(token))
	return h.Sum(nil)
}

// Is reports whether the token matches, in constant time. A zero Hashed matches no token.
func (h Hashed) Is(token string) bool {
	same := subtle.ConstantTimeCompare(sum(h.Salt, token), h.Hash) == 1
	return same && len(h.Hash) == sha256.Size
}

// Sign returns a ticket that is valid until the given time. Browsers send it instead of the token.
func Sign(key []byte, until time.Time) string {
	body := strconv.FormatInt(until.Unix(), 10) + "-" + ID()
	return body + "." + base64.RawURLEncoding.EncodeToString(mac(key, body))
}

// Signed reports whether a ticket was signed with this key and is still valid.
func Signed(key []byte, ticket string, now time.Time) bool {
	body, signature, found := strings.Cut(ticket, ".")
	got, err := base64.RawURLEncoding.DecodeString(signature)
	if !found || err != nil || len(key) == 0 || !hmac.Equal(got, mac(key, body)) {
		return false
	}
	seconds, _, _ := strings.Cut(body, "-")
	until, err := strconv.ParseInt(seconds, 10, 64)
	return err == nil && now.Unix() < until
}

// TicketID returns the part of a ticket that tells it from all others. It is no secret.
func TicketID(ticket string) string {
	body, _, _ := strings.Cut(ticket, ".")
	return body
}

func mac(key []byte, body string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(body))
	return h.Sum(nil)
}
