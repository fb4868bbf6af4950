// Package store stores a class in etcd, which is either embedded in the process or an external cluster. It also keeps
// the queue of evidence that still needs a judgement.
//
// A submission is one key that is written once, so sending it again finds the existing one. Only the instructor can
// change it, by correcting the time of imported work. The progress of a class is computed from its submissions
// (class/board) and not stored. Several servers can therefore share a cluster without any coordination.
//
//	PREFIX/schema                           the version of this layout (schema.go)
//	PREFIX/class                            Class: hashes of the tokens
//	PREFIX/student/ID                       class.Student
//	PREFIX/name/FOLDED                      the ID of the student with that name, who joined with the open link
//	PREFIX/name/FOLDED/ID                   the ID of a student of the roster: several may have one name
//	PREFIX/submission/ID/KEY                class.Record
//	PREFIX/evidence/ID/LAB/EXERCISE/DIGEST  compressed evidence
//	PREFIX/evidence/ID/LAB/EXERCISE/last/attempt  the newest attempt that has not passed (attempt.go)
//	PREFIX/assignment/NAME                  class.Assignment
//	PREFIX/offer/N                          class.Offer: the history of the lecturer's labs
//	PREFIX/lab/VERSION/N                    a part of the archive of such a lab
//	PREFIX/submission/ID/accepted/LAB/EXERCISE  when the instructor accepted a doubtful mark
//	PREFIX/submission/ID/set/marks          []class.SetMark: the history of the marks that the instructor has set
//	PREFIX/submission/ID/judged/LAB/EXERCISE/DIGEST  class.Judgement, which is written once
//	PREFIX/regrades                         []class.Regrade: the history of regradings
//	PREFIX/standing/marks                   []standing.Mark: the history of the marks for all students
//	PREFIX/standing/deadlines               []standing.Extension: the extensions for all assignments
package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// DefaultPrefix is the default prefix of a class's keys.
const DefaultPrefix = "/ddsctl/class"

// Errors that a student's request can cause.
var (
	// ErrNameTaken means that another student already has this name.
	ErrNameTaken = errors.New("a student with this name has already joined")
	// ErrNoStudent means that the student does not exist, or no longer does.
	ErrNoStudent = errors.New("no such student")
	// ErrKeyUsed means that the key already belongs to a submission with other contents.
	ErrKeyUsed = errors.New("the key already belongs to another submission")
	// ErrNoEvidence means that the evidence was not submitted.
	ErrNoEvidence = errors.New("no such evidence was submitted")
)

// Class is the stored data of the class itself.
type Class struct {
	Name       string        `json:"name"`
	Made       time.Time     `json:"made"`
	Instructor secret.Hashed `json:"instructor"`
	Join       secret.Hashed `json:"join"`
	// Tickets is the key that signs browser sessions.
	Tickets []byte `json:"tickets"`
	// LoggedOut has the IDs of the tickets that were given up, until they would have expired.
	LoggedOut map[string]time.Time `json:"logged_out,omitempty"`
	// Closed means that students can join only with their personal links.
	Closed bool `json:"closed,omitempty"`
	// Collected is as in class.Overview.
	Collected map[string]time.Time `json:"collected,omitempty"`
}

// Store is a class in etcd. It is safe for concurrent use.
type Store struct {
	client *clientv3.Client
	prefix string
	group  *group
	close  func() error
	// removed is called before a student is removed. It is nil if etcd is not embedded.
	removed func() error
	// defragment removes free pages from the files of an embedded etcd.
	defragment func() error
	// together is the number of students whom one transaction can write.
	together int
}

func newStore(client *clientv3.Client, prefix string, shut func() error) *Store {
	if prefix == "" {
		prefix = DefaultPrefix
	}
	return &Store{client: client, prefix: prefix, group: newGroup(client), close: shut, together: 50}
}

// Close waits for running writes and closes etcd.
func (s *Store) Close() error {
	s.group.close()
	return s.close()
}

func (s *Store) key(parts ...string) string {
	var key strings.Builder
	key.WriteString(s.prefix)
	for _, p := range parts {
		key.WriteString("/" + url.PathEscape(p))
	}
	return key.String()
}

// Class returns the stored class. found is false if there is none.
func (s *Store) Class(ctx context.Context) (c Class, found bool, err error) {
	answer, err := s.client.Get(ctx, s.key("class"))
	if err != nil {
		return c, false, fmt.Errorf("read the class: %w", err)
	}
	if len(answer.Kvs) == 0 {
		return c, false, nil
	}
	if err := json.Unmarshal(answer.Kvs[0].Value, &c); err != nil {
		return c, false, fmt.Errorf("read the class: %w", err)
	}
	return c, true, nil
}

// SetClass stores the class. If another server has created one in the meantime and replace is not set, SetClass keeps
// that one and made is false.
func (s *Store) SetClass(ctx context.Context, c Class, replace bool) (made bool, err error) {
	text, err := json.Marshal(c)
	if err != nil {
		return false, err
	}
	txn := s.client.Txn(ctx)
	if !replace {
		txn = txn.If(absent(s.key("class")))
	}
	answer, err := txn.Then(clientv3.OpPut(s.key("class"), string(text))).Commit()
	if err != nil {
		return false, fmt.Errorf("save the class: %w", err)
	}
	return answer.Succeeded, nil
}

