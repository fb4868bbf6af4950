package model_test

import (
	"bytes"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// saved returns a model as it is read from the file that it was printed to.
func saved(t *testing.T, m *model.Model) *model.Model {
	t.Helper()
	var text bytes.Buffer
	require.NoError(t, m.Encode(&text))
	again, err := model.Decode("m.yaml", text.Bytes())
	require.NoError(t, err)
	return again
}

// A simulation depends only on its lab, its model and its seed, so the same model gives the same verdicts.
func TestEachDesignOfEachLabGetsTheChangesOfAModelAndNothingElse(t *testing.T) {
	const workers, timeout = 77, workload.Duration(77 * time.Second)
	all, err := labs.Catalogue()
	require.NoError(t, err)
	require.NotEmpty(t, all)

	for _, entry := range all {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		designs := []*model.Model{model.Of(lab)}
		for _, variant := range slices.Sorted(maps.Keys(lab.Format.Variants)) {
			other, err := labs.Open(t.Context(), entry.Slug, labs.Options{Variant: variant})
			require.NoError(t, err)
			designs = append(designs, model.Of(other))
		}

		for _, base := range designs {
			unchanged, edited := saved(t, base), saved(t, base)
			for name, s := range edited.Services {
				s.Workers = workers
				for i := range s.Calls {
					s.Calls[i].Timeout = timeout
				}
				edited.Services[name] = s
			}

			for _, design := range designs {
				at := entry.Slug + ": " + *base.Variant + " to " + *design.Variant
				same, notes := unchanged.ApplyTo(design, base)
				require.Equal(t, design, same, at)
				require.Empty(t, notes, at)

				want := saved(t, design)
				for name, s := range want.Services {
					if was, isShared := base.Services[name]; isShared {
						s.Workers = workers
						for i, c := range s.Calls {
							if slices.ContainsFunc(was.Calls, func(b model.Call) bool { return overlap(b, c) }) {
								s.Calls[i].Timeout = timeout
							}
						}
						want.Services[name] = s
					}
				}
				changed, _ := edited.ApplyTo(design, base)
				require.Len(t, changed.Services, len(want.Services), at)
				for name, s := range changed.Services {
					assert.Equal(t, want.Services[name].Workers, s.Workers, at)
					assert.ElementsMatch(t, want.Services[name].Calls, s.Calls, at)
				}
			}
		}
	}
}

func overlap(a, b model.Call) bool {
	return a.Path == b.Path && slices.ContainsFunc(a.To, func(to string) bool { return slices.Contains(b.To, to) })
}

func TestAChangeThatConflictsWithADesignIsNamed(t *testing.T) {
	const work = "work: {source: assumed}"
	decode := func(web string, others ...string) *model.Model {
		text := "version: 1\nlab: shop\nservices:\n  web: {" + work + ", " + web + "}\n"
		for _, name := range others {
			text += "  " + name + ": {" + work + "}\n"
		}
		m, err := model.Decode("m.yaml", []byte(text))
		require.NoError(t, err)
		return m
	}
	base := decode("calls: [{to: [db]}, {to: [ads]}]", "db", "ads")
	design := decode("queue: 5, calls: [{to: [cache]}, {to: [db, db2], budget: 0.1}]", "cache", "db", "db2", "ads")

	for edit, c := range map[string]struct {
		want  string
		notes []string
	}{
		"queue: 9, calls: [{to: [db]}, {to: [ads]}]": {
			"queue: 9, calls: [{to: [cache]}, {to: [db, db2], budget: 0.1}]",
			[]string{"loses its own services.web.queue"}},
		"calls: [{to: [db], attempts: 2}, {to: [ads], optional: true}]": {
			"queue: 5, calls: [{to: [cache]}, {to: [db, db2], budget: 0.1, attempts: 2}]",
			[]string{"has no services.web.calls[to ads], so the changes to that do not apply"}},
		"calls: [{to: [ads]}]": {
			"queue: 5, calls: [{to: [cache]}]", []string{"loses its own services.web.calls[to db]"}},
		"calls: [{to: [db]}, {to: [ads]}, {to: [ads], path: /new}]": {
			"queue: 5, calls: [{to: [cache]}, {to: [db, db2], budget: 0.1}, {to: [ads], path: /new}]", nil},
	} {
		changed, notes := decode(edit, "db", "ads").ApplyTo(design, base)
		assert.Equal(t, decode(c.want, "cache", "db", "db2", "ads"), changed, edit)
		assert.Equal(t, c.notes, notes, edit)
	}
}
