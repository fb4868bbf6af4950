package store

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

func embedded(t *testing.T) *Store {
	t.Helper()
	s, err := Embedded(t.Context(), t.TempDir())
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s
}

// add returns a change that adds students.
func add(list ...class.Student) func([]class.Student) ([]class.Student, error) {
	return func([]class.Student) ([]class.Student, error) { return list, nil }
}

func TestARosterMayHaveTwoStudentsOfOneNameAndTheOpenLinkMayNot(t *testing.T) {
	s := embedded(t)
	a, b := class.Student{ID: secret.ID(), Name: "Hannah Müller", Number: "1"}, class.Student{ID: secret.ID(), Name: "hannah müller", Number: "2"}
	require.NoError(t, s.Edit(t.Context(), add(a, b)))
	third := class.Student{ID: secret.ID(), Name: "HANNAH MÜLLER", Joined: time.Now()}
	require.ErrorIs(t, s.Join(t.Context(), third), ErrNameTaken)
	require.NoError(t, s.Remove(t.Context(), a.ID))
	require.ErrorIs(t, s.Join(t.Context(), third), ErrNameTaken, "the other one is still there")
	b.Name = "Hannah Weiß"
	require.NoError(t, s.Edit(t.Context(), add(b)))
	require.NoError(t, s.Join(t.Context(), third), "nobody has the name any more")
	require.ErrorIs(t, s.Join(t.Context(), class.Student{ID: secret.ID(), Name: "Hannah Weiss"}), ErrNameTaken)
}

func TestALargeRosterIsAddedWholeOrNotAtAll(t *testing.T) {
	s := embedded(t)
	list := make([]class.Student, class.MaxListed)
	for i := range list {
		list[i] = class.Student{ID: secret.ID(), Name: fmt.Sprintf("Student %d", i), Number: fmt.Sprint(i), Email: fmt.Sprintf("student.%d@university.example.org", i)}
	}
	refused := errors.New("refused")
	require.ErrorIs(t, s.Edit(t.Context(), func([]class.Student) ([]class.Student, error) { return list, refused }), refused)
	before, err := s.client.Get(t.Context(), s.prefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
	require.NoError(t, err)
	require.EqualValues(t, 1, before.Count, "only the schema")
	require.NoError(t, s.Edit(t.Context(), add(list...)))
	after, err := s.client.Get(t.Context(), s.key("student"), clientv3.WithPrefix())
	require.NoError(t, err)
	require.Len(t, after.Kvs, len(list))
	for _, kv := range after.Kvs {
		require.Equal(t, after.Kvs[0].ModRevision, kv.ModRevision, "one transaction")
	}
}

func TestChangesAtTheSameTimeLoseNothing(t *testing.T) {
	s := embedded(t)
	s.together = 2 // as in an external cluster
	who := class.Student{ID: secret.ID(), Name: "Ada"}
	require.NoError(t, s.Edit(t.Context(), add(who)))
	var all sync.WaitGroup
	for i := range 5 {
		all.Go(func() {
			_, err := s.Change(t.Context(), who.ID, func(w *class.Student) error { w.Group += "x"; return nil })
			require.NoError(t, err)
		})
		all.Go(func() {
			require.NoError(t, s.Edit(t.Context(), func(known []class.Student) ([]class.Student, error) {
				for _, k := range known {
					if k.ID == who.ID {
						k.Number += "y"
						return []class.Student{k, {ID: fmt.Sprintf("a%d", i), Name: "New"}, {ID: fmt.Sprintf("b%d", i), Name: "Newer"}}, nil
					}
				}
				return nil, ErrNoStudent
			}))
		})
	}
	all.Wait()
	got, err := s.Student(t.Context(), who.ID)
	require.NoError(t, err)
	require.Equal(t, "xxxxx", got.Group)
	require.GreaterOrEqual(t, len(got.Number), 5)
}

func TestNamesOfOlderVersionsAreIndexedAgain(t *testing.T) {
	s := embedded(t)
	who := class.Student{ID: secret.ID(), Name: "Charlotte Weiß"}
	require.NoError(t, s.Edit(t.Context(), add(who)))
	_, err := s.client.Delete(t.Context(), s.key("name"), clientv3.WithPrefix())
	require.NoError(t, err)
	_, err = s.client.Put(t.Context(), s.key("name", "charlotte weiß"), who.ID) // as in the first release
	require.NoError(t, err)
	migrateAgain(t, s)
	require.ErrorIs(t, s.Join(t.Context(), class.Student{ID: secret.ID(), Name: "CHARLOTTE WEISS"}), ErrNameTaken)
	require.NoError(t, s.Remove(t.Context(), who.ID))
	left, err := s.client.Get(t.Context(), s.prefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
	require.NoError(t, err)
	require.EqualValues(t, 1, left.Count, "only the schema is left, and not the old name")
}
