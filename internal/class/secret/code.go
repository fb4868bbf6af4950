package secret

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"strings"

	"golang.org/x/crypto/scrypt"
)

// Derive returns a token for one purpose: 22 characters that nobody can find without the key.
func Derive(key []byte, purpose string) string {
	return base64.RawURLEncoding.EncodeToString(mac(key, purpose)[:16])
}

// A short code has 50 random bits, in an alphabet without letters that look like digits. The server publishes a box that
// only the code opens, so a guess needs no request and no limit can slow it down. Each guess therefore costs a memory-hard
// hash: trying all codes would keep a million processors busy for years.
const (
	codeLetters = 10
	alphabet    = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
	hashCost    = 1 << 15 // 32 MB and about 0.1 s
)

// ErrCode means that a code does not open a box.
var ErrCode = errors.New("the code is wrong")

// Code returns the short code that belongs to a token, for example 7KQ2M-9XWTP.
func Code(token string) string {
	sum := mac([]byte(token), "short code")
	var b strings.Builder
	for i := range codeLetters {
		if i == codeLetters/2 {
			b.WriteByte('-')
		}
		b.WriteByte(alphabet[sum[i]%byte(len(alphabet))])
	}
	return b.String()
}

// PlainCode returns a code as typed by a person in the form that Seal and Unseal use. ok is false if it is no code.
func PlainCode(typed string) (code string, ok bool) {
	code = strings.NewReplacer("-", "", " ", "", "O", "0", "I", "1", "L", "1").Replace(strings.ToUpper(typed))
	return code, len(code) == codeLetters && strings.Trim(code, alphabet) == ""
}

// Seal encrypts a text with a short code.
func Seal(code string, text []byte) ([]byte, error) {
	salt := make([]byte, saltBytes)
	_, _ = rand.Read(salt) // never fails
	box, err := locked(code, salt)
	if err != nil {
		return nil, err
	}
	return box.Seal(salt, make([]byte, box.NonceSize()), text, nil), nil // the salt is new, so each key has one nonce
}

// Unseal returns the text that was sealed with this code, or ErrCode.
func Unseal(code string, sealed []byte) ([]byte, error) {
	if len(sealed) < saltBytes {
		return nil, ErrCode
	}
	box, err := locked(code, sealed[:saltBytes])
	if err != nil {
		return nil, err
	}
	text, err := box.Open(nil, make([]byte, box.NonceSize()), sealed[saltBytes:], nil)
	if err != nil {
		return nil, ErrCode
	}
	return text, nil
}

func locked(code string, salt []byte) (cipher.AEAD, error) {
	plain, ok := PlainCode(code)
	if !ok {
		return nil, ErrCode
	}
	key, err := scrypt.Key([]byte(plain), salt, hashCost, 8, 1, 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}
