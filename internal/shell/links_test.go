package shell

import (
	"context"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
)

func TestALinkCanBeTypedAsTheDashboardShowsIt(t *testing.T) {
	var ran string
	p := Prompt{Console: console.New(nil, io.Discard, io.Discard), Execute: func(_ context.Context, line string) error {
		ran = line
		return nil
	}}
	for typed, want := range map[string]string{
		"ddsctl fault inject cut contender-2<->etcd": "ddsctl fault inject cut 'contender-2<->etcd'",
		"ddsctl fault inject cut a->b-* > out":       "ddsctl fault inject cut 'a->b-*' > out",
		`ddsctl fault inject cut 'a->b' "b<->c"`:     `ddsctl fault inject cut 'a->b' "b<->c"`,
		"echo a->file":                               "echo a->file",
	} {
		require.NoError(t, p.Run(t.Context(), typed))
		require.Equal(t, want, ran)
	}
}
