package lesson

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// lockStore is a theatre in which Alice has the lock, and the learner can type commands.
type lockStore struct {
	theatre
	confirmed string
}

func (l *lockStore) RunLines(_ context.Context, lines []string) (string, error) {
	return "(guide)", l.do("guide " + strings.Join(lines, "; "))
}

func (l *lockStore) RunTyped(_ context.Context, line string) (string, error) {
	if strings.HasSuffix(line, "txn") {
		return "FAILURE\n\njob/lock\nalice\n", l.do("typed " + line)
	}
	return "OK\n", l.do("typed " + line)
}

func (l *lockStore) Confirm(_ context.Context, _ Step, printed string) error {
	l.confirmed = printed
	return nil
}

func (*lockStore) Remember([]string) bool   { return true }
func (*lockStore) HasTool(name string) bool { return name == "etcdctl" }

func stepOf(t *testing.T, slug, title string) Step {
	lab := sharedLab(t, slug)
	steps := Of(lab.Guide(), lab.Format)
	return steps[slices.IndexFunc(steps, func(s Step) bool { return s.Title == title })]
}

// playWith plays a step until the input ends.
func playWith(t *testing.T, s Step, input ...string) *lockStore {
	l := &lockStore{}
	l.finished, l.input = map[string]bool{}, input
	err := Player{Screen: l, Lab: l, Tasks: l, Bookmark: l, Stage: l}.Play(t.Context(), []Step{s})
	require.ErrorIs(t, err, io.EOF)
	return l
}

func TestTheLearnerTypesBobsAttempt(t *testing.T) {
	s := stepOf(t, "etcd-locks", "Take a lock yourself")
	l := playWith(t, s, "", "etcdctl put job/lock bob", "r", "$ mine | etcdctl txn")

	alice := []string{"establish ", "guide " + s.Commands[0]}
	require.Equal(t, slices.Concat(alice, []string{"typed etcdctl put job/lock bob"},
		alice, []string{"typed mine | etcdctl txn", "guide " + s.Commands[2]}), l.did)
	require.Equal(t, "(guide)FAILURE\n\njob/lock\nalice\n(guide)", l.confirmed)
	require.Regexp(t, `(?s)Your turn.*be Bob.*Still to show: \*Bob is rejected.*Bob loses the race.*Enter: continue`,
		l.shown.String())
	require.NotContains(t, l.shown.String(), "put job/lock bob")
}

func TestEnterShowsTheCommandAndThenRunsIt(t *testing.T) {
	s := stepOf(t, "etcd-locks", "Reject a stale write")
	const stale = "put job/result stale"
	require.NotContains(t, playWith(t, s, "").shown.String(), stale)
	require.Contains(t, playWith(t, s, "", "").shown.String(), stale)

	for _, input := range [][]string{{"", "", ""}, {"", "s"}} {
		l := playWith(t, s, input...)
		require.Equal(t, []string{"establish ", "run " + strings.Join(s.Commands, "; ")}, l.did[2:])
		require.Regexp(t, `(?s)etcd rejects the second write.*Enter: continue`, l.shown.String())
	}
}

func TestALabsToolIsACommandAtAQuestion(t *testing.T) {
	l := playWith(t, stepOf(t, "etcd-locks", "The owner dies"), "etcdctl get locks/vault/owner")
	require.Equal(t, []string{"run etcdctl get locks/vault/owner"}, l.did)
}

func TestATextBetweenCommandsIsReadBeforeTheyRun(t *testing.T) {
	s := stepOf(t, "service-broker", "A replica that is behind")
	const order = `(?s)kill mysql-1.*Bring .mysql-1. back.*fault heal --all`
	require.Regexp(t, order, Outline([]Step{s}))

	shown := playWith(t, s, "").shown.String()
	require.Regexp(t, order+`.*Enter: run it.*The view shows`, shown)
	require.Equal(t, 1, strings.Count(shown, "Then look again"))
}
