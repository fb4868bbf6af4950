package offline

import (
	"io"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// tagger is a store that can only give names.
type tagger struct {
	*fake.Engine
	loader
}

// loader keeps the methods of a store below those of the engine.
type loader struct{ store }

func TestAnImportTakesNamesOnlyFromDdsctlsImages(t *testing.T) {
	e := fake.New(fake.Options{})
	var said strings.Builder
	ws := workspace.New(workspace.Config{}, console.New(nil, io.Discard, &said))
	m := machine{store: tagger{Engine: e}, ws: ws, supply: supply.New(e, supply.Options{})}
	build := func(ref, seal string) (id string) {
		id, err := e.BuildImage(t.Context(), engine.BuildSpec{
			Tag: ref, Seal: seal, Labels: map[string]string{engine.LabelImage: ref, engine.LabelImageHash: seal},
			Context: fstest.MapFS{"Dockerfile": {Data: []byte("FROM scratch\n")}},
		}, nil)
		require.NoError(t, err)
		return id
	}
	theirs := build("theirs:1", "")
	build("ours:1", "old")

	foreign, err := m.foreignImages(t.Context(), []string{"theirs:1", "ours:1", "new:1"})
	require.NoError(t, err)
	build("theirs:1", "imported")
	imported := build("ours:1", "imported")
	require.NoError(t, m.restoreNames(t.Context(), foreign))

	for ref, want := range map[string]string{"theirs:1": theirs, "ours:1": imported} {
		id, err := m.supply.ID(t.Context(), ref)
		require.NoError(t, err)
		require.Equal(t, want, id, ref)
	}
	require.Contains(t, said.String(), "kept your image theirs:1")
}
