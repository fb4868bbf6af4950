// Package copies manages the life of the private copies on which tests run a project. Package sandbox turns the
// project's files into a copy. This package gives the copy an owner and its data, and removes it.
//
//	owner, err := copies.Own(ctx, engine)
//	defer owner.End(ctx, launch.Show{})
//	lab, err := origin.Asked{Sandbox: owner.Sandbox.Path()}.Open(ctx, "./shop", "", nil)
//
// The owner is a process. If it is killed, the traffic of its copies ends, and Abandoned finds them.
package copies

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/sharing"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// Engine runs copies: a container engine or a cluster.
type Engine interface {
	launch.Engine
	Projects(ctx context.Context) (map[string]engine.State, error)
	Address() string
}

const (
	// ownerLock is held in the sandbox's own folder, where every process looks for it, whatever its environment.
	ownerLock = "owner"
	// engineFile contains the address of the engine that runs the sandbox's copies.
	engineFile = "engine"

	// holdInterval is how often an owner looks for traffic clients that have started since.
	holdInterval = client.OwnerTimeout / 9
	// removalTimeout limits the removal of a sandbox's copies.
	removalTimeout = 2 * time.Minute
)

// Owner owns the copies of one sandbox.
type Owner struct {
	Sandbox sandbox.Sandbox

	engine  Engine
	lock    *lock.Lock
	stop    context.CancelFunc
	holding sync.WaitGroup
	release func() // ends the supervision
}

// Own creates a sandbox in a folder that the engine sees. Call End afterwards.
func Own(ctx context.Context, e Engine) (*Owner, error) {
	if _, err := e.Projects(ctx); err != nil { // End could not remove the folder either
		return nil, err
	}

	box, err := sandbox.New(sharing.TemporaryFolder(ctx, e))
	if err != nil {
		return nil, err
	}

	o := &Owner{Sandbox: box, engine: e}
	if o.lock, err = lock.Acquire(ctx, box.Path(), ownerLock, nil); err == nil {
		err = errors.Join(os.WriteFile(box.Path(engineFile), []byte(e.Address()), 0o600), sharing.Mark(box.Path()),
			avoidSubnets(ctx, e, box))
	}
	if err != nil {
		err = fmt.Errorf("prepare a temporary folder: %w", err)
		return nil, errors.Join(err, o.lock.Release(), os.RemoveAll(box.Path()))
	}

	o.release = Supervise(ctx, e, box)
	ctx, o.stop = context.WithCancel(context.WithoutCancel(ctx))
	o.holding.Go(func() { o.holdClients(ctx) })
	return o, nil
}

// holdClients stays connected to the traffic client of each copy until ctx ends. A client ends without that connection.
func (o *Owner) holdClients(ctx context.Context) {
	var held sync.Map // by the name of the copy
	for stoppable.Sleep(ctx, holdInterval) == nil {
		projects, _ := o.engine.Projects(ctx) // the next round tries again
		for name, state := range projects {
			if !o.Sandbox.Has(name) {
				continue
			}
			if _, isHeld := held.LoadOrStore(name, true); isHeld {
				continue
			}

			o.holding.Go(func() {
				defer held.Delete(name)
				if connection, err := helper.DialIn(ctx, o.engine, state, name, engine.HelperClient); err == nil {
					_ = client.Dial(connection).Hold(ctx) // it also ends if the client is recreated
					_ = connection.Close()
				}
			})
		}
	}
}

// End removes the copies with their volumes and images, and the sandbox's folder, even if ctx has ended. It leaves
// the copies that the user has asked to keep. What it cannot remove is abandoned, so a later command tries again.
func (o *Owner) End(ctx context.Context, show launch.Show) error {
	o.stop()
	o.holding.Wait()
	o.release()
	if err := o.lock.Abandon(); err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), removalTimeout)
	defer cancel()
	group, err := Find(ctx, o.engine, o.Sandbox)
	if err != nil {
		return removalError(o.Sandbox, err)
	}
	if group.isKept() {
		return nil
	}
	return group.Remove(ctx, o.engine, show)
}
