package store

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestAssignmentsAreFollowedAndRestored(t *testing.T) {
	s := open(t, t.TempDir())
	changes := make(chan Change, 10)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		ended <- s.Follow(ctx, func(c Change) {
			if c.Assigned != nil || c.Unassigned != "" {
				changes <- c
			}
		}, func() {})
	}()

	one, err := s.Assign(t.Context(), class.Assignment{Name: "one", Exercises: []string{"cache"}, Due: now, Late: 50})
	require.NoError(t, err)
	require.Equal(t, Change{Assigned: &one}, <-changes)
	_, err = s.Assign(t.Context(), class.Assignment{Name: "one", Exercises: []string{"other"}})
	require.ErrorIs(t, err, ErrAssignmentChanged, "it exists")
	first := one
	one.Late = 0
	one, err = s.Assign(t.Context(), one)
	require.NoError(t, err)
	require.Equal(t, Change{Assigned: &one}, <-changes)
	_, err = s.Assign(t.Context(), first)
	require.ErrorIs(t, err, ErrAssignmentChanged, "another instructor was faster")

	_, err = s.Assign(t.Context(), class.Assignment{Name: "two", Exercises: []string{"ring"}})
	require.NoError(t, err)
	<-changes
	require.NoError(t, s.Unassign(t.Context(), "two"))
	require.Equal(t, Change{Unassigned: "two"}, <-changes)
	require.ErrorIs(t, s.Unassign(t.Context(), "two"), ErrNoAssignment)
	cancel()
	require.ErrorIs(t, <-ended, context.Canceled)

	// A backup contains them, with the revisions that later changes need.
	copied, err := s.Snapshot(t.Context())
	require.NoError(t, err)
	text, err := io.ReadAll(copied)
	require.NoError(t, err)
	require.NoError(t, copied.Close())
	require.NoError(t, s.Close())
	file, dir := filepath.Join(t.TempDir(), "class.db"), t.TempDir()
	require.NoError(t, os.WriteFile(file, text, 0o600))
	require.NoError(t, Restore(dir, file))
	s = open(t, dir)
	defer s.Close()
	list, err := s.Assignments(t.Context())
	require.NoError(t, err)
	require.Equal(t, []class.Assignment{one}, list)
	_, err = s.Assign(t.Context(), one)
	require.NoError(t, err)
}

func TestAnAcceptanceIsRemovedWithItsStudent(t *testing.T) {
	s := open(t, t.TempDir())
	defer s.Close()
	who := joined(t, s, "Ada")
	_, _, err := s.Submit(t.Context(), who.ID, submission("cache"), now)
	require.NoError(t, err)
	accepted := func() (list []class.Acceptance) {
		require.NoError(t, s.Read(t.Context(), func(c Change) {
			if c.Accepted != nil {
				list = append(list, *c.Accepted)
			}
		}))
		return list
	}
	share := class.Acceptance{Student: who.ID, Lab: "cache", Exercise: "share", Time: now.UTC()}
	require.NoError(t, s.Accept(t.Context(), share, now))
	require.Equal(t, []class.Acceptance{share}, accepted())
	require.Len(t, contents(t, s), 1, "it is no submission")
	require.NoError(t, s.Reject(t.Context(), share))
	require.Empty(t, accepted())
	require.NoError(t, s.Accept(t.Context(), share, now))
	require.NoError(t, s.Remove(t.Context(), who.ID))
	require.Empty(t, accepted())
	require.ErrorIs(t, s.Accept(t.Context(), share, now), ErrNoStudent)
}
