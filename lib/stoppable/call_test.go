package stoppable_test

import (
	"context"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

func TestACallReturnsItsResultOrIsAbandoned(t *testing.T) {
	n, err := stoppable.Call(t.Context(), func() (int, error) { return 3, io.EOF })
	require.Equal(t, 3, n)
	require.ErrorIs(t, err, io.EOF)

	ctx, cancel := context.WithCancel(t.Context())
	_, err = stoppable.Call(ctx, func() (int, error) {
		cancel()
		<-t.Context().Done()
		return 3, nil
	})
	require.ErrorIs(t, err, context.Canceled)
}
