package model_test

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/strict/schematest"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// TestEveryLabHasAModel writes the model of every lab, reads it again, and expects the same model.
func TestEveryLabHasAModel(t *testing.T) {
	all, err := labs.Catalogue()
	require.NoError(t, err)
	require.NotEmpty(t, all)
	for _, entry := range all {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		m := model.Of(lab)
		require.NoError(t, m.Validate(), entry.Slug)
		var text bytes.Buffer
		require.NoError(t, m.Encode(&text))
		again, err := model.Decode("m.yaml", text.Bytes())
		require.NoError(t, err, "%s\n%s", entry.Slug, &text)
		require.Equal(t, m, again, entry.Slug)
	}
}

func TestAProxyIsReadFromItsConfiguration(t *testing.T) {
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	m := model.Of(lab)
	call := m.Services["twemproxy"].Calls[0]
	require.Equal(t, []string{"redis-1", "redis-2", "redis-3"}, call.To)
	require.Equal(t, "key murmur 100ms", strings.Join([]string{call.Choose, call.Hash, call.Timeout.String()}, " "))
	require.True(t, call.Shared)
	require.Zero(t, call.Eject)
	ejecting, err := labs.Open(t.Context(), "sharded-redis", labs.Options{Variant: "eject"})
	require.NoError(t, err)
	call = model.Of(ejecting).Services["twemproxy"].Calls[0]
	require.Equal(t, "2 5s", fmt.Sprint(call.Eject, call.Ejected))
	require.Equal(t, []string{"redis-1", "redis-2", "redis-3", "twemproxy"}, m.Assumptions())
}

func TestThePatternOfAProgramIsReadFromItsConstants(t *testing.T) {
	service := func(slug, variant, name string) model.Service {
		lab, err := labs.Open(t.Context(), slug, labs.Options{Variant: variant})
		require.NoError(t, err)
		return model.Of(lab).Services[name]
	}

	plain := service("retry-storm", "", "stock").Calls[0]
	require.Equal(t, "3 220ms 0", fmt.Sprint(plain.Attempts, plain.Timeout, plain.Budget))
	require.InDelta(t, 0.1, service("retry-storm", "budget", "stock").Calls[0].Budget, 1e-9)
	require.Equal(t, "10s", service("thundering-herd", "gentle", "browsers").Calls[0].Backoff.String())

	shop := service("optional-dependency", "bulkhead", "shop")
	require.Equal(t, []int{0, 4}, []int{shop.Calls[0].Connections, shop.Calls[1].Connections})

	require.False(t, service("deadlines", "", "orders").Calls[0].Deadline)
	require.True(t, service("deadlines", "deadline", "orders").Calls[0].Deadline)
	require.Equal(t, "200ms", service("deadlines", "deadline", "database").MinRemaining.String())
}

const good = `version: 1
lab: l
services:
  a:
    work: {source: assumed, mean: 1ms}
    calls: [{to: [b], hash: murmur}]
  b:
    work: {source: measured, distribution: quantiles, quantiles: [{share: 0, time: 1ms}, {share: 1, time: 2ms}]}
`

func TestMistakesAreNamedWithTheirPlace(t *testing.T) {
	_, err := model.Decode("m.yaml", []byte(good))
	require.NoError(t, err)
	for _, test := range []struct{ old, new, want string }{
		{"to: [b]", "to: [c]", `there is no service "c"`},
		{"to: [b]", "to: [a]", "no request would ever end"},
		{"hash: murmur", "hash: sha1", `unknown hash "sha1"`},
		{"time: 2ms", "time: 1us", "increase from one quantile to the next"},
		{"calls:", "cals:", `did you mean "calls"?`},
	} {
		_, err := model.Decode("m.yaml", []byte(strings.Replace(good, test.old, test.new, 1)))
		require.ErrorContains(t, err, test.want)
		require.ErrorContains(t, err, "m.yaml:")
	}
}

const document = "../../../docs/simulation.md"

// TestTheDocumentExplainsEveryKey fails if a key is not documented.
func TestTheDocumentExplainsEveryKey(t *testing.T) {
	raw, err := os.ReadFile(document)
	require.NoError(t, err)
	schematest.Walk(reflect.TypeFor[model.Model](), func(typ reflect.Type) {
		for field := range typ.Fields() {
			key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
			require.Contains(t, string(raw), "`"+key+"`", "%s.%s", typ.Name(), key)
		}
	})
}
