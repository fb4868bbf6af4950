package lecture

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

var (
	// forHomework matches instructions for a learner at a terminal, templates, and a grader's raw output.
	forHomework = regexp.MustCompile(`(?i:your copy|a copy of the lab|next task|for you to)|The check |` +
		`lab (init|apply)|\{\{|(?m:^ *([^ +-].*)?\{")|exit code \d`) // a changed line is no JSON output
	// onlyPrice matches a card without a conclusion.
	onlyPrice = regexp.MustCompile(`▶ (Price|Worth it)`)
	metric    = regexp.MustCompile(`\d ?(%|/s|ms)`)
)

// DDSCTL_LOOK=FOLDER saves all slides as text.
func TestEnterLeadsThroughEveryLecture(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(catalogue), 50)

	for _, entry := range catalogue {
		t.Run(entry.Slug, func(t *testing.T) {
			r := newRoom(t, entry.Slug).withoutEngine()
			slides := r.walk()
			if folder := os.Getenv("DDSCTL_LOOK"); folder != "" {
				text := []byte(strings.Join(slides, "\n\f\n"))
				require.NoError(t, os.WriteFile(filepath.Join(folder, entry.Slug+".txt"), text, 0o644))
			}

			_, diagram, drawn := strings.Cut(slides[0], "╭")
			assert.True(t, drawn, slides[0])
			assert.Empty(t, metric.FindString(diagram), slides[0])
			assert.Contains(t, slides[1], "first vote is open", "no demonstration comes before the first question")
			for _, s := range slides {
				assert.Empty(t, forHomework.FindString(s), s)
				assert.Empty(t, onlyPrice.FindString(s), s)
				assert.Contains(t, s, "RECORDING")
			}

			for _, it := range r.lecture.items {
				if it.isQuestion() && !it.declared.NeedsTerminal {
					r.shows(regexp.QuoteMeta(it.Title) + ": 1 of 1, then")
				}
				r.checkItem(it)
			}
		})
	}
}

// walk presses Enter until the end, and returns the slides. The first vote on each question is right.
func (r *room) walk() (slides []string) {
	for r.cover == uncovered {
		require.Less(r.t, len(slides), 100, "the lecture does not end")
		if it := r.item(); it.isVoting() {
			r.votes(1, r.rightAnswer(it))
			for _, c := range it.question.Options {
				r.votes(it.Round, c.Key)
			}
		}

		slides = append(slides, r.screen())
		r.checkQuestionIsShown()
		r.keys(enter)
		r.wait(longestReplay)
	}
	return slides
}

// checkQuestionIsShown checks the slides of a question that are not a run.
func (r *room) checkQuestionIsShown() {
	if it := r.item(); it.isQuestion() && r.run == nil && r.Page+1 == len(r.pages()) {
		pages := r.pages()
		if it.Phase == resolved && it.Outcome.Asks {
			pages = pages[1:]
		}
		for _, page := range pages {
			assert.Len(r.t, page.Below(it.question), len(page), "a slide of %s lacks the question", it.ID)
		}
	}
}

func (r *room) rightAnswer(it *item) string {
	o := outcome{seen: *it.recorded, Result: it.known}
	if it.demo != nil {
		require.NoError(r.t, o.judge(r.t.Context(), it))
	}
	return it.question.Spell(o.Result.Answer)
}

func (r *room) checkItem(it *item) {
	if it.isQuestion() {
		assert.LessOrEqual(r.t, len(slide.Question(it.question)), slide.Rows, "%s does not fit on one slide", it.ID)
	}
	if it.fixes != nil && it.Exercise != nil {
		assert.NotEmpty(r.t, it.idea, "the solution of %s needs the key about", it.ID)
	}
	if it.declared.Fixes != "" {
		assert.NotEmpty(r.t, it.declared.Problem, "the fix %s needs the key problem", it.ID)
	}
	if it.isQuestion() && it.question.Options == nil {
		checkRightRange(r.t, it)
	}
	if it.isQuestion() && it.question.Options == nil && it.isAnswered() {
		checkMistakes(r.t, it.lab.Slug, it.Outcome.Result)
	}
	if asked := cmp.Or(it.fixes, it); asked.declared.NeedsTerminal {
		assert.NotEqual(r.t, resolved, it.Phase, "%s needs a terminal", it.ID)
	} else if it.fixes != nil || (it.isQuestion() && it.question.Options == nil) {
		assert.True(r.t, it.Outcome.Card.HasBars(), "%s has ended without a card", it.ID)
	}
	if it.demo != nil && it.Phase != resolved {
		o := outcome{seen: *it.recorded}
		assert.NoError(r.t, o.judge(r.t.Context(), it), "the recording must also have %s", it.ID)
	}
}
