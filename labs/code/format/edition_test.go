package format_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestAChapterHasANumberInEachEdition(t *testing.T) {
	for _, c := range []struct {
		edition, chapter, first, second int
		words                           string
	}{
		{0, 3, 3, 4, "chapter 3 (second edition: chapter 4)"},
		{2, 4, 3, 4, "chapter 3 (second edition: chapter 4)"},
		{2, 13, 12, 13, "chapter 12 (second edition: chapter 13)"},
		{2, 16, 0, 16, "chapter 16 of the second edition"},
		{0, 0, 0, 0, ""},
	} {
		first, second := format.Chapters(c.edition, c.chapter)
		require.Equal(t, []int{c.first, c.second}, []int{first, second})
		require.Equal(t, c.words, format.ChapterWords(first, second))
	}
}
