package implement

import (
	"testing"
	"testing/synctest"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
)

func TestARequestGoesToTheProgramOrToANeighbour(t *testing.T) {
	p, err := Open(t.Context(), "etcd-locks")
	require.NoError(t, err)
	for line, want := range map[string][4]string{
		"post /acquire":                         {"POST", "a", "http://a:8080/acquire", ""},
		"GET b/Word?q=A":                        {"GET", "b", "http://b:8080/Word?q=A", ""},
		`POST etcd/v3/kv/range {"key": "YQ=="}`: {"POST", "etcd", "http://etcd:2379/v3/kv/range", `{"key": "YQ=="}`},
		"GET http://etcd:2380/version":          {"GET", "etcd", "http://etcd:2380/version", ""},
	} {
		got, err := p.receivers().Parse(line)
		require.NoError(t, err)
		require.Equal(t, want, [4]string{got.Method, got.Node, got.URL, got.Body})
	}
	_, err = p.receivers().Parse("POST acquire")
	require.ErrorContains(t, err, `the lab has no node "acquire"`)
	require.Regexp(t, "(?s)in `a`: `POST /acquire`.*neighbours are `etcd`.*lab exec implement-etcd-locks client",
		p.requestHelp())

	p, err = Open(t.Context(), "signup-flow")
	require.NoError(t, err)
	_, err = p.receivers().Parse("GET /letters")
	require.ErrorContains(t, err, "your program serves no requests")
	require.Regexp(t, "(?s)neighbours are `mail`.*implement-signup-flow redis redis-cli", p.requestHelp())
}

func TestARequestStartsTheProgramOnlyIfItDoesNotRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		test.pattern.Project = &types.Project{Services: types.Services{"a": {}}}
		s := newSession(t, test)
		for range 2 {
			require.NoError(t, enter(t, s, "GET a/")(t.Context()))
		}
		require.Equal(t, 1, f.starts)
		require.Len(t, f.ran, 2)

		f.crashed = failure("your program has crashed")
		f.broken = f.crashed
		require.ErrorContains(t, enter(t, s, "GET a/")(t.Context()), "not sent: your program has crashed")
	})
}
