package live

import (
	"context"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// learnTimeout limits the wait for the engine or the traffic client, which a fault may have paused.
const learnTimeout = 3 * time.Second

// knownSecrets are those of a handle.
type knownSecrets struct {
	once   sync.Once
	filter *redact.Filter

	containers sync.Map // the IDs of those whose secrets the filter has
	workloads  sync.Map // the names of those whose secrets the filter has
}

// Secrets returns the filter that the handle applies to all text from the lab. It knows the secrets in the lab's files
// and containers, and goes on learning those of new containers and workloads.
func (l *Lab) Secrets(ctx context.Context) *redact.Filter {
	if state, err := l.State(ctx); err == nil { // otherwise the lab yields no text
		l.learnContainers(ctx, state)
	}
	return l.filter()
}

// filter returns the filter without asking the engine.
func (l *Lab) filter() *redact.Filter {
	l.secrets.once.Do(func() {
		l.secrets.filter = l.Definition.Secrets()
		if l.Definition != nil && l.Definition.Format != nil {
			for _, declared := range l.Definition.Format.Workloads {
				if len(declared.Variables()) == 0 { // another shell may have given it other values
					l.secrets.workloads.Store(declared.WithDefaults().Name, true)
				}
			}
		}
	})
	return l.secrets.filter
}

func (l *Lab) learnContainers(ctx context.Context, state engine.State) {
	for _, c := range state.Containers {
		if c.Helper() == "" {
			l.learnContainer(ctx, c.ID)
		}
	}
}

// learnContainer adds what a container has really got. The files may have changed since its start, or be gone.
func (l *Lab) learnContainer(ctx context.Context, id string) {
	hasFixedFiles := l.Definition != nil && l.Definition.Source == labs.SourceCatalogue
	if _, known := l.secrets.containers.Load(id); known || hasFixedFiles {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, learnTimeout)
	defer cancel()
	made, err := l.engine.Made(ctx, id)
	if err == nil {
		labs.AddSecretsOf(made, l.filter())
	}
	if ctx.Err() == nil { // otherwise the next use asks again
		l.secrets.containers.Store(id, true)
	}
}

// learnWorkload adds the secrets of a running workload, which another process may have started.
func (l *Lab) learnWorkload(ctx context.Context, name string) {
	if _, known := l.secrets.workloads.LoadOrStore(name, true); known {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, learnTimeout)
	defer cancel()
	if c, err := l.Traffic(ctx); err == nil { // the Snapshot reports a client that does not respond
		_, _ = c.Show(ctx, false)
	}
}

// filtered returns a Snapshot without secrets.
func (l *Lab) filtered(ctx context.Context, s telemetry.Snapshot) telemetry.Snapshot {
	secrets := l.filter()
	for _, n := range s.Nodes {
		l.learnContainer(ctx, n.ID)
	}
	for _, t := range s.Traffic {
		l.learnWorkload(ctx, t.Workload)
	}
	return s.Filtered(secrets)
}

// unmasked returns a fault that also selects an operation whose name comes from a filtered Snapshot.
func unmasked(spec fault.Spec) fault.Spec {
	const param = "operation"
	if strings.Contains(spec.Params[param], redact.Mask) {
		spec.Params = maps.Clone(spec.Params)
		spec.Params[param] = strings.ReplaceAll(spec.Params[param], redact.Mask, "*")
	}
	return spec
}
