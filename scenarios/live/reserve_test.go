package live

import (
	"errors"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
)

func TestOneHandleAtATimeMeasuresALab(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		options := Options{LockDir: t.TempDir()}
		open := func(project string) *Lab { return &Lab{Project: project, options: options, end: func() {}} }
		reserve := func(l *Lab) func() {
			release, err := l.Reserve(t.Context())
			require.NoError(t, err)
			return release
		}
		first, second := open("shop"), open("shop")
		outer, nested := reserve(first), reserve(first)
		reserve(open("another"))()

		nested()
		_, err := second.Reserve(t.Context())
		require.ErrorContains(t, err, "another measurement is under way in shop")
		require.NoError(t, RequireNoTrial(t.Context(), "shop", options), "it is this process's own")

		outer()
		reserve(second)
		require.NoError(t, second.Close())
		reserve(first)()
	})
}

func TestALabWithUnreadableFilesIsNotMeasured(t *testing.T) {
	mistake := errors.New("unknown key witin")
	_, err := (&Lab{unreadable: mistake}).Reserve(t.Context())
	require.ErrorIs(t, err, mistake)
}
