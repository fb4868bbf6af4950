package itemlog

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnEntryIsOneLineThatReadsBack(t *testing.T) {
	var out strings.Builder
	New(&out).Note("my film", "failed", "ffmpeg: no such file\nitem other: finished")
	assert.Equal(t, "item my_film: failed: ffmpeg: no such file item other: finished\n", out.String())

	e, ok := Parse(out.String())
	assert.True(t, ok)
	assert.Equal(t, Entry{"my_film", "failed", "ffmpeg: no such file item other: finished"}, e)
}

func TestOtherLinesAreNoEntries(t *testing.T) {
	for _, line := range []string{"", "item", "item film-3", "item : done", "item count is: 3", "an item x: done"} {
		_, ok := Parse(line)
		assert.False(t, ok, line)
	}
}
