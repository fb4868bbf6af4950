// Package configmanager copies the value of an etcd key to a file next to an application, and notifies the application.
// As a sidecar, it gives an application that only reads files a configuration that is managed in one place.
//
// README.md describes its interface.
package configmanager

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Teller notifies an application that its file has changed.
type Teller func(ctx context.Context) error

// Store is the part of the etcd client that a Manager needs.
type Store interface {
	Get(ctx context.Context, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error)
	Watch(ctx context.Context, key string, options ...clientv3.OpOption) clientv3.WatchChan
}

// Options configures a Manager.
type Options struct {
	// Key is the etcd key whose value is written to File. If the key is deleted, the file stays as it is: the last
	// configuration is better than none.
	Key, File string
	// Tell notifies the application; it may be nil.
	Tell Teller
	// Again is the pause before a failed request to etcd or a failed notification is retried; 0 means half a second.
	Again time.Duration
	// Check is how often the file is compared with the key even if there was no change event. This corrects manual
	// changes and missed events. 0 means five seconds.
	Check time.Duration
	// Wrote is called after each change of the file, once the application has been notified; it may be nil.
	Wrote func(revision int64)
	Log   *slog.Logger // nil discards the log
}

// Manager keeps one file in sync with its key.
type Manager struct {
	store   Store
	options Options
	carried int64 // the revision of the file's content
}

// requestTimeout limits a single request to etcd.
const requestTimeout = 5 * time.Second

// New returns a Manager.
func New(store Store, options Options) *Manager {
	if options.Again <= 0 {
		options.Again = 500 * time.Millisecond
	}
	if options.Check <= 0 {
		options.Check = 5 * time.Second
	}
	if options.Log == nil {
		options.Log = slog.New(slog.DiscardHandler)
	}
	if options.Tell == nil {
		options.Tell = func(context.Context) error { return nil }
	}
	return &Manager{store: store, options: options}
}

// Run keeps the file up to date until ctx ends, and then returns nil. While etcd is unreachable, the file stays as it
// is.
func (m *Manager) Run(ctx context.Context) error {
	for {
		err := m.follow(ctx)
		if ctx.Err() != nil {
			return nil
		}
		m.options.Log.Warn("cannot watch etcd; the file stays as it is", "error", err)
		if stoppable.Sleep(ctx, m.options.Again) != nil {
			return nil
		}
	}
}

// follow reads the key and then watches it. It returns when the watch fails.
func (m *Manager) follow(ctx context.Context) error {
	m.carried = 0 // a new store starts counting revisions from the beginning
	revision, err := m.read(ctx)
	if err != nil {
		return err
	}
	resync := time.NewTicker(m.options.Check)
	defer resync.Stop()
	watching, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel()
	changes := m.store.Watch(watching, m.options.Key, clientv3.WithRev(revision+1))

	// Apply each change at once, and reread the key now and then.
	for {
		select {
		case update, open := <-changes:
			if !open {
				return errors.New("the watch has ended")
			}
			if err := update.Err(); err != nil {
				return fmt.Errorf("watch %s: %w", m.options.Key, err)
			}
			if err := m.change(ctx, update.Events); err != nil {
				return err
			}
		case <-resync.C:
			if _, err := m.read(ctx); err != nil {
				return err
			}
		}
	}
}

// read writes the current value of the key to the file, and returns the store's revision.
func (m *Manager) read(ctx context.Context) (revision int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	got, err := m.store.Get(ctx, m.options.Key)
	if err != nil {
		return 0, fmt.Errorf("get %s: %w", m.options.Key, err)
	}
	if len(got.Kvs) > 0 {
		err = m.carry(ctx, got.Kvs[0].Value, got.Kvs[0].ModRevision)
	}
	return got.Header.Revision, err
}

func (m *Manager) change(ctx context.Context, events []*clientv3.Event) error {
	for _, event := range events {
		if event.Type != clientv3.EventTypePut {
			m.options.Log.Warn("the key was deleted; the file stays as it is", "key", m.options.Key)
			continue
		}
		if err := m.carry(ctx, event.Kv.Value, event.Kv.ModRevision); err != nil {
			return err
		}
	}
	return nil
}

// carry writes a value to the file if it has changed, and notifies the application, with retries, until that succeeds.
func (m *Manager) carry(ctx context.Context, value []byte, revision int64) error {
	if revision < m.carried {
		return nil // a delayed event for a value that has already been read
	}
	m.carried = revision
	old, err := os.ReadFile(m.options.File)
	if err == nil && bytes.Equal(old, value) {
		return nil
	}
	if err := atomicfile.Put(m.options.File, 0o644, value); err != nil {
		return fmt.Errorf("write %s: %w", m.options.File, err)
	}
	m.options.Log.Info("configuration written", "file", m.options.File, "revision", revision, "bytes", len(value))
	const most = 5
	for try := 1; ; try++ {
		err := m.options.Tell(ctx)
		if err == nil {
			break
		}
		m.options.Log.Warn("cannot notify the application", "try", try, "error", err)
		if try == most { // it reads the file when it starts
			break
		}
		if err := stoppable.Sleep(ctx, m.options.Again); err != nil {
			return err
		}
	}
	if m.options.Wrote != nil {
		m.options.Wrote(revision)
	}
	return nil
}
