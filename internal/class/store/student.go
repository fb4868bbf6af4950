package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// attempts is how often a change is tried again because something else has changed the same student.
const attempts = 20

var errBusy = errors.New("the class is being changed by others; try again")

// Join adds a student who joins with the open link. It returns ErrNameTaken if any student has the name.
func (s *Store) Join(ctx context.Context, who class.Student) error {
	text, err := json.Marshal(who)
	if err != nil {
		return err
	}
	name := s.key("name", class.Fold(who.Name))
	answer, err := s.client.Txn(ctx).If(absent(name), absent(name+"/").WithPrefix(), absent(s.key("student", who.ID))).
		Then(clientv3.OpPut(name, who.ID), clientv3.OpPut(s.key("student", who.ID), string(text))).Commit()
	switch {
	case err != nil:
		return fmt.Errorf("save the student: %w", err)
	case !answer.Succeeded:
		return ErrNameTaken
	}
	return nil
}

// Student returns a student, or ErrNoStudent if there is none.
func (s *Store) Student(ctx context.Context, id string) (class.Student, error) {
	who, _, err := s.student(ctx, id)
	return who, err
}

func (s *Store) student(ctx context.Context, id string) (who class.Student, revision int64, err error) {
	answer, err := s.client.Get(ctx, s.key("student", id))
	switch {
	case err != nil:
		return who, 0, fmt.Errorf("read the student: %w", err)
	case len(answer.Kvs) == 0:
		return who, 0, ErrNoStudent
	}
	if err := json.Unmarshal(answer.Kvs[0].Value, &who); err != nil {
		return who, 0, fmt.Errorf("read the student: %w", err)
	}
	return who, answer.Kvs[0].ModRevision, nil
}

// Records returns all records of the student who has the one with an ID, the student's own first.
func (s *Store) Records(ctx context.Context, id string) ([]class.Student, error) {
	who, err := s.Student(ctx, id)
	if err == nil && who.MergedInto != "" {
		who, err = s.Student(ctx, who.MergedInto)
	}
	if err != nil {
		return nil, err
	}
	all := []class.Student{who}
	for _, record := range who.Records()[1:] {
		other, err := s.Student(ctx, record)
		if err != nil {
			return nil, err
		}
		all = append(all, other)
	}
	return all, nil
}

// Change changes a student, but not the name. If something else changes the student at the same time, it calls change
// again with the new state. An error of change ends it.
func (s *Store) Change(ctx context.Context, id string, change func(*class.Student) error) (class.Student, error) {
	key := s.key("student", id)
	for range attempts {
		who, revision, err := s.student(ctx, id)
		if err != nil {
			return who, err
		}
		if err := change(&who); err != nil {
			return who, err
		}
		text, err := json.Marshal(who)
		if err != nil {
			return who, err
		}
		answer, err := s.client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(key), "=", revision)).Then(clientv3.OpPut(key, string(text))).Commit()
		if err != nil {
			return who, fmt.Errorf("save the student: %w", err)
		}
		if answer.Succeeded {
			return who, nil
		}
	}
	return class.Student{}, errBusy
}

// Reset gives a new secret to a student who has lost theirs, and opens the personal link again. Submissions are kept.
func (s *Store) Reset(ctx context.Context, id string, kept secret.Hashed) error {
	_, err := s.Change(ctx, id, func(who *class.Student) error {
		who.Secret, who.Reopened = kept, true
		return nil
	})
	return err
}

// Remove deletes a student with all submissions, merged records, extensions and excuses. The name becomes available
// again. An embedded etcd removes the old data from its files at the next start.
func (s *Store) Remove(ctx context.Context, id string) error {
	records, err := s.Records(ctx, id)
	if err != nil {
		return err
	}
	names, err := s.names(ctx, 0)
	if err != nil {
		return err
	}
	var operations []clientv3.Op
	for _, who := range records {
		operations = append(operations,
			clientv3.OpDelete(s.key("student", who.ID)),
			clientv3.OpDelete(s.key("undos", who.ID)),
			clientv3.OpDelete(s.key("submission", who.ID)+"/", clientv3.WithPrefix()),
			clientv3.OpDelete(s.key("evidence", who.ID)+"/", clientv3.WithPrefix()))
		for _, name := range names.of[who.ID] {
			operations = append(operations, clientv3.OpDelete(name))
		}
	}
	if s.removed != nil {
		if err := s.removed(); err != nil {
			return fmt.Errorf("remove the student: %w", err)
		}
	}
	if err := s.removeRules(ctx, records[0].Records()); err != nil { // first, so that a second try can finish it
		return fmt.Errorf("remove the student's extensions and excuses: %w", err)
	}
	if _, err := s.client.Txn(ctx).Then(operations...).Commit(); err != nil {
		return fmt.Errorf("remove the student: %w", err)
	}
	return nil
}

