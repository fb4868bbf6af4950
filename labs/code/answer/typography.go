package answer

import (
	"strings"
	"unicode"
)

// signs are those that other keyboards have in numbers.
var signs = strings.NewReplacer("’", "'", "−", "-", "⁄", "/", "。", ".", "٫", ".", "٬", "'", "٪", "%")

// inASCII replaces the digits of all scripts, the signs in numbers, and full-width characters.
func inASCII(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= '！' && r <= '～':
			return r - '！' + '!'
		case unicode.IsDigit(r):
			return '0' + valueOf(r)
		}
		return r
	}, signs.Replace(text))
}

// valueOf returns the value of a digit. Unicode has the digits of each script in a row, from zero to nine.
func valueOf(digit rune) rune {
	zero := digit
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return (digit - zero) % 10
}
