package screen

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// This file writes the pictures of the dashboard to the current folder.

// SavedFile is a file to write. Its name is made of the lab, the time and the suffix.
type SavedFile struct {
	Suffix string
	// Format explains the suffix of a file after the first one.
	Format string
	Write  func(io.Writer) error
}

// SaveFiles writes new files in the background, and then leaves a note that names them.
func SaveFiles(s *Screen, project string, files ...SavedFile) tea.Cmd {
	stem := fmt.Sprintf("ddsctl-%s-%s", fileName(project), s.Now().Format("20060102-150405"))
	write := func() (first string, _ error) {
		for _, f := range files {
			created, err := atomicfile.CreateNumbered(stem+f.Suffix, 0o644, f.Write)
			if err != nil {
				return "", err
			}
			first = cmp.Or(first, created)
		}
		return first, nil
	}

	return RunAsync(write, func(first string, err error) tea.Cmd {
		if err != nil {
			s.Note = "save the picture: " + err.Error()
			return nil
		}
		s.Note = "saved " + first
		for _, f := range files[1:] {
			s.Note += " and " + filepath.Ext(f.Suffix) + " (" + f.Format + ")"
		}
		return nil
	})
}

// fileName replaces characters that do not belong in a file's name.
func fileName(project string) string {
	return strings.Map(func(c rune) rune {
		if c <= unicode.MaxASCII && (unicode.IsLetter(c) || unicode.IsDigit(c) || c == '_') {
			return c
		}
		return '-'
	}, project)
}
