package store

import (
	"bytes"
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
)

// A student can fail a task any number of times, so one key has the newest attempt. Its value is the time of receipt,
// the digest, and the compressed source. The time comes first, so that etcd can compare two values by their age.

const attemptTime = "20060102T150405.000000000"

func (s *Store) attemptKey(record, lab, exercise string) string {
	return s.key("evidence", record, lab, exercise, "last", "attempt")
}

// keepIfNewer adds an attempt to a write. It does not replace a newer one, because files are imported in any order.
func (w *write) keepIfNewer(key string, received time.Time, attempt class.Evidence) {
	header := received.UTC().Format(attemptTime) + attempt.Digest
	hasNewer := []clientv3.Cmp{clientv3.Compare(clientv3.Value(key), ">", header)}
	replace := []clientv3.Op{clientv3.OpPut(key, header+string(attempt.Gzip))}

	w.puts = append(w.puts, clientv3.OpTxn(hasNewer, nil, replace))
	w.keys = append(w.keys, key)
	w.size += len(attempt.Gzip)
}

// attemptIn returns the newest attempt in a record if it has the digest, and otherwise ErrNoEvidence.
func (s *Store) attemptIn(ctx context.Context, record, lab, exercise, digest string) ([]byte, error) {
	answer, err := s.client.Get(ctx, s.attemptKey(record, lab, exercise))
	if err != nil {
		return nil, fmt.Errorf("read the last attempt: %w", err)
	}

	for _, kv := range answer.Kvs {
		rest := kv.Value[min(len(kv.Value), len(attemptTime)):]
		if compressed, isIt := bytes.CutPrefix(rest, []byte(digest)); isIt {
			return compressed, nil
		}
	}
	return nil, ErrNoEvidence
}
