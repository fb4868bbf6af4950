package server

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestEachKindOfWorkHasItsCommandAndTrustOnlyIfItNeedsIt(t *testing.T) {
	offers := []class.Offer{
		{Lab: "quiz"}, {Lab: "guide", OwnCommands: true}, {Lab: "mounts", Unconfined: true}, {Lab: "incident-response"},
	}
	for assigned, want := range map[string]string{
		"sharded-redis/which-shard":     "learn sharded-redis",
		"quiz":                          "learn quiz",
		"guide":                         "learn guide --trust",
		"mounts":                        "learn mounts --trust",
		"design-shop/load":              "design shop",
		"implement-etcd-locks":          "implement etcd-locks",
		"incident-sharded-redis/case-2": "incident sharded-redis --seed 2",
		"incident-guide":                "incident guide",
		"incident-mounts":               "incident mounts --trust",
		"incident-response":             "learn incident-response",
	} {
		lab := FirstLab([]class.Assignment{{Name: "one", Exercises: []string{assigned}}}, offers, time.Now())
		require.Equal(t, StartingLab{"one", "ddsctl " + want, strings.HasSuffix(want, "--trust")}, lab)
	}
}

func TestTheFirstLabIsTheOneThatIsDueNext(t *testing.T) {
	now := time.Now()
	all := []class.Assignment{
		{Name: "overdue", Due: now.Add(-time.Hour), Exercises: []string{"topz"}},
		{Name: "any-time", Exercises: []string{"topz"}},
		{Name: "later", Due: now.Add(2 * time.Hour), Exercises: []string{"topz"}},
		{Name: "next", Due: now.Add(time.Hour), Exercises: []string{"topz"}},
	}
	for i, a := range all {
		require.Equal(t, a.Name, FirstLab(all[:i+1], nil, now).Assignment)
	}
	require.Equal(t, StartingLab{Command: "ddsctl learn"}, FirstLab(nil, nil, now))
}

func TestTheSystemIsGuessedUntilTheStudentChoosesOne(t *testing.T) {
	const mac = "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)"
	require.Equal(t, "darwin-arm64", ChooseSystem("", mac).ID())
	require.Equal(t, "darwin-amd64", ChooseSystem("darwin-amd64", mac).ID())
	require.Equal(t, "windows-amd64", ChooseSystem("", "Mozilla/5.0 (Windows NT 10.0; Win64; x64)").ID())
	require.Equal(t, "linux-arm64", ChooseSystem("", "Mozilla/5.0 (X11; Linux aarch64)").ID())
	require.Equal(t, "linux-amd64", ChooseSystem("'; nonsense", "").ID())
}
