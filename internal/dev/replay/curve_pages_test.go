package replay

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/lib/draw/chart"
)

// The tests of the lessons and of the lecture check that they show this card.
func TestTheGuideAndThePatternsPageHaveTheNumbersOfACurvesCard(t *testing.T) {
	require.NotEmpty(t, curves(t))
	for _, s := range subjects(t) {
		shown, err := builtin.Curves(opened(t, s).Opened.Format)
		require.NoError(t, err)

		for _, file := range []string{filepath.Join(s.Dir, "guide.md"), "docs/patterns.md"} {
			page, err := os.ReadFile(file)
			require.NoError(t, err)
			for _, r := range shown {
				for _, drawn := range r.Card().Charts {
					describesChart(t, file, string(page), drawn)
				}
			}
		}
	}
}

// describedPoint matches a value with its unit, and its parameter.
var describedPoint = regexp.MustCompile(`([\d.]+)[^\d,]* at (\d+(?:\.\d+)?)`)

// describesChart checks that a page has a picture whose description lists each measured point of a chart.
func describesChart(t *testing.T, file, page string, drawn chart.Chart) {
	description := regexp.MustCompile(`!\[` + regexp.QuoteMeta(drawn.Title) + `\. [^\]]+`).FindString(page)
	require.NotEmpty(t, description, "%s has no picture of %q", file, drawn.Title)

	for _, l := range drawn.Lines {
		if l.Formula {
			continue
		}

		sentence := regexp.MustCompile(`'` + regexp.QuoteMeta(l.Name) + `' has ([^']+)`).FindStringSubmatch(description)
		require.NotNil(t, sentence, "%s lacks the line %q", file, l.Name)
		points, listed := slices.Concat(l.Segments...), describedPoint.FindAllStringSubmatch(sentence[1], -1)
		require.Len(t, listed, len(points), "%s: %s", file, l.Name)

		for i, p := range points {
			y, err := strconv.ParseFloat(listed[i][1], 64)
			require.NoError(t, err)
			assert.InDelta(t, p.Y, y, 0.5, "%s: %s", file, l.Name)
			assert.Equal(t, chart.Number(p.X), listed[i][2], "%s: %s", file, l.Name)
		}
	}
}
