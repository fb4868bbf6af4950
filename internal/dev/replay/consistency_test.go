package replay

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// shownFigure is a number that a card of a lesson gives for a design.
type shownFigure struct {
	step         string
	design, name string
	row          string // the design's label in a table, or ""
	unit         string
	value, noise float64
}

// isNamedLike reports whether a reader takes two figures for the same one. Rows with different labels are not.
func (f shownFigure) isNamedLike(other shownFigure) bool {
	isOtherRow := f.row != "" && other.row != "" && f.row != other.row
	return !isOtherRow && f.design == other.design && f.name == other.name && f.unit == other.unit
}

// figuresOn returns the measured numbers of a step's card. A design is known by its variant, or by the label of a bar.
func figuresOn(s moment.Played) (all []shownFigure) {
	if s.Card == nil {
		return nil
	}
	for _, bar := range s.Card.Bars {
		f := shownFigure{step: s.Name, design: bar.Label, name: s.Card.Title, unit: s.Card.Unit, value: bar.Value}
		if bar.Kind == card.Measured {
			f.design = "variant " + s.Variant
		}
		all = append(all, f)
	}
	if len(s.Card.Table) == 0 {
		return all
	}

	table := s.Comparison.Recorded
	for i, row := range table.Rows() {
		design := experiment.Designs(table.Experiment)[i]
		all = append(all, figuresOfResult(s.Name, design, table.Experiment, row.Trial.Result)...)
		if price := row.Trial.Price; price != nil {
			all = append(all, figuresOfResult(s.Name, design, experiment.PriceOf(table.Experiment), *price)...)
		}
	}
	return all
}

// figuresOfResult returns a cell of a table in the units that another card may use for it.
func figuresOfResult(step string, d experiment.Design, e format.Experiment, r experiment.Result) []shownFigure {
	in := func(unit string, scale float64) shownFigure {
		return shownFigure{step, "variant " + d.Variant, e.Figure, d.Label, unit, r.Value * scale, r.Noise * scale}
	}

	switch one := experiment.Text(e, 1); {
	case strings.HasSuffix(one, "%"):
		return []shownFigure{in("%", 100)}
	case one == numfmt.WithUnit(1, "s"):
		return []shownFigure{in("s", 1), in("ms", 1000)}
	case strings.HasPrefix(e.Value, "failed") && r.Requests > 0:
		return []shownFigure{in("%", 100/float64(r.Requests))}
	}
	return []shownFigure{in("in "+experiment.Window(e).String(), 1)}
}

// contradictions describes the pairs of cards that give one design clearly different figures under one name. It also
// returns how many pairs it could compare.
func contradictions(steps []moment.Played) (found []string, compared int) {
	var earlier []shownFigure
	for _, step := range steps {
		figures := figuresOn(step)
		for _, b := range figures {
			for _, a := range earlier {
				if !a.isNamedLike(b) {
					continue
				}

				compared++
				if tolerance := max(max(a.value, b.value)/3, a.noise+b.noise); math.Abs(a.value-b.value) > tolerance {
					found = append(found, fmt.Sprintf("%s (%s) is %.3g %s in %q, but %.3g in %q",
						a.name, a.design, a.value, a.unit, a.step, b.value, b.step))
				}
			}
		}
		earlier = append(earlier, figures...)
	}
	return found, compared
}

func TestNoTwoCardsOfTheShortPathContradictEachOther(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	pairs := 0
	for _, entry := range catalogue {
		if entry.ShortPath {
			found, compared := contradictions(lessonOf(t, entry.Slug).steps)
			assert.Empty(t, found, entry.Slug)
			t.Logf("%s: %d pairs", entry.Slug, compared)
			pairs += compared
		}
	}
	assert.Positive(t, pairs)
}

func TestAFixThatKillsAnotherShardThanItsQuestionIsAContradiction(t *testing.T) {
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	at := slices.IndexFunc(lab.Format.Lesson, func(s format.LessonStep) bool { return s.Exercise == "eject" })
	lab.Format.Lesson[at].Experiment = "dead-shard"

	found, _ := contradictions(lessonOf(t, lab.Slug).Played(builtin.StepsOf(t.Context(), lab)))
	require.Len(t, found, 1)
	assert.Regexp(t, `failed requests .* is 4\d\S* % in "failing-requests", but 2\d\S* in "eject"`, found[0])
}
