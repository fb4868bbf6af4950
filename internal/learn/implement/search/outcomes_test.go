package search

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func sweepLock(t *testing.T, lab *fakeLab, seed uint64) (r Result) {
	grant, txn := Call{"a", "etcd", "grant", false}, Call{"a", "etcd", "txn", false}
	lab.calls = func(string) []Call { return []Call{txn} }
	lab.outcomes = map[string][]Call{"a win": {grant, txn, txn}, "a loss": {txn, {"a", "log", "write", false}}}
	spec := format.Sweep{Outcomes: &format.Command{}, Calls: []format.CallFaults{
		{Link: "*->etcd", Kinds: []string{"lose-response"}, Outcomes: []string{"a win", "a loss"}},
		{Link: "*->etcd", Kinds: []string{"error"}}}}
	synctest.Test(t, func(t *testing.T) {
		var err error
		r, err = (&Search{Lab: lab, Seed: seed, Doing: func(string) {}}).Sweep(t.Context(), spec)
		require.NoError(t, err)
	})
	return r
}

func TestEachCallIsBrokenForEachOutcomeBeforeTheUsersAct(t *testing.T) {
	lab := &fakeLab{}
	require.Equal(t, Result{Tried: 5}, sweepLock(t, lab, 1))
	require.Equal(t, []bool{true, false}, lab.solo)
	require.ElementsMatch(t, []string{
		"in a win, the response of a → etcd grant is lost\n",
		"in a win, the response of a → etcd txn is lost\n",
		"in a win, the response of a → etcd txn #2 is lost\n",
		"in a loss, the response of a → etcd txn is lost\n",
	}, slices.Collect(strings.Lines(lab.rounds[0])))
}

func TestABugInOneOutcomeIsFoundWithEverySeed(t *testing.T) {
	const cause = "in a win, the response of a → etcd txn is lost"
	for seed := range uint64(20) {
		r := sweepLock(t, &fakeLab{judge: breaksAfter(1, cause)}, seed)
		require.Equal(t, []string{cause}, Texts(r.Cause))
		require.True(t, r.HeldWithout)
	}
}

func TestNoFaultIsTriedIfASequenceFails(t *testing.T) {
	lab := &fakeLab{sequences: broken{rule: 1}}
	require.Equal(t, Result{Violation: broken{rule: 1}}, sweepLock(t, lab, 1))
	require.Equal(t, []string{""}, lab.rounds)
}
