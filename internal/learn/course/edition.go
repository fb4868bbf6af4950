package course

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/adrg/xdg"
)

// EditionFile returns the file that contains the edition of the book that the user has.
func EditionFile() string { return filepath.Join(xdg.StateHome, "ddsctl", "edition") }

// ChapterTopic returns the topic of a chapter of the second edition, or "" if it has no labs.
func ChapterTopic(number int) string { return chapterTopics[number] }

// Edition returns the edition of the book that the user has. The default is 1.
func Edition() int {
	if text, err := os.ReadFile(EditionFile()); err == nil && strings.TrimSpace(string(text)) == "2" {
		return 2
	}
	return 1
}
