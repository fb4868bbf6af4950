package store

import (
	"context"
	"encoding/json"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// KeepJudgements stores up to 100 judgements together. It never replaces one, and leaves out those of removed students.
// They are beside a student's submissions, so they are removed with them.
func (s *Store) KeepJudgements(ctx context.Context, list []StoredJudgements) error {
	var writes []clientv3.Op
	for _, j := range list {
		text, err := json.Marshal(j.Judgement)
		if err != nil {
			return err
		}
		key := s.key("submission", j.Student, "judged", j.Lab, j.Exercise, j.Digest)
		conditions := []clientv3.Cmp{absent(key), present(s.key("student", j.Student))}
		writes = append(writes, clientv3.OpTxn(conditions, []clientv3.Op{clientv3.OpPut(key, string(text))}, nil))
	}
	if _, err := s.client.Txn(ctx).Then(writes...).Commit(); err != nil {
		return fmt.Errorf("save the judgements: %w", err)
	}
	return nil
}
