package store

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// migrations lead from one schema to the next: a store with schema N has had the first N. Only append to this list.
// A migration may be interrupted, or run on several servers at once, so it must be safe to run it again.
var migrations = []func(*Store, context.Context) error{
	(*Store).indexNames,
	(*Store).adoptCopiedExtensions,
	(*Store).adoptCopiedMarks,
}

// backupFolder is the subfolder of a data folder with the copies from before migrations.
const backupFolder = "before-upgrade"

// backUpForMigration copies the database of a class with an older schema into its data folder. It keeps an existing
// copy of that schema, because an interrupted migration may have changed the database since.
func (s *Store) backUpForMigration(ctx context.Context, dir string) error {
	schema, _, err := s.schema(ctx)
	if err != nil || schema >= len(migrations) {
		return err
	}
	if _, exists, err := s.Class(ctx); err != nil || !exists {
		return err
	}

	file := filepath.Join(dir, backupFolder, fmt.Sprintf("schema-%d.db", schema))
	if _, err := os.Stat(file); err == nil {
		return nil
	}
	if err = os.MkdirAll(filepath.Dir(file), 0o700); err == nil {
		err = s.writeSnapshot(ctx, file)
	}
	if err != nil {
		err = fmt.Errorf("back up the class of an older ddsctl before converting it: %w", err)
		return hint.Wrap(err, "make room in %s, and run the command again", dir)
	}
	return nil
}

// migrated returns the store with today's schema. If that fails, it closes the store.
func (s *Store) migrated(ctx context.Context) (*Store, error) {
	if err := s.migrate(ctx); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Store) migrate(ctx context.Context) error {
	for {
		schema, revision, err := s.schema(ctx)
		switch {
		case err != nil || schema == len(migrations):
			return err
		case schema > len(migrations):
			const text = "a newer ddsctl has stored this class (schema %d; this one knows up to %d)"
			return hint.Wrap(fmt.Errorf(text, schema, len(migrations)), "update ddsctl, and run the command again")
		}

		for _, migration := range migrations[schema:] {
			if err := migration(s, ctx); err != nil {
				return fmt.Errorf("convert the class of an older ddsctl: %w", err)
			}
		}

		key := s.key("schema")
		unchanged := clientv3.Compare(clientv3.ModRevision(key), "=", revision) // a newer server may have been faster
		_, err = s.client.Txn(ctx).If(unchanged).Then(clientv3.OpPut(key, strconv.Itoa(len(migrations)))).Commit()
		if err != nil {
			return fmt.Errorf("save the schema of the class: %w", err)
		}
	}
}

// schema returns the stored schema and the revision of its key. Both are 0 if there is none.
func (s *Store) schema(ctx context.Context) (schema int, revision int64, err error) {
	answer, err := s.client.Get(ctx, s.key("schema"))
	if err != nil {
		return 0, 0, fmt.Errorf("read the schema of the class: %w", err)
	}
	if len(answer.Kvs) == 0 {
		return 0, 0, nil
	}

	number, err := strconv.ParseUint(string(answer.Kvs[0].Value), 10, 16)
	if err != nil {
		return 0, 0, hint.Wrap(fmt.Errorf("the schema of the class is damaged: %w", err), "restore a backup")
	}
	return int(number), answer.Kvs[0].ModRevision, nil
}
