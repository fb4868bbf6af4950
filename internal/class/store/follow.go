package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Change is a change to a class. Exactly one field is set.
type Change struct {
	// Reset means that earlier changes are obsolete, and that the whole class follows again.
	Reset     bool
	Joined    *class.Student
	Left      string // the student's ID
	Submitted *class.Record
	Class     *Class
	Assigned  *class.Assignment
	// Unassigned is the name of an assignment that was removed.
	Unassigned string
	// Accepted and Rejected are the instructor's decisions about a doubtful mark.
	Accepted, Rejected *class.Acceptance
	// Regrades is the whole history of regradings, and Set that of the marks that were set for one student.
	Regrades *[]class.Regrade
	Set      *SetMarks
	// SetForAll is the whole history of the marks for all students.
	SetForAll *[]standing.Mark
	// Judged is the judgement on a piece of evidence.
	Judged *StoredJudgements
	// Revision means that Follow has reported all changes up to this revision of the store.
	Revision int64

	// extensions are all standing extensions. Readers get them as part of the assignments: see deriving.
	extensions *[]standing.Extension
}

// errCorrected means that a submission has changed. Changes can only add submissions, so the class is read again.
var errCorrected = errors.New("the time of a submission was corrected")

// page is the number of keys per read. For each page, etcd walks the index of all remaining keys.
const page = 10_000

// Read passes the whole class to told, at one revision of the store.
func (s *Store) Read(ctx context.Context, tell func(Change)) error {
	_, err := s.read(ctx, deriving(tell))
	return err
}

// ReadStudent passes one student with all submissions to told, at one revision of the store. The class and its
// assignments, which decide about the student's marks, come first. It includes the student's merged records.
func (s *Store) ReadStudent(ctx context.Context, id string, tell func(Change)) error {
	records, err := s.Records(ctx, id)
	if err != nil && !errors.Is(err, ErrNoStudent) {
		return err
	}
	list := s.rules()
	for _, who := range records {
		key := s.key("student", who.ID)
		list = append(list, [2]string{key, key + "\x00"}, prefixed(s.key("submission", who.ID)+"/"))
	}
	_, err = s.ranges(ctx, list, deriving(tell))
	return err
}

func (s *Store) read(ctx context.Context, tell func(Change)) (revision int64, err error) {
	return s.ranges(ctx, append(s.rules(), prefixed(s.key("student")+"/"), prefixed(s.key("submission")+"/")), tell)
}

// rules returns the ranges of the keys that concern every student. The standing ones come before the assignments, so
// that each assignment is told only once.
func (s *Store) rules() [][2]string {
	one, regrades := s.key("class"), s.key("regrades")
	return [][2]string{
		{one, one + "\x00"}, {regrades, regrades + "\x00"}, prefixed(s.key("standing") + "/"),
		prefixed(s.key("assignment") + "/"),
	}
}

// prefixed returns the range of keys with a prefix.
func prefixed(prefix string) [2]string {
	return [2]string{prefix, clientv3.GetPrefixRangeEnd(prefix)}
}

func (s *Store) ranges(ctx context.Context, list [][2]string, tell func(Change)) (revision int64, err error) {
	for _, r := range list {
		from, end := r[0], r[1]
		for {
			options := []clientv3.OpOption{clientv3.WithRange(end), clientv3.WithLimit(page)}
			if revision > 0 {
				options = append(options, clientv3.WithRev(revision))
			}
			answer, err := s.client.Get(ctx, from, options...)
			if err != nil {
				return 0, fmt.Errorf("read the class: %w", err)
			}
			if revision == 0 {
				revision = answer.Header.Revision
			}
			for _, kv := range answer.Kvs {
				if err := s.tell(kv, false, tell); err != nil {
					return 0, err
				}
			}
			if !answer.More {
				break
			}
			from = string(answer.Kvs[len(answer.Kvs)-1].Key) + "\x00"
		}
	}
	return revision, nil
}

// tell decodes a key and its value into a Change.
func (s *Store) tell(kv *mvccpb.KeyValue, deleted bool, tell func(Change)) error {
	kind, parts := s.kind(string(kv.Key))
	switch {
	case kind == "student" && len(parts) == 1 && deleted:
		tell(Change{Left: parts[0]})
	case kind == "assignment" && len(parts) == 1 && deleted:
		tell(Change{Unassigned: parts[0]})
	case kind == "submission" && len(parts) == 4:
		tellAccepted(class.Acceptance{Student: parts[0], Lab: parts[2], Exercise: parts[3]}, kv.Value, deleted, tell)
	case deleted:
	case kind == "class" && len(parts) == 0:
		return say(kv, func(c *Class) { tell(Change{Class: c}) })
	case kind == "regrades" && len(parts) == 0:
		return say(kv, func(list *[]class.Regrade) { tell(Change{Regrades: list}) })
	case kind == "standing" && len(parts) == 1 && parts[0] == "marks":
		return say(kv, func(list *[]standing.Mark) { tell(Change{SetForAll: list}) })
	case kind == "standing" && len(parts) == 1 && parts[0] == "deadlines":
		return say(kv, func(list *[]standing.Extension) { tell(Change{extensions: list}) })
	case kind == "submission" && len(parts) == 3:
		return say(kv, func(list *[]class.SetMark) { tell(Change{Set: &SetMarks{parts[0], *list}}) })
	case kind == "submission" && len(parts) == 5:
		p := Piece{Student: parts[0], Lab: parts[2], Exercise: parts[3], Digest: parts[4]}
		return say(kv, func(j *class.Judgement) { tell(Change{Judged: &StoredJudgements{Piece: p, Judgement: *j}}) })
	case kind == "student" && len(parts) == 1:
		return say(kv, func(who *class.Student) { tell(Change{Joined: who}) })
	case kind == "assignment" && len(parts) == 1:
		return tellAssignment(kv, tell)
	case kind == "submission" && len(parts) == 2:
		return say(kv, func(r *class.Record) { tell(Change{Submitted: new(r.Migrated())}) })
	}
	return nil
}

