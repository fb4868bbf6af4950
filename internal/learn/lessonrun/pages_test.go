package lessonrun

import (
	"context"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// reader is a learner who reads the first step of a lesson, and leaves at its prompt.
type reader struct {
	lesson.Lab
	lesson.Tasks
	lesson.Bookmark
	slug string
	read strings.Builder
}

func (r *reader) Show(text string) error {
	r.read.WriteString(text)
	return nil
}

func (r *reader) Copy(context.Context, format.Exercise) *lesson.Copy {
	return &lesson.Copy{Dir: "./my-" + r.slug}
}

func (*reader) Ask(context.Context, string) (string, error)      { return "", io.EOF }
func (*reader) Start(context.Context) error                      { return nil }
func (*reader) Prepare(context.Context, format.Exercise) error   { return nil }
func (*reader) WaitsFor(context.Context, format.Exercise) string { return "" }
func (*reader) Finished(lesson.Step) bool                        { return false }

// pagesOf returns how many pages of a terminal of 80 by 24 a text fills. They overlap by a row.
func pagesOf(rows int, subject lessonport.Subject) int {
	page := 12
	if subject.View != "" {
		page = 9
	}
	return 1 + (rows-2)/(page-1)
}

func TestEveryTaskBeginsWithItsFileAndFitsOnTwoPages(t *testing.T) {
	const width = 78
	// These also teach a part of a tool's configuration, or a procedure with several commands.
	threePages := []string{"alerting/burn-rate", "circuit-breaker/breaker", "tracing/tail", "version-skew/contract"}
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		steps := StepsOf(lab)
		for i, step := range steps {
			ex := step.Exercise
			if ex == nil || ex.Predict != nil {
				continue
			}
			r := &reader{slug: lab.Slug}
			err := lesson.Player{Screen: r, Lab: r, Tasks: r, Bookmark: r}.Play(t.Context(), steps[i:i+1])
			require.ErrorIs(t, err, io.EOF)

			name, text := lab.Slug+"/"+ex.ID, r.read.String()
			if ex.Edit != nil {
				_, body, _ := strings.Cut(text, ex.Title+"\n\n")
				file := filepath.Join("my-"+lab.Slug, ex.Edit.Files[0])
				assert.True(t, strings.HasPrefix(body, "**Edit** `"+file+"`"), "%s begins with its file", name)
			}
			rows := len(markdown.Set(text, width))
			if pages := pagesOf(rows, subjectOf(steps, i)); slices.Contains(threePages, name) {
				assert.Equal(t, 3, pages, "%s has %d rows", name, rows)
			} else {
				assert.LessOrEqual(t, pages, 2, "%s has %d rows", name, rows)
			}
		}
	}
}

func TestATaskSaysBeforehandThatItRefusesOtherChanges(t *testing.T) {
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	var warned []string
	for _, s := range StepsOf(lab) {
		if strings.Contains(s.Text, "refuses other changes") {
			warned = append(warned, s.Exercise.ID)
			require.Contains(t, grader.Text((&grader.Lab{Lab: lab}).Showing(*s.Exercise)), "refuses other changes")
		}
	}
	require.Equal(t, []string{"eject"}, warned)
}
