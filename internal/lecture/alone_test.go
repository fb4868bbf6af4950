package lecture

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/course"
)

// read works through a recorded lesson with Enter, and returns its slides.
func (r *room) read() (slides []string) {
	for r.cover == uncovered {
		require.Less(r.t, len(slides), 100, "the lesson does not end")
		slides = append(slides, r.screen())
		if r.isTyping() {
			r.keys(strings.Split(r.rightAnswer(r.item()), "")...)
		}
		r.keys(enter)
		r.wait(longestReplay)
	}
	return slides
}

func TestARecordedLessonTeachesThePatternAndLeadsToTheNextLab(t *testing.T) {
	useTemporaryState(t)
	r := aloneIn(t, "https-sidecar")
	slides := r.read()

	assert.Regexp(t, `a helper\s+container\s+that\s+shares`, slides[0])
	assert.Regexp(t, `(?s)at rest.*The change: A new certificate.*RECORDING  Why.*The code: TLS .*proxy_pass`,
		strings.Join(slides, "\n"))

	next := r.nextLab
	r.shows("You have watched this lab", "Enter watch "+next)
	r.keys(enter)
	assert.True(t, r.finished && r.movesOn && r.ended)

	require.NoError(t, course.MarkWatched(next))
	assert.NotContains(t, []string{"", next, "https-sidecar"}, aloneIn(t, "https-sidecar").nextLab)
}

func TestARecordedLessonThatIsLeftEarlyIsNotWatched(t *testing.T) {
	r := aloneIn(t, "https-sidecar")
	r.keys(enter, "q")
	assert.True(t, r.ended)
	assert.False(t, r.finished)
}

func TestEnterIsNeverOfferedAsUndo(t *testing.T) {
	useTemporaryState(t)
	slides := strings.Join(aloneIn(t, "sharding-proxy").read(), "\n")
	assert.Regexp(t, `Your prediction: _\s*Enter give the answer`, slides)
	assert.NotContains(t, slides, "Enter undo")
}
