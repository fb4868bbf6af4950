package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
)

// acceptance returns the key of an acceptance. It is beside the student's submissions, so it is removed with them.
func (s *Store) acceptance(a class.Acceptance) string {
	return s.key("submission", a.Student, "accepted", a.Lab, a.Exercise)
}

// Accept records that the instructor has accepted a doubtful mark. It returns ErrNoStudent if the student does not exist.
func (s *Store) Accept(ctx context.Context, a class.Acceptance, now time.Time) error {
	answer, err := s.client.Txn(ctx).If(present(s.key("student", a.Student))).
		Then(clientv3.OpPut(s.acceptance(a), now.Format(time.RFC3339Nano))).Commit()
	switch {
	case err != nil:
		return fmt.Errorf("accept the grade: %w", err)
	case !answer.Succeeded:
		return ErrNoStudent
	}
	return nil
}

// Reject takes an acceptance back, in all records of the student.
func (s *Store) Reject(ctx context.Context, a class.Acceptance) error {
	records, err := s.Records(ctx, a.Student)
	if err != nil && !errors.Is(err, ErrNoStudent) {
		return err
	}
	for _, who := range records {
		a.Student = who.ID
		if _, err := s.client.Delete(ctx, s.acceptance(a)); err != nil {
			return fmt.Errorf("reject the grade: %w", err)
		}
	}
	return nil
}

func tellAccepted(a class.Acceptance, value []byte, deleted bool, tell func(Change)) {
	a.Time, _ = time.Parse(time.RFC3339Nano, string(value)) // a deletion has no value
	if deleted {
		tell(Change{Rejected: &a})
	} else {
		tell(Change{Accepted: &a})
	}
}
