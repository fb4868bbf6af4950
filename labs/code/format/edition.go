package format

import "fmt"

// lastPattern is the last chapter of the first edition about a pattern. The second edition has one more chapter before
// the patterns, and new ones after them.
const lastPattern = 12

// Chapters returns the numbers that a chapter has in the first and in the second edition of the book. The number is 0
// in an edition without that chapter.
func Chapters(edition, chapter int) (first, second int) {
	switch {
	case chapter == 0:
		return 0, 0
	case edition != 2:
		return chapter, chapter + 1
	case chapter > lastPattern+1:
		return 0, chapter
	}
	return chapter - 1, chapter
}

// ChapterWords names a chapter in both editions, or is "" for a lab that belongs to none.
func ChapterWords(first, second int) string {
	switch {
	case second == 0:
		return ""
	case first == 0:
		return fmt.Sprintf("chapter %d of the second edition", second)
	}
	return fmt.Sprintf("chapter %d (second edition: chapter %d)", first, second)
}
