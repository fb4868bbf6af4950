package learn

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

func TestALongUnitDoesNotCutOffTheMeasuredNumber(t *testing.T) {
	for unit, want := range map[string]string{
		"%":          "you: 0.4 %  now: 0.416 %",
		"requests/s": "you: 0.4  now: 0.416 requests/s",
	} {
		m := lesson.Measurement{Live: true, Points: []lesson.Point{{Value: 0.416}},
			Prediction: &lessonport.Prediction{Answer: 0.4, Unit: unit}}
		assert.Equal(t, want, summary(&m))
	}
}
