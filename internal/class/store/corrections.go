package store

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// SetMarks are the marks that the instructor has set for a student, the oldest first.
type SetMarks struct {
	Student string // the ID
	History []class.SetMark
}

// ChangeRegrades changes the history of regradings. It may call change several times.
func (s *Store) ChangeRegrades(ctx context.Context, change func([]class.Regrade) ([]class.Regrade, error)) error {
	return changeHistory(ctx, s, s.key("regrades"), s.key("class"), change)
}

// ChangeMarks changes the history of the marks that were set for a student. It may call change several times. The key
// is beside the student's submissions, so it is removed with them.
func (s *Store) ChangeMarks(ctx context.Context, id string,
	change func([]class.SetMark) ([]class.SetMark, error),
) error {
	return changeHistory(ctx, s, s.key("submission", id, "set", "marks"), s.key("student", id), change)
}

// ChangeStandingMarks changes the history of the marks for all students. It may call change several times.
func (s *Store) ChangeStandingMarks(ctx context.Context, change func([]standing.Mark) ([]standing.Mark, error)) error {
	return changeHistory(ctx, s, s.key("standing", "marks"), s.key("class"), change)
}

// Undo records the last time that a mark in an exercise was taken back.
type Undo struct {
	Mark class.SetMark `json:"mark"`
	Time time.Time     `json:"time"`
}

// ChangeUndos changes the records of a student's undos, or of those for all students if id is "". No grade depends on
// them. It may call change several times.
func (s *Store) ChangeUndos(ctx context.Context, id string, change func([]Undo) ([]Undo, error)) error {
	if id == "" {
		return changeHistory(ctx, s, s.key("undos"), s.key("class"), change)
	}
	return changeHistory(ctx, s, s.key("undos", id), s.key("student", id), change)
}

// correctTimes gives a stored record the times of a later import. stored is its value in etcd.
func (s *Store) correctTimes(ctx context.Context, r class.Record, stored []byte, by class.Import,
) (class.Record, error) {
	times := map[string]class.Timing{}
	if r.Import != nil {
		maps.Copy(times, r.Import.Times)
	}
	changed := false
	for id, next := range by.Times {
		old := cmp.Or(times[id].At, r.Received)
		if next.At.Before(old) || next.Later && next.At.After(old) {
			times[id], changed = next, true
		}
	}
	if !changed {
		return r, nil
	}
	by.Times = times
	r.Import = &by
	text, err := json.Marshal(r)
	if err != nil {
		return r, err
	}
	key := s.key("submission", r.Student, r.Key)
	now, err := s.group.do(ctx, write{
		conditions: []clientv3.Cmp{clientv3.Compare(clientv3.Value(key), "=", string(stored))},
		puts:       []clientv3.Op{clientv3.OpPut(key, string(text))},
		keys:       []string{key},
		otherwise:  clientv3.OpGet(key),
		size:       len(text) + len(stored),
	})
	if err == nil && !now.done && !bytes.Equal(now.value, text) {
		err = errBusy
	}
	if err != nil {
		return r, fmt.Errorf("correct the time of the submission: %w", err)
	}
	return r, nil
}

// changeHistory changes the list in a key. It returns ErrNoStudent if the key owner does not exist.
func changeHistory[T any](ctx context.Context, s *Store, key, owner string, change func([]T) ([]T, error)) error {
	for range attempts {
		answer, err := s.client.Get(ctx, key)
		if err != nil {
			return fmt.Errorf("read the corrections of grades: %w", err)
		}
		var list []T
		var revision int64
		old := []byte("null")
		if len(answer.Kvs) > 0 {
			old, revision = answer.Kvs[0].Value, answer.Kvs[0].ModRevision
		}
		if err := json.Unmarshal(old, &list); err != nil {
			return fmt.Errorf("read %s: %w", key, err)
		}
		if list, err = change(list); err != nil {
			return err
		}
		text, err := json.Marshal(list)
		if err != nil || bytes.Equal(text, old) {
			return err
		}
		unchanged := clientv3.Compare(clientv3.ModRevision(key), "=", revision)
		done, err := s.client.Txn(ctx).If(unchanged, present(owner)).
			Then(clientv3.OpPut(key, string(text))).Else(clientv3.OpGet(owner, clientv3.WithCountOnly())).Commit()
		switch {
		case err != nil:
			return fmt.Errorf("save the corrections of grades: %w", err)
		case done.Succeeded:
			return nil
		case done.Responses[0].GetResponseRange().Count == 0:
			return ErrNoStudent
		}
	}
	return errBusy
}
