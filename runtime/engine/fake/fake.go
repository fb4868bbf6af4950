// Package fake is an in-memory container engine for tests. It keeps state and returns errors as a real engine does, and
// passes the same tests as Docker (engine/contract).
//
//	e := fake.New(fake.Options{})
//	defer e.Close()
//	id, err := e.CreateContainer(ctx, spec)
//	e.Exit(id, 137)                    // its process ends, as if killed from outside
//	e.PutNetwork(engine.Network{...})  // created by another tool
//
// Containers run a Program. The default one is a shell with a few commands, so most tests need no Program of their own.
// With Options.Intercept, a test can make any call that changes something fail, or lose its response.
package fake

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/netip"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Options configure the engine and what runs in it. The zero value is a Docker engine on which every image exists.
type Options struct {
	// Images are the existing images. nil means all.
	Images []string
	// Registry contains the images that can be pulled.
	Registry []string
	// Program runs the commands of containers. nil means Shell.
	Program Program
	// Intercept is called before each call that changes something. If it returns before, the call fails with that
	// error. If it returns after, the change is made but its response is lost. It may be called concurrently.
	Intercept func(ctx context.Context, call Call) (before, after error)
	// TakenPorts are host ports that are in use outside the engine.
	TakenPorts []uint16
	// Info is the engine's description of itself. Missing fields are filled in.
	Info engine.Info
	// Now is the engine's clock. nil means time.Now.
	Now func() time.Time
}

// Call is a call that changes something.
type Call struct {
	N    int // from 1
	Name string
}

// Program runs a command in a container and returns its exit code. It must return soon after ctx is done, which happens
// when the container is stopped or killed.
type Program func(ctx context.Context, p Process) int

// Process is a command in a container: its first process or an exec.
type Process struct {
	Container engine.Container
	Spec      engine.ContainerSpec
	Command   []string // including the entry point
	Env       []string
	WorkDir   string
	Exec      bool // not the container's first process
	Stdin     io.Reader
	Stdout    io.Writer
	Stderr    io.Writer

	engine *Engine
}

// Engine is an in-memory container engine. It is safe for concurrent use.
type Engine struct {
	options Options

	mu         sync.Mutex
	next       int
	containers map[string]*box
	networks   map[string]*lan
	volumes    map[string]*volume
	images     map[string]*picture // by ID
	watchers   map[*watcher]bool
	calls      []Call
	busy, peak int
	touched    []string

	alive context.Context // ends with Close
	end   context.CancelFunc
	work  sync.WaitGroup // the processes in containers
}

// New returns an empty engine.
func New(options Options) *Engine {
	if options.Program == nil {
		options.Program = Shell
	}
	if options.Now == nil {
		options.Now = risingClock()
	}
	if options.Info == (engine.Info{}) {
		options.Info = engine.Info{Name: "docker", Version: "28.0.0", APIVersion: "1.48", OS: "linux", Arch: "x86_64", KernelVersion: "6.12.0",
			CgroupVersion: "2", CPUs: 4, MemoryBytes: 8 << 30, Address: "fake://"}
	}
	e := &Engine{options: options, containers: map[string]*box{}, networks: map[string]*lan{}, volumes: map[string]*volume{},
		images: map[string]*picture{}, watchers: map[*watcher]bool{}}
	e.alive, e.end = context.WithCancel(context.Background())
	for _, ref := range options.Images {
		e.addImage(ref, nil, nil)
	}
	return e
}

// Close ends all processes in the engine and waits for them.
func (e *Engine) Close() error {
	e.end()
	e.work.Wait()
	return nil
}

// Address returns the address of the engine.
func (e *Engine) Address() string { return e.options.Info.Address }

// Ping reports that the engine is available.
func (e *Engine) Ping(ctx context.Context) error { return ctx.Err() }

// Info returns the engine's description of itself.
func (e *Engine) Info(ctx context.Context) (engine.Info, error) { return e.options.Info, ctx.Err() }

// Calls returns the calls that changed something, or tried to, in order.
func (e *Engine) Calls() []Call {
	e.mu.Lock()
	defer e.mu.Unlock()
	return append([]Call(nil), e.calls...)
}

// Peak returns the highest number of concurrent changes so far.
func (e *Engine) Peak() int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.peak
}

// Touched returns the names of objects that were changed although ddsctl did not create them.
func (e *Engine) Touched() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return append([]string(nil), e.touched...)
}

// SetIntercept replaces Options.Intercept. nil lets every call succeed.
func (e *Engine) SetIntercept(f func(ctx context.Context, call Call) (before, after error)) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.options.Intercept = f
}

// change executes a call that changes something. It holds the lock while it calls do.
func (e *Engine) change(ctx context.Context, name string, do func() error) error {
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	e.mu.Lock()
	call := Call{len(e.calls) + 1, name}
	e.calls = append(e.calls, call)
	e.busy++
	e.peak = max(e.peak, e.busy)
	intercept := e.options.Intercept
	e.mu.Unlock()
	defer func() { e.mu.Lock(); e.busy--; e.mu.Unlock() }()
	var before, after error
	if intercept != nil {
		before, after = intercept(ctx, call)
	}
	if before != nil {
		return fmt.Errorf("%s: %w", name, before)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	err := do()
	if err == nil {
		err = after
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// id returns the engine's next ID, which looks like Docker's. The caller holds the lock.
func (e *Engine) id() string {
	e.next++
	sum := sha256.Sum256(fmt.Appendf(nil, "fake %d", e.next))
	return hex.EncodeToString(sum[:])
}

// guard records a change of an object that ddsctl did not create. The caller holds the lock.
func (e *Engine) guard(kind, name string, labels map[string]string) {
	if labels[engine.LabelLab] == "" {
		e.touched = append(e.touched, kind+" "+name)
	}
}

func short(id string) string { return id[:min(12, len(id))] }

var anywhere = netip.IPv4Unspecified()

// risingClock is like time.Now, but never returns the same time twice, as the coarse clock of Windows does.
func risingClock() func() time.Time {
	var mu sync.Mutex
	var last time.Time
	return func() time.Time {
		mu.Lock()
		defer mu.Unlock()
		last = last.Add(time.Nanosecond)
		if now := time.Now(); now.After(last) {
			last = now
		}
		return last
	}
}
