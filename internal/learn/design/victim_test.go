package design

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAGroupOfNodesFailsTogether(t *testing.T) {
	for folder, want := range map[string][]string{
		"solution/ring": {"isolate front-1 leaf-a leaf-c", "isolate front-2 leaf-b", "isolate leaf-a leaf-c"},
		"solution/replicated-shards": {"isolate front-1 shard-a-1 shard-b-1 shard-c-1",
			"isolate front-2 shard-a-2 shard-b-2 shard-c-2", "isolate shard-a-1 shard-a-2"},
	} {
		on := &fakeSite{}
		run(t, sessionOf(t, on, "search", Example{Folder: folder}), 4)
		require.Equal(t, want, on.faults, folder)
	}
}

func TestTheTesterLearnsWhichRunnerToHoldButNotInTheRunWithoutAFault(t *testing.T) {
	on := &fakeSite{vital: "even", exit: 1}
	run(t, sessionOf(t, on, "job", Example{Folder: "solution/fixed-owners"}), 3)
	first := slices.Index(on.checks, "hold @even")
	require.Equal(t, []string{"outage", "survived", "outage", "survived"}, on.checks[first+1:first+5])
}
