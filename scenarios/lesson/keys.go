package lesson

import (
	"fmt"
	"unicode"
	"unicode/utf8"
)

// inactiveKeys says what a key does elsewhere, for the prompts at which it does nothing.
var inactiveKeys = map[string]string{
	"c": "`c` lists the commands of a step before or after you run them. There are none to list here.",
	"d": "`d` shows our solution after a task with files, once you have solved or skipped it.",
	"e": "The lesson has no editor of its own. In a task, open its files in any editor: each save is applied.",
	"h": "`h` shows a hint for a question or a task. There is none to give here.",
	"m": "`m` shows the book and further reading, in the last step of a lesson.",
	"n": "`n` leaves an open task for later. There is none here.",
	"r": "`r` runs the commands of a step again. There are none to repeat here.",
	"u": "`u` restores a file of a task. There is none to restore here.",
}

// isKey reports whether a line is a single letter. The learner means that as a key, and never as a program.
func isKey(line string) bool {
	letter, size := utf8.DecodeRuneInString(line)
	return size == len(line) && unicode.IsLetter(letter)
}

// whyInactive returns what to tell a learner whose key has no effect at the current prompt.
func whyInactive(key string) string {
	if why, ok := inactiveKeys[key]; ok {
		return why + "\n"
	}
	return fmt.Sprintf("`%s` is not a key here. The last line shows those that are, and `?` lists all.\n", key)
}
