package store

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/internal/class"
)

// maxPart is the number of bytes of an archive in one key. etcd refuses requests of more than 1.5 MiB.
const maxPart = 512 << 10

// Offer adds a version of a lecturer's lab to the history of the class, with its archive. Versions are never deleted,
// because marks refer to them. An offer without a version has no archive.
func (s *Store) Offer(ctx context.Context, o class.Offer, archive []byte) error {
	for i, part := range slices.Collect(slices.Chunk(archive, maxPart)) { // first, so that the history names only whole archives
		if _, err := s.client.Put(ctx, s.key("lab", o.Version, position(i)), string(part)); err != nil {
			return fmt.Errorf("save the lab %s: %w", o.Lab, err)
		}
	}
	text, err := json.Marshal(o)
	if err != nil {
		return err
	}
	for range attempts {
		before, err := s.Offers(ctx)
		if err != nil {
			return err
		}
		key := s.key("offer", position(len(before)))
		answer, err := s.client.Txn(ctx).If(absent(key)).Then(clientv3.OpPut(key, string(text))).Commit()
		if err != nil {
			return fmt.Errorf("save the lab %s: %w", o.Lab, err)
		}
		if answer.Succeeded {
			return nil
		}
	}
	return errBusy
}

// position returns a number in a form that etcd sorts correctly.
func position(i int) string { return fmt.Sprintf("%08d", i) }

// Offers returns the history of the lecturer's labs, the oldest version first.
func (s *Store) Offers(ctx context.Context) ([]class.Offer, error) {
	answer, err := s.client.Get(ctx, s.key("offer")+"/", clientv3.WithPrefix())
	if err != nil {
		return nil, fmt.Errorf("read the labs of the class: %w", err)
	}
	var list []class.Offer
	for _, kv := range answer.Kvs {
		if err := say(kv, func(o *class.Offer) { list = append(list, *o) }); err != nil {
			return nil, err
		}
	}
	return list, nil
}

// Archive returns the files of a version of a lecturer's lab.
func (s *Store) Archive(ctx context.Context, o class.Offer) ([]byte, error) {
	answer, err := s.client.Get(ctx, s.key("lab", o.Version)+"/", clientv3.WithPrefix())
	if err != nil {
		return nil, fmt.Errorf("read the lab %s: %w", o.Lab, err)
	}
	var archive []byte
	for _, kv := range answer.Kvs {
		archive = append(archive, kv.Value...)
	}
	if class.LabVersion(archive) != o.Version {
		return nil, fmt.Errorf("read the lab %s: the stored files of version %s are damaged", o.Lab, o.Version)
	}
	return archive, nil
}
