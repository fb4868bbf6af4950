package labs_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// meshOf returns a Compose file whose services all name each other, if linked is set.
func meshOf(services, replicas int, linked bool) string {
	var addresses, text strings.Builder
	for i := range services {
		if linked {
			fmt.Fprintf(&addresses, "s%d:80 ", i)
		}
		fmt.Fprintf(&text, "  s%d: {image: a, scale: %d, environment: *peers}\n", i, replicas)
	}
	return fmt.Sprintf("x-peers: &peers {PEERS: '%s'}\nservices:\n%s", &addresses, &text)
}

func TestTheSizeOfAProjectIsLimited(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{meshOf(100, 3, true), ""},
		{meshOf(5, 1000, false), ""},
		{meshOf(1, 1001, false), "service s0, with a scale of 1001, has more than 1000 replicas"},
		{meshOf(6, 1000, false), "has more than 5000 nodes"},
		{meshOf(1001, 1, false), "has more than 1000 services"},
		{meshOf(2, 300, true), "has more than 100000 links between its nodes"},
		{meshOf(320, 1, true), "has more than 100000 links between its nodes"},
	} {
		dir := fixture.Write(t, filepath.Join(t.TempDir(), "shop"), map[string]string{"compose.yaml": c.text})
		_, err := labs.Open(t.Context(), dir, labs.Options{})
		if c.want == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, c.want)
		}
	}
}

func TestALabRefusesMoreReplicasThanItSupports(t *testing.T) {
	type counts = map[string]int
	lab, err := labs.Open(t.Context(), "replicated-service", labs.Options{})
	require.NoError(t, err)

	require.NoError(t, lab.CheckScale(nil, counts{"dictionary": 6}))
	require.NoError(t, lab.CheckScale(counts{"dictionary": 9}, counts{"dictionary": 8}), "it may always shrink")

	err = lab.CheckScale(nil, counts{"dictionary": 7})
	require.EqualError(t, err, "replicated-service supports at most 6 replicas of dictionary, not 7")
	require.Contains(t, hint.Of(err), "ddsctl lab init replicated-service")
	require.ErrorContains(t, lab.CheckScale(nil, counts{"balancer": 1_000_000_000}), "has more than 1000 replicas")
}

func TestScalingAMemberOfEtcdIsRefusedAndLeadsToTheClusterOfFour(t *testing.T) {
	lab, err := labs.Open(t.Context(), "etcd-cluster", labs.Options{})
	require.NoError(t, err)

	err = lab.CheckScale(lab.Replicas(), map[string]int{"etcd-3": 2})
	require.EqualError(t, err, "etcd-cluster supports at most 1 replica of etcd-3, not 2")
	require.Regexp(t, `ddsctl lab up etcd-cluster --variant four.*"A fourth member"`, hint.Of(err))
	require.Contains(t, lab.Guide(), "\n### A fourth member\n")
	require.NoError(t, lab.CheckScale(map[string]int{"etcd-3": 0}, map[string]int{"etcd-3": 1}))

	four, err := labs.Open(t.Context(), "etcd-cluster", labs.Options{Variant: "four"})
	require.NoError(t, err)
	require.Error(t, four.CheckScale(four.Replicas(), map[string]int{"etcd-4": 2}))
}

func TestAComposeFileBeyondTheSupportedReplicasGetsANote(t *testing.T) {
	for replicas, notes := range map[int]int{2: 0, 3: 1} {
		dir := fixture.Write(t, filepath.Join(t.TempDir(), "shop"), map[string]string{
			"compose.yaml": meshOf(1, replicas, false),
			"lab.yaml":     "version: 1\ntitle: Shop\nservices: {s0: {max_replicas: 2}}\n",
		})
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		require.Equal(t, notes, strings.Count(strings.Join(lab.Notes, "\n"), "supports at most 2 replicas of s0"))
	}
}

func TestEachLabDeclaresTheSlotsOfItsBalancer(t *testing.T) {
	backend := regexp.MustCompile(`(?m)^\s*server(?:-template \S+ (?:1-)?(\d+)| \S+) "?([a-z0-9-]+)`)
	files, err := filepath.Glob("../../ch*/*/haproxy.cfg")
	require.NoError(t, err)
	require.NotEmpty(t, files)

	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		lab, err := labs.Open(t.Context(), filepath.Base(filepath.Dir(file)), labs.Options{})
		require.NoError(t, err)

		for _, found := range backend.FindAllStringSubmatch(string(text), -1) {
			slots, _ := strconv.Atoi(found[1]) // a plain server has one
			if _, isService := lab.Project.Services[found[2]]; isService {
				require.Equal(t, max(1, slots), lab.Service(found[2]).MaxReplicas, "%s: %s", file, found[2])
			}
		}
	}
}