func say[T any](kv *mvccpb.KeyValue, tell func(*T)) error {
	value := new(T)
	if err := json.Unmarshal(kv.Value, value); err != nil {
		return fmt.Errorf("read %s: %w", kv.Key, err)
	}
	tell(value)
	return nil
}

// Revision returns the current revision of the store. In a cluster, changes outside the class raise it, too.
func (s *Store) Revision(ctx context.Context) (int64, error) {
	answer, err := s.client.Get(ctx, s.key("class"), clientv3.WithCountOnly())
	if err != nil {
		return 0, fmt.Errorf("read the class: %w", err)
	}
	return answer.Header.Revision, nil
}

// Follow reports the current class, and then every change as it happens, until ctx ends. It calls told after each group
// of changes. Changes come from etcd's watch, so those made by other servers are included.
//
// Follow returns an error as soon as it may miss changes: if its member of the cluster has lost the leader, or if the
// cluster does not respond. The next call uses a member that has a leader.
func (s *Store) Follow(ctx context.Context, tell func(Change), told func()) error {
	ctx = clientv3.WithRequireLeader(ctx)
	tell = deriving(tell)
	for {
		tell(Change{Reset: true})
		revision, err := s.read(ctx, tell)
		if err != nil {
			return err
		}
		tell(Change{Revision: revision})
		told()
		err = s.watch(ctx, revision+1, tell, told)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		// If it was disconnected for so long that the history was compacted, it also reads everything again.
		if !errors.Is(err, errCorrected) && !errors.Is(err, rpctypes.ErrCompacted) {
			return err
		}
	}
}

const (
	// etcd's client reconnects a watch silently and forever, so only a read shows that no member can be reached.
	checkInterval = time.Second
	checkTimeout  = 3 * time.Second
	// The client uses the members in turn, and does not repeat a watch that one of them refuses.
	watchAttempts = 10
	watchPause    = 50 * time.Millisecond
)

// watch passes on the changes from a revision on, until it fails.
func (s *Store) watch(ctx context.Context, from int64, tell func(Change), told func()) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	answers, err := s.startWatch(ctx, from)
	if err != nil {
		return fmt.Errorf("watch the class: %w", err)
	}
	check := time.NewTicker(checkInterval)
	defer check.Stop()
	for {
		select {
		case <-check.C:
			if err := s.check(ctx); err != nil {
				return err
			}
		case answer, open := <-answers:
			if !open {
				return errors.New("watch the class: etcd closed the watch")
			}
			if err := answer.Err(); err != nil {
				return fmt.Errorf("watch the class: %w", err)
			}
			for _, event := range answer.Events {
				kind, parts := s.kind(string(event.Kv.Key))
				if kind == "submission" && len(parts) == 2 && event.IsModify() {
					return errCorrected
				}
				if err := s.tell(event.Kv, event.Type == clientv3.EventTypeDelete, tell); err != nil {
					return err
				}
			}
			if n := len(answer.Events); n > 0 {
				tell(Change{Revision: answer.Events[n-1].Kv.ModRevision})
			}
			told()
		}
	}
}

// startWatch returns a watch on a member that has a leader. The watch ends with ctx.
func (s *Store) startWatch(ctx context.Context, from int64) (clientv3.WatchChan, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer time.AfterFunc(connectTimeout, cancel).Stop() // Watch blocks while no member can be reached
	for attempt := 1; ; attempt++ {
		answers := s.client.Watch(ctx, s.prefix+"/", clientv3.WithPrefix(), clientv3.WithRev(from), clientv3.WithCreatedNotify())
		created := <-answers
		if err := created.Err(); !errors.Is(err, rpctypes.ErrNoLeader) || attempt == watchAttempts {
			return answers, err
		}
		if err := stoppable.Sleep(ctx, watchPause); err != nil {
			return nil, err
		}
	}
}

// check returns an error if the cluster does not answer a read.
func (s *Store) check(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	_, _, err := s.Class(ctx)
	return err
}
