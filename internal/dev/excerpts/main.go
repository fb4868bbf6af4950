// Command excerpts fills the code blocks in the catalogue's guides from the files that they quote.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

//go:generate go run . -root ../../..

// The length of an excerpt in the catalogue.
const (
	minLines = 5
	maxLines = 25
)

func main() {
	root := flag.String("root", ".", "the repository's `folder`")
	flag.Parse()

	if err := updateGuides(*root); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func guides(root string) ([]string, error) {
	return filepath.Glob(filepath.Join(root, "labs", "ch*", "*", "guide.md"))
}

func updateGuides(root string) error {
	files, problems := guides(root)
	for _, file := range files {
		guide, err := os.ReadFile(file)
		if err != nil {
			return err
		}

		filled, err := fill(root, file, string(guide))
		problems = errors.Join(problems, err)
		if filled != string(guide) {
			problems = errors.Join(problems, os.WriteFile(file, []byte(filled), 0o644))
		}
	}
	return problems
}

// fill returns the guide from a file with the current code in its excerpts.
func fill(root, file, guide string) (filled string, problems error) {
	filled = guidetext.FillExcerpts(guide, func(e guidetext.Excerpt) string {
		folder := filepath.Dir(file)
		if e.OfImage() {
			folder = root
		}

		code, err := e.Read(func(name string) ([]byte, error) { return os.ReadFile(filepath.Join(folder, name)) })
		if n := strings.Count(code, "\n"); err == nil && (n < minLines || n > maxLines) {
			err = fmt.Errorf("the excerpt has %d lines; choose %d to %d", n, minLines, maxLines)
		}
		if err != nil {
			problems = errors.Join(problems, fmt.Errorf("%s:%d: %w", file, e.Line, err))
			return e.Code
		}
		return code
	})
	return filled, problems
}
