package workspace

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func labOf(name, slug, source string, services ...string) Lab {
	l := Lab{Name: name, Slug: slug, Source: source}
	numbers := map[string]int{}
	for _, s := range services {
		numbers[s]++
		l.State.Containers = append(l.State.Containers, engine.Container{ID: name + s + string(rune('0'+numbers[s])), Name: name + "-" + s, Service: s, Number: numbers[s]})
	}
	return l
}

func TestTheOnlyRunningLabNeedsNoName(t *testing.T) {
	_, err := Pick(nil, "")
	require.ErrorContains(t, err, "no lab is running")
	require.Equal(t, exit.Failed, exit.Code(err))

	l, err := Pick([]Lab{labOf("a", "a", "catalogue")}, "")
	require.NoError(t, err)
	require.Equal(t, "a", l.Name)

	_, err = Pick([]Lab{labOf("a", "a", "catalogue"), labOf("b", "b", "catalogue")}, "")
	require.EqualError(t, err, "several labs are running: a, b")
	require.Equal(t, exit.Usage, exit.Code(err))
}

func TestALabIsFoundByNameSlugAndFolder(t *testing.T) {
	folder, err := filepath.Abs("testdata/mine")
	require.NoError(t, err)
	labs := []Lab{
		labOf("first", "sharded-redis", "catalogue"),
		labOf("mine", "mine", folder),
		labOf("second", "twice", "catalogue"), labOf("third", "twice", "catalogue"), labOf("twice", "other", "catalogue"),
	}
	for word, name := range map[string]string{"first": "first", "sharded-redis": "first", "./testdata/mine": "mine", folder: "mine", "twice": "twice"} {
		l, err := Pick(labs, word)
		require.NoError(t, err, word)
		require.Equal(t, name, l.Name, word)
	}
	_, err = Pick(labs[:4], "twice")
	require.ErrorContains(t, err, "running more than once: second, third")
	_, err = Pick(labs, "frist")
	require.ErrorIs(t, err, engine.ErrNotFound)
	require.Equal(t, "did you mean first?", hint.Of(err))
}

func TestTheLabBeforeANodeMayBeLeftOut(t *testing.T) {
	web := labOf("web", "web", "catalogue", "web", "redis", "redis")
	other := labOf("other", "other", "catalogue", "redis")
	for _, c := range []struct {
		labs []Lab
		args []string
		name string
		rest []string
	}{
		{[]Lab{web}, nil, "web", nil},
		{[]Lab{web}, []string{"redis-1"}, "web", []string{"redis-1"}},
		{[]Lab{web}, []string{"web"}, "web", []string{"web"}}, // a node, because the lab does not have to be named
		{[]Lab{web}, []string{"web", "redis"}, "web", []string{"redis"}},
		{[]Lab{web}, []string{"web", "ls"}, "web", []string{"web", "ls"}},
		{[]Lab{web, other}, []string{"web", "redis-2"}, "web", []string{"redis-2"}},
		{[]Lab{web, other}, []string{"other"}, "other", []string{}},
	} {
		l, rest, err := PickFirst(c.labs, c.args)
		require.NoError(t, err, c.args)
		require.Equal(t, c.name, l.Name, c.args)
		require.Equal(t, c.rest, rest, c.args)
	}
	_, _, err := PickFirst([]Lab{web, other}, []string{"redis"})
	require.ErrorContains(t, err, `lab "redis" is not running`)
	_, _, err = PickFirst([]Lab{web}, []string{"rediss-1"})
	require.ErrorContains(t, err, `"rediss-1" is not a running lab, and not a node of web`)
	require.Equal(t, "did you mean redis-1?", hint.Of(err))
}

func TestAFaultIsHealedByItsIDAlone(t *testing.T) {
	web, other := labOf("web", "web", "catalogue", "web"), labOf("other", "other", "catalogue", "web")
	l, rest, err := PickBefore([]Lab{web}, []string{"kill-1", "loss-2"})
	require.NoError(t, err)
	require.Equal(t, "web", l.Name)
	require.Equal(t, []string{"kill-1", "loss-2"}, rest)
	l, rest, err = PickBefore([]Lab{other, web}, []string{"web", "kill-1"})
	require.NoError(t, err)
	require.Equal(t, "web", l.Name)
	require.Equal(t, []string{"kill-1"}, rest)
	_, _, err = PickBefore([]Lab{other, web}, []string{"kill-1"})
	require.ErrorContains(t, err, "kill-1")
	_, _, err = PickBefore([]Lab{other, web}, nil)
	require.ErrorContains(t, err, "several labs are running")
}

func TestAWordMeansANodeAServiceOrAContainer(t *testing.T) {
	l := labOf("lab", "lab", "catalogue", "web", "redis", "redis")
	for word, n := range map[string]int{"web": 1, "redis-1": 1, "redis": 2, "lab-web": 1} {
		found, err := l.named(word)
		require.NoError(t, err, word)
		require.Len(t, found, n, word)
	}
	_, err := l.Node("redis")
	require.EqualError(t, err, "redis has several nodes: redis-1, redis-2")
	_, err = l.Node("rediz-1")
	require.Equal(t, "did you mean redis-1? Available: redis-1, redis-2, web", hint.Of(err))
}

func TestTheNameOfALabInAClusterIsNoNode(t *testing.T) {
	lab := labOf("sharded-redis", "sharded-redis", "catalogue", "twemproxy", "redis")
	lab.State.Containers[0].ID = "sharded-redis/twemproxy-1/4f2a"
	lab.State.Containers[1].ID = "0123456789abcdef"
	_, rest, err := PickFirst([]Lab{lab}, []string{"sharded-redis", "twemproxy<->redis"})
	require.NoError(t, err)
	require.Equal(t, []string{"twemproxy<->redis"}, rest)
	require.True(t, lab.hasNode("sharded-redis/twemproxy-1/4f2a"))
	require.True(t, lab.hasNode("0123456789ab"))
}
