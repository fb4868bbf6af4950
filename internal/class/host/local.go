package host

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// Reasons why Open does not open a class.
var (
	// ErrNoClass means that the data folder contains no class.
	ErrNoClass = errors.New("the folder contains no class")
	// ErrServed means that only a server has the class: one is using the folder, or the class is in an etcd cluster.
	ErrServed = errors.New("the class must be reached through its server")
)

const turnPause = 50 * time.Millisecond

// Open returns an instructor's client for the class in a data folder that no server is using. The server's handlers
// run in this process, and listen on no port. If the folder has no class and c.Name is set, Open creates one. Other
// commands and servers wait until the client is closed.
func Open(ctx context.Context, c Config) (*client.Client, error) {
	if exists(c.clusterMark()) {
		return nil, ErrServed
	}
	if !exists(filepath.Join(c.Data, "etcd")) {
		switch {
		case exists(LinksFile(c.Data)):
			return nil, ErrServed
		case c.Name == "":
			return nil, ErrNoClass
		}
	}
	turn, err := c.awaitTurn(ctx)
	if err != nil {
		return nil, err
	}
	listener := newPipeListener()
	running, stop := context.WithCancel(ctx)
	ready := make(chan struct{})
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(c.runLocal(running, listener, ready), listener.Close(), turn.Unlock()) }()
	select {
	case err := <-ended:
		stop()
		return nil, errors.Join(err, ctx.Err())
	case <-ready:
	}
	return client.InProcess(listener.Dial, func() {
		stop()
		switch err := <-ended; {
		case err == nil:
		case c.Failed != nil:
			c.Failed(err)
		default:
			c.say("warning: close the class: %v", err)
		}
	}), nil
}

// runLocal serves the class to this process until ctx ends. It closes ready when the class is open.
func (c Config) runLocal(ctx context.Context, listener net.Listener, ready chan<- struct{}) (err error) {
	kept, err := store.Embedded(ctx, c.Data)
	if errors.Is(err, store.ErrInUse) {
		return ErrServed
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, kept.Close()) }()
	handouts, err := c.handouts(ctx)
	if err != nil {
		return err
	}
	options := server.Options{Local: true, Errors: c.Errors}
	if err := c.adopt(ctx, kept, &options); err != nil {
		return err
	}
	return c.run(ctx, kept, handouts, options, listener, func() { close(ready) })
}

// adopt creates the class, or sets the links that its server had last. A new class has no tokens: it gets
// them when it is first served.
func (c Config) adopt(ctx context.Context, kept *store.Store, options *server.Options) error {
	stored, found, err := kept.Class(ctx)
	switch {
	case err != nil:
		return err
	case !found && c.Name == "":
		return ErrNoClass
	case !found:
		c.say("created the class %s in %s", c.Name, c.Data)
		created := store.Class{Name: c.Name, Made: time.Now().UTC(), Tickets: []byte(secret.Token())}
		_, err := kept.SetClass(ctx, created, false)
		return err
	}
	links, err := LoadLinks(c.Data)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if link, err := client.ParseLink(links.Instructor); err == nil {
		if !stored.Instructor.Is(link.Token) {
			return ErrServed // the folder was last used for another class, in a cluster
		}
		options.URLs = []string{link.Server}
		options.Pin = link.Pin
		options.JoinLink = links.Join
		options.Code = links.Short
	}
	if c.Name == "" || c.Name == stored.Name {
		return nil
	}
	return fmt.Errorf("%s has the class %s already; another one needs its own --data", c.Data, stored.Name)
}

// awaitTurn waits until no other command has the class open.
func (c Config) awaitTurn(ctx context.Context) (*flock.Flock, error) {
	if err := os.MkdirAll(c.Data, 0o700); err != nil {
		return nil, fmt.Errorf("create the data folder: %w", err)
	}
	turn := flock.New(filepath.Join(c.Data, "command.lock"))
	if _, err := turn.TryLockContext(ctx, turnPause); err != nil {
		return nil, fmt.Errorf("lock the data folder: %w", err)
	}
	return turn, nil
}

// clusterMark returns the path of a file that exists if the folder was last served with an etcd cluster. An embedded
// class that is still in the folder is then out of date.
func (c Config) clusterMark() string { return filepath.Join(c.Data, "in-cluster") }

// open opens the store for a server.
func (c Config) open(ctx context.Context) (*store.Store, error) {
	if len(c.Cluster.Endpoints) > 0 {
		kept, err := store.External(ctx, c.Cluster)
		if err != nil {
			return nil, err
		}
		if err := atomicfile.Put(c.clusterMark(), 0o600, nil); err != nil {
			return nil, errors.Join(err, kept.Close())
		}
		return kept, nil
	}
	turn, err := c.awaitTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { _ = turn.Unlock() }()
	if err := os.Remove(c.clusterMark()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return store.Embedded(ctx, c.Data)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
