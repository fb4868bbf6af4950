// Package quote writes the words of suggested commands so that they can be pasted: into a lesson, into the dashboard's
// command line, and into the user's shell, which on Windows is PowerShell or cmd.exe.
//
//	hint.Wrap(err, "start it with `ddsctl lab up %s`", quote.Path(dir))
package quote

import (
	"runtime"
	"strings"
	"unicode"
)

const onWindows = runtime.GOOS == "windows"

// Word returns a text as one word of a command line, with quotes if it needs them.
func Word(text string) string { return word(text, onWindows) }

// Words returns arguments as a command line.
func Words(args ...string) string {
	words := make([]string, len(args))
	for i, arg := range args {
		words[i] = Word(arg)
	}
	return strings.Join(words, " ")
}

// Path is Word for a path on this machine, or for the name of a lab or a scenario, which may be a path.
func Path(name string) string { return path(name, onWindows) }

// ForSh returns a text as one word for a Unix shell, such as that of a container, on every system. It uses no
// backslash, because the interpreter of lessons keeps those in the file name of a redirection.
func ForSh(text string) string { return "'" + strings.ReplaceAll(text, "'", `'"'"'`) + "'" }

// singleQuotes doubles the characters that end a string in PowerShell, which include typographic quotes.
var singleQuotes = strings.NewReplacer("'", "''", "‘", "‘‘", "’", "’’", "‚", "‚‚", "‛", "‛‛")

// ForPowerShell returns a text as one word for PowerShell, on every system.
func ForPowerShell(text string) string { return "'" + singleQuotes.Replace(text) + "'" }

func path(name string, windows bool) string {
	if windows { // it accepts slashes, and no shell gives them a meaning
		name = strings.ReplaceAll(name, `\`, "/")
	}
	if strings.HasPrefix(name, "-") { // it would be a flag
		name = "./" + name
	}
	return word(name, windows)
}

func word(text string, windows bool) string {
	switch {
	case !needsQuotes(text, windows):
		return text
	case windows && fitsDoubleQuotes(text): // cmd.exe knows no single quotes
		return `"` + text + `"`
	}
	return ForSh(text)
}

func needsQuotes(text string, windows bool) bool {
	special := "'\"\\$`<>|&;()*?[]{}!#~"
	if windows {
		special += ",@^‘’‚‛“”„" // for PowerShell and cmd.exe
	}
	return text == "" || strings.ContainsAny(text, special) || strings.ContainsFunc(text, unicode.IsSpace)
}

// fitsDoubleQuotes reports whether all shells leave a text in double quotes as it is.
func fitsDoubleQuotes(text string) bool {
	escapes := strings.Contains(text, `\\`) || strings.Contains(text, "\\\n") || strings.HasSuffix(text, `\`)
	return !escapes && !strings.ContainsAny(text, "\"$`“”„")
}

// Escapes reports whether a backslash outside quotes is an escape for the character after it, in a line that a user has
// typed. On Windows, it separates the parts of a path unless that character needs an escape.
func Escapes(next rune) bool { return escapes(next, onWindows) }

func escapes(next rune, windows bool) bool {
	return !windows || unicode.IsSpace(next) || strings.ContainsRune("'\"$`<>|&;()*?[]{}!#", next)
}
