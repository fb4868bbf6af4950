package fault

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strconv"

	"github.com/docker/go-units"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const kindStress = "stress"

// stress uses up processor time, memory or disk bandwidth in a node: with a script if its image has a shell, otherwise with ddsctl's own
// program.
type stress struct{}

const stressRole = guest("stress")

// maxThreads limits --cpu and --io.
const maxThreads = 256

func (stress) Help() Help {
	return Help{Name: kindStress, On: OnNodes,
		Summary: "compete with a node's processes for CPU time, memory or disk",
		Params: []Param{
			{Name: "cpu", Usage: "number of threads that compute all the time"},
			{Name: "memory", Usage: "memory to occupy, such as 64m"},
			{Name: "io", Usage: "number of threads that write to the disk all the time"},
			{Name: "path", Usage: "folder in the node that --io writes to, for example that of a volume", Default: "/"},
		},
		Presets: [][]string{{"--cpu", "2"}, {"--memory", "64m"}, {"--io", "1"}},
		Example: "stress redis-2 --cpu 2 --memory 64m --for 20s"}
}

func (stress) Traits() Traits { return Traits{Effect: "NODE is busy with other work"} }

func (stress) resembles(p Params) string {
	switch {
	case p["memory"] != "":
		return kindMemory
	case p["io"] != "":
		return kindIO
	}
	return kindCPU
}

func (stress) threads(p Params, name string) (int, error) {
	if p[name] == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(p[name])
	if err != nil || n < 1 || n > maxThreads {
		return 0, p.wrong(name, fmt.Sprintf("a number of threads between 1 and %d", maxThreads))
	}
	return n, nil
}

// load returns the arguments that describe the load.
func (s stress) load(p Params) ([]string, error) {
	var words []string
	for _, name := range []string{"cpu", "io"} {
		n, err := s.threads(p, name)
		if err != nil {
			return nil, err
		}
		if n > 0 {
			words = append(words, "--"+name, strconv.Itoa(n))
		}
	}
	memory, err := p.bytes("memory", 0)
	if err != nil {
		return nil, err
	}
	if memory > 0 {
		words = append(words, "--memory", strconv.FormatInt(memory, 10))
	}
	if len(words) == 0 {
		return nil, hint.Wrap(errors.New("stress needs --cpu, --memory or --io"), "for example: ddsctl fault inject %s", s.Help().Example)
	}
	if folder := p["path"]; folder != "" {
		if !path.IsAbs(folder) {
			return nil, p.wrong("path", "an absolute path in the node, such as /data")
		}
		words = append(words, "--folder", folder)
	}
	return words, nil
}

func (s stress) validate(p Params) error {
	_, err := s.load(p)
	return err
}

func (stress) Before(node engine.Detail, p Params, _ []Standing) (Before, error) {
	if memory, err := p.bytes("memory", 0); err == nil && node.MemoryBytes > 0 && memory >= node.MemoryBytes {
		return Before{}, hint.Wrap(fmt.Errorf("stress: the node is limited to %s, so the kernel would end a process that occupies %s",
			units.BytesSize(float64(node.MemoryBytes)), p["memory"]), "use a lower value for --memory")
	}
	return stressRole.before(kindStress, node)
}

func (s stress) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, _ []Standing) error {
	err := s.start(ctx, e, node, p, before)
	if err != nil && hint.Of(err) == "" && isReadOnly(err) {
		return hint.Wrap(err, "choose a folder in the node that can be written to, such as that of a volume: --path")
	}
	return err
}

func (s stress) start(ctx context.Context, e Engine, node engine.Detail, p Params, before Before) error {
	if err := s.startInShell(ctx, e, node, p, before); !errors.Is(err, errNoProgram) {
		return err
	}
	words, err := s.load(p)
	if err != nil {
		return err
	}
	return stressRole.start(ctx, e, node, before, before.For, words)
}

func (s stress) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, _ []Standing) error {
	if node.Running() && node.Phase != engine.PhasePaused {
		if found, err := s.stopInShell(ctx, e, node, before); found || err != nil {
			return err
		}
	}
	_, err := stressRole.stop(ctx, e, node, before)
	return err
}

func (stress) Holds(node engine.Detail, _ Params, before Before) wire.Verdict {
	return unlessRestarted(node, before)
}

// observe reads the kernel's counters of the processes in the node.
func (s stress) observe(ctx context.Context, e Engine, node engine.Detail, p Params, before Before) wire.Verdict {
	if node.Phase != engine.PhasePaused {
		if verdict, ok := s.inShell(ctx, e, node, p, before); ok {
			return verdict
		}
	}
	words, err := s.load(p)
	if err != nil {
		return wire.Unknown
	}
	return stressRole.observe(ctx, e, node, before, words)
}
