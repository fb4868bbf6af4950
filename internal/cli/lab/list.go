package lab

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/patterns"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

func newListCommand(con *console.Console) *cobra.Command {
	var chapters []int
	asked := 0
	cmd := &cobra.Command{
		Use: "list [WORD...]", Aliases: []string{"ls"},
		Short: "List the labs in the catalogue",
		Long: `Lists the labs in the catalogue. You can narrow the list to some chapters of the
book, or search for a pattern, a term, a component or a heading of the book. The
best matches come first. Exits with code 1 if no lab matches.

On a terminal, the labs are grouped by chapter, and * marks the short path.`,
		Example: `  ddsctl lab list
  ddsctl lab list --chapter 3
  ddsctl lab list --chapter 3 --edition 2       the chapter's number in the second edition
  ddsctl lab list --chapter 10,11,12
  ddsctl lab list kafka
  ddsctl lab list leader election
  ddsctl lab list -o json`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              func(_ *cobra.Command, words []string) error { return labList(con, chapters, asked, words) },
	}
	cmd.Flags().IntSliceVar(&chapters, "chapter", nil, "only list labs of these chapters, such as 3 or 10,11,12")
	cmd.Flags().IntVar(&asked, "edition", 0, "edition of the book that --chapter refers to, 1 or 2; it is remembered (default: 1)")
	command.FormatFlag(cmd, con)
	command.Paged(cmd, con)
	return cmd
}

func labList(con *console.Console, chapters []int, asked int, words []string) error {
	mine, err := edition(con, asked)
	if err != nil {
		return err
	}
	chapterOf := func(e labs.Entry) int {
		if mine == 2 {
			return e.SecondEdition
		}
		return e.Chapter
	}
	entries, err := handout.Catalogue()
	if err != nil {
		return err
	}
	entries = slices.DeleteFunc(entries, func(e labs.Entry) bool {
		return len(chapters) > 0 && !slices.Contains(chapters, chapterOf(e))
	})
	if entries, err = matching(entries, strings.Join(words, " ")); err != nil {
		return err
	}
	_, onTerminal := console.Terminal(con.Stdout)
	switch {
	case len(entries) == 0:
		if con.Format != output.Table {
			err = con.Print(entries, nil, nil)
		}
		return cmp.Or(err, hint.Wrap(errors.New("no matching labs found"), "`ddsctl lab list` shows all labs"))
	case onTerminal && con.Format == output.Table && len(words) == 0:
		return printByChapter(con, entries)
	}

	rows := make([][]string, 0, len(entries))
	for _, e := range entries {
		first, second := chapterNumber(e.Chapter), chapterNumber(e.SecondEdition)
		rows = append(rows, []string{e.Slug, first, second, e.Pattern, summaryOf(e, e.Summary)})
	}
	minor := []string{"PATTERN", "2ND EDITION", "CHAPTER"}
	if mine == 2 {
		minor[1], minor[2] = minor[2], minor[1]
	}
	return con.Print(entries, []string{"LAB", "CHAPTER", "2ND EDITION", "PATTERN", "WHAT"}, rows, minor...)
}

// matching returns the labs that a search finds, the best first.
func matching(entries []labs.Entry, query string) ([]labs.Entry, error) {
	patternsOf, err := patterns.NamesByLab()
	if err != nil {
		return nil, err
	}
	return guidetext.Rank(entries, func(e labs.Entry) guidetext.TermMatch {
		return guidetext.TermSearch(query, slices.Concat(e.Names(), patternsOf[e.Slug]), e.Summary)
	}), nil
}

// summaryOf returns a text about a lab, after a note if it is not from the catalogue.
func summaryOf(e labs.Entry, text string) string {
	if e.ClassVersion != "" {
		return strings.TrimSpace("From your class. " + text)
	}
	return text
}

func chapterNumber(n int) string {
	if n == 0 {
		return "-"
	}
	return strconv.Itoa(n)
}