// names are the keys with the students' names.
type names struct {
	revision map[string]int64    // by key
	of       map[string][]string // keys by the student's ID
}

// names reads the names at a revision of the store, or now.
func (s *Store) names(ctx context.Context, revision int64) (names, error) {
	out := names{revision: map[string]int64{}, of: map[string][]string{}}
	answer, err := s.client.Get(ctx, s.key("name")+"/", clientv3.WithPrefix(), clientv3.WithRev(revision))
	if err != nil {
		return out, fmt.Errorf("read the names: %w", err)
	}
	for _, kv := range answer.Kvs {
		out.revision[string(kv.Key)] = kv.ModRevision
		out.of[string(kv.Value)] = append(out.of[string(kv.Value)], string(kv.Key))
	}
	return out, nil
}

// Edit changes the students of the class together. change gets all students, and returns those that are new or have
// changed. If something else changes them at the same time, Edit calls it again. With the embedded etcd, either all
// changes are stored or none. An external cluster has smaller transactions: if one fails, the same Edit completes the
// change.
func (s *Store) Edit(ctx context.Context, change func([]class.Student) ([]class.Student, error)) error {
	for range attempts {
		var all []class.Student
		revisions := map[string]int64{}
		answer, err := s.client.Get(ctx, s.key("student")+"/", clientv3.WithPrefix())
		if err != nil {
			return fmt.Errorf("read the students: %w", err)
		}
		for _, kv := range answer.Kvs {
			var who class.Student
			if err := json.Unmarshal(kv.Value, &who); err != nil {
				return fmt.Errorf("read %s: %w", kv.Key, err)
			}
			all = append(all, who)
			revisions[who.ID] = kv.ModRevision
		}
		names, err := s.names(ctx, answer.Header.Revision)
		if err != nil {
			return err
		}
		changed, err := change(all)
		if err != nil || len(changed) == 0 {
			return err
		}
		if done, err := s.write(ctx, changed, revisions, names); done || err != nil {
			return err
		}
	}
	return errBusy
}

// write stores students, if nothing else has changed them or their names since they were read.
func (s *Store) write(ctx context.Context, changed []class.Student, revisions map[string]int64, names names) (done bool, err error) {
	unchanged := func(key string, revision int64) clientv3.Cmp {
		return clientv3.Compare(clientv3.ModRevision(key), "=", revision)
	}
	for len(changed) > 0 {
		group := changed[:min(len(changed), s.together)]
		changed = changed[len(group):]
		var conditions []clientv3.Cmp
		var operations []clientv3.Op
		for _, who := range group {
			text, err := json.Marshal(who)
			if err != nil {
				return false, err
			}
			key, name := s.key("student", who.ID), s.key("name", class.Fold(who.Name))
			conditions = append(conditions, unchanged(key, revisions[who.ID]), unchanged(name, names.revision[name]))
			operations = append(operations, clientv3.OpPut(key, string(text)))
			own, there := name+"/"+who.ID, false
			for _, old := range names.of[who.ID] {
				if old == name || old == own {
					there = true
				} else {
					operations = append(operations, clientv3.OpDelete(old))
				}
			}
			if !there {
				operations = append(operations, clientv3.OpPut(own, who.ID))
			}
		}
		answer, err := s.client.Txn(ctx).If(conditions...).Then(operations...).Commit()
		if err != nil {
			return false, fmt.Errorf("save the students: %w", err)
		}
		if !answer.Succeeded {
			return false, nil
		}
	}
	return true, nil
}
