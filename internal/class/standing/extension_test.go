package standing

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestADayEndsAtTheSameTimeWhenTheClocksChange(t *testing.T) {
	a := class.Assignment{Due: time.Date(2027, 10, 29, 16, 0, 0, 0, time.UTC), Zone: "Europe/Berlin"}
	require.Equal(t, "2027-11-01T18:00:00+01:00", Extension{Duration: "3d"}.Until(a).Format(time.RFC3339))
}
