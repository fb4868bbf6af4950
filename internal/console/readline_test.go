package console

import (
	"context"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAnAbandonedPromptLeavesItsLineToTheNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in, keyboard := io.Pipe()
		c := New(io.MultiReader(in, strings.NewReader("second\n")), io.Discard, io.Discard)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := c.ReadLine(ctx)
		require.Error(t, err)

		_, err = io.WriteString(keyboard, "first\n")
		require.NoError(t, err)
		require.NoError(t, keyboard.Close())
		synctest.Wait()
		for _, want := range []string{"first\n", "second\n"} {
			line, err := c.ReadLine(t.Context())
			require.NoError(t, err)
			require.Equal(t, want, line)
		}
	})
}