// ChangeClass changes the stored class.
func (s *Store) ChangeClass(ctx context.Context, change func(*Class)) error {
	key := s.key("class")
	for range attempts {
		answer, err := s.client.Get(ctx, key)
		if err != nil {
			return fmt.Errorf("read the class: %w", err)
		}
		if len(answer.Kvs) == 0 {
			return errors.New("the class does not exist")
		}
		var c Class
		if err := json.Unmarshal(answer.Kvs[0].Value, &c); err != nil {
			return fmt.Errorf("read the class: %w", err)
		}
		change(&c)
		text, err := json.Marshal(c)
		if err != nil {
			return err
		}
		done, err := s.client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(key), "=", answer.Kvs[0].ModRevision)).Then(clientv3.OpPut(key, string(text))).Commit()
		if err != nil {
			return fmt.Errorf("save the class: %w", err)
		}
		if done.Succeeded {
			return nil
		}
	}
	return errBusy
}

func absent(key string) clientv3.Cmp  { return clientv3.Compare(clientv3.CreateRevision(key), "=", 0) }
func present(key string) clientv3.Cmp { return clientv3.Compare(clientv3.CreateRevision(key), ">", 0) }

// Submit stores a submission, or finds it if it is already stored. Either way, it returns the stored record, which is
// then on disk. If the key belongs to a submission with other contents, it returns ErrKeyUsed. The times of
// submission.Import correct those of a stored submission.
func (s *Store) Submit(ctx context.Context, student string, submission class.Submission, now time.Time) (r class.Record, again bool, err error) {
	record, err := submission.Record(student, now)
	if err != nil {
		return r, false, err
	}
	text, err := json.Marshal(record)
	if err != nil {
		return r, false, err
	}
	key := s.key("submission", student, submission.Key)
	w := write{
		conditions: []clientv3.Cmp{absent(key), present(s.key("student", student))},
		puts:       []clientv3.Op{clientv3.OpPut(key, string(text))},
		keys:       []string{key},
		otherwise:  clientv3.OpGet(key),
		size:       len(text),
	}
	for _, pieces := range []map[string]class.Evidence{submission.Evidence, submission.Parts} {
		for exercise, e := range pieces {
			at := s.key("evidence", student, submission.Lab, exercise, e.Digest)
			w.puts = append(w.puts, clientv3.OpPut(at, string(e.Gzip)))
			w.keys = append(w.keys, at)
			w.size += len(e.Gzip)
		}
	}
	for exercise, e := range submission.Attempts {
		w.keepIfNewer(s.attemptKey(student, submission.Lab, exercise), record.Received, e)
	}
	there, err := s.group.do(ctx, w)
	switch {
	case err != nil:
		return r, false, fmt.Errorf("save the submission: %w", err)
	case there.done:
		return record, false, nil
	case len(there.value) == 0:
		return r, false, ErrNoStudent
	}
	if err := json.Unmarshal(there.value, &r); err != nil {
		return r, false, fmt.Errorf("read the submission: %w", err)
	}
	if r.Digest != record.Digest {
		return class.Record{}, false, ErrKeyUsed
	}
	if submission.Import != nil {
		r, err = s.correctTimes(ctx, r, there.value, *submission.Import)
	}
	return r, true, err
}

// Submitted reports whether a student's submission with this key is stored.
func (s *Store) Submitted(ctx context.Context, student, key string) (bool, error) {
	answer, err := s.client.Get(ctx, s.key("submission", student, key), clientv3.WithCountOnly())
	if err != nil {
		return false, fmt.Errorf("read the submission: %w", err)
	}
	return answer.Count > 0, nil
}

// Evidence returns the compressed evidence that was submitted for an exercise. An exercise that was passed twice may
// have two pieces with different digests. The evidence may be in any of the student's records.
func (s *Store) Evidence(ctx context.Context, student, lab, exercise, digest string) ([]byte, error) {
	found, err := s.evidenceIn(ctx, student, lab, exercise, digest)
	if !errors.Is(err, ErrNoEvidence) {
		return found, err
	}
	records, err := s.Records(ctx, student)
	if err != nil && !errors.Is(err, ErrNoStudent) {
		return nil, err
	}
	for _, who := range records {
		if found, err := s.evidenceIn(ctx, who.ID, lab, exercise, digest); !errors.Is(err, ErrNoEvidence) {
			return found, err
		}
	}
	return nil, ErrNoEvidence
}

func (s *Store) evidenceIn(ctx context.Context, record, lab, exercise, digest string) ([]byte, error) {
	answer, err := s.client.Get(ctx, s.key("evidence", record, lab, exercise, digest))
	switch {
	case err != nil:
		return nil, fmt.Errorf("read the evidence: %w", err)
	case len(answer.Kvs) == 0:
		return s.attemptIn(ctx, record, lab, exercise, digest)
	}
	return answer.Kvs[0].Value, nil
}

// Snapshot returns a copy of the whole database, in the format of `etcdctl snapshot save`. The caller must close the
// reader.
func (s *Store) Snapshot(ctx context.Context) (io.ReadCloser, error) {
	r, err := s.client.Snapshot(ctx)
	if err != nil {
		return nil, fmt.Errorf("copy the database: %w", err)
	}
	return r, nil
}

// kind splits a key into its type and its parts.
func (s *Store) kind(key string) (kind string, parts []string) {
	rest, ok := strings.CutPrefix(key, s.prefix+"/")
	if !ok {
		return "", nil
	}
	for part := range strings.SplitSeq(rest, "/") {
		plain, err := url.PathUnescape(part)
		if err != nil {
			return "", nil
		}
		parts = append(parts, plain)
	}
	return parts[0], parts[1:]
}
