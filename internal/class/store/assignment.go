package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// Errors that a request about an assignment can cause.
var (
	// ErrNoAssignment means that the assignment does not exist, or no longer does.
	ErrNoAssignment = errors.New("no such assignment")
	// ErrAssignmentChanged means that the assignment was changed after it was read.
	ErrAssignmentChanged = errors.New("the assignment was changed meanwhile")
)

// Assign stores an assignment. Its revision is that of the assignment that it replaces, or 0 for a new one. Assign
// returns ErrAssignmentChanged if another one is stored now. The result has the standing extensions, which are not
// stored with it.
func (s *Store) Assign(ctx context.Context, a class.Assignment) (class.Assignment, error) {
	stored, err := s.Standing(ctx)
	if err != nil {
		return a, err
	}

	key, before, own := s.key("assignment", a.Name), a.Revision, standing.Own(a)
	own.Revision = 0 // etcd counts the revisions
	text, err := json.Marshal(own)
	if err != nil {
		return a, err
	}
	answer, err := s.client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(key), "=", before)).Then(clientv3.OpPut(key, string(text))).Commit()
	switch {
	case err != nil:
		return a, fmt.Errorf("save the assignment: %w", err)
	case !answer.Succeeded:
		return a, ErrAssignmentChanged
	}
	own.Revision = answer.Header.Revision

	rules := stored.Extensions
	if len(own.Extensions) < len(a.Extensions) {
		rules, err = s.changeExtensions(ctx, func(rules []standing.Extension) []standing.Extension {
			return standing.Absorb(rules, a)
		})
	}
	return standing.Derive(own, rules), err
}

// Unassign deletes an assignment.
func (s *Store) Unassign(ctx context.Context, name string) error {
	answer, err := s.client.Delete(ctx, s.key("assignment", name))
	switch {
	case err != nil:
		return fmt.Errorf("remove the assignment: %w", err)
	case answer.Deleted == 0:
		return ErrNoAssignment
	}

	_, err = s.changeExtensions(ctx, func(rules []standing.Extension) []standing.Extension {
		for _, x := range rules {
			delete(x.Exceptions, name)
		}
		return rules
	})
	return err
}

// Assignments returns all assignments, sorted by name.
func (s *Store) Assignments(ctx context.Context) ([]class.Assignment, error) {
	list := []class.Assignment{}
	keys := [][2]string{prefixed(s.key("standing", "deadlines")), prefixed(s.key("assignment") + "/")}
	_, err := s.ranges(ctx, keys, deriving(func(c Change) { list = append(list, *c.Assigned) }))
	return list, err
}

// tellAssignment decodes an assignment. Its revision is the one in etcd.
func tellAssignment(kv *mvccpb.KeyValue, tell func(Change)) error {
	return say(kv, func(a *class.Assignment) {
		a.Revision = kv.ModRevision
		tell(Change{Assigned: new(a.Migrated())})
	})
}
