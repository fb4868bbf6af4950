package replay

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// hasItsSamples compares a guide with the recording of its lesson. A guide need not have samples.
func hasItsSamples(t *testing.T, s Subject, r recording.Recording) {
	if s.Case != 0 {
		return
	}
	if *update {
		require.NoError(t, s.WriteSamples(r))
	}
	text, err := os.ReadFile(s.GuideFile())
	require.NoError(t, err)
	if guide := string(text); guide != guidetext.RemoveSamples(guide) {
		isGenerated(t, s.GuideFile(), guide, withSamples(guide, r.Notes))
	}
}

func ran(step, line, output string) recording.Note {
	return recording.Note{Step: step, Command: &recording.Command{Line: line, Output: output}}
}

func TestASampleShowsWhatItsOwnCommandPrinted(t *testing.T) {
	notes := []recording.Note{
		ran("a-task", "get", "the solution\n"),
		ran("Twice", "get", "MISS\r\n"),
		ran("Twice", "ddsctl fault heal --all", "healed\n"),
		ran("Twice", "sleep 1", "\n"),
		ran("Twice", "get", "HIT\n"),
		ran("Long", "list", "1\n\n$ 3\n```\n"+strings.Repeat("é", 141)+"\n6\n7\n7\n7\n8\n9\n10\n11\n"),
	}
	want := "### Twice\n```sh\n" + guidetext.SampleLegend + `$ up
$ get
#> MISS
$ ddsctl fault heal --all
$ sleep 1
$ get
#> HIT
### Not in the lesson
$ get
### Long
$ list
#> 1
#>
#> $ 3
#> ` + "```\n#> " + strings.Repeat("é", 140) + ` [...]
#> 6
#> [4 more lines]
#> 9
#> 10
#> 11
`
	require.Equal(t, want, withSamples(guidetext.RemoveSamples(want), notes))
	require.Equal(t, want, withSamples(strings.Replace(want, "HIT", "edited", 1), notes))
}

func TestSamplesChangeNeitherTheLessonNorItsRecording(t *testing.T) {
	s := copied(t, "sharded-redis")
	r, err := s.Load(t.Context())
	require.NoError(t, err)
	require.NoError(t, s.WriteSamples(r))
	_, err = s.Load(t.Context())
	require.NoError(t, err)

	lab, err := s.Open(t.Context())
	require.NoError(t, err)
	guide, bare := lab.Guide(), guidetext.RemoveSamples(lab.Guide())
	require.Contains(t, guide, "set user:1 ada\n#> OK\n")
	require.Equal(t, lesson.Of(bare, lab.Format), lesson.Of(guide, lab.Format))
	require.Equal(t, lesson.Of(bare, nil), lesson.Of(guide, nil))
	require.NotContains(t, lesson.WithoutAnswers(guide, ""), guidetext.SampleMarker)
}
