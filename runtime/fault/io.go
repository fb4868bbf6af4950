package fault

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const kindIO = "io"

// fileIO delays the file accesses of a node's programs, or makes them fail. A program beside the node stops them before they reach the kernel.
// No fault limits a disk's bandwidth, because engines set such limits only when they create a container.
type fileIO struct{ companion }

// ioRole needs DAC_OVERRIDE to read in /proc which files the programs of other users have opened.
var ioRole = companion{role: "fileio", capabilities: []string{capPtrace, "DAC_OVERRIDE"}}

var (
	ioErrors   = []string{"eio", "enospc", "erofs"}
	ioAccesses = []string{"read", "write", "sync"}
)

func (fileIO) Help() Help {
	return Help{Name: kindIO, On: OnNodes, Summary: "delay the reads and writes of files in a node, or make them fail",
		Params: []Param{
			{Name: "delay", Usage: "delay of each access, such as 20ms"},
			{Name: "fail", Usage: "how accesses fail: eio (input/output error), enospc (no space left) or erofs (read-only file system)"},
			{Name: "on", List: true, Usage: "only read, write or sync, or several of them with commas (default: all)"},
			{Name: "path", Usage: "only files in this folder of the node, for example that of a volume", Default: "/"},
			{Name: "probability", Usage: "probability for each access, such as 5%", Default: "100%"},
		},
		Presets: [][]string{{"--delay", "20ms"}, {"--on", "sync", "--delay", "200ms"}, {"--fail", "eio", "--on", "write"}},
		Example: "io mysql --on sync --delay 200ms --path /var/lib/mysql"}
}

func (fileIO) Traits() Traits {
	return Traits{Traces: true, Effect: "file access on NODE is slow or fails"}
}

func (fileIO) resembles(p Params) string {
	if p["fail"] == "enospc" {
		return kindDisk
	}
	return kindIO
}

// words returns the arguments that describe the fault.
func (k fileIO) words(p Params) ([]string, error) {
	delay, err := p.duration("delay", 0)
	if err != nil {
		return nil, err
	}
	probability, err := p.probability("probability", 1)
	if err != nil {
		return nil, err
	}
	fail, folder := p["fail"], p["path"]
	switch {
	case delay == 0 && fail == "":
		return nil, hint.Wrap(errors.New("io needs --delay or --fail"), "for example: ddsctl fault inject %s", k.Help().Example)
	case delay > wire.MaxDelay:
		return nil, fmt.Errorf("io: delay %v is longer than %v", delay, wire.MaxDelay)
	case fail != "" && !slices.Contains(ioErrors, fail):
		return nil, p.wrong("fail", "one of "+strings.Join(ioErrors, ", "))
	case folder != "" && !path.IsAbs(folder):
		return nil, p.wrong("path", "an absolute path in the node, such as /data")
	}
	words := []string{"--delay", delay.String(), "--probability", strconv.FormatFloat(probability, 'g', -1, 64)}
	if fail != "" {
		words = append(words, "--fail", fail)
	}
	if folder != "" {
		words = append(words, "--folder", path.Clean(folder))
	}
	if p["on"] != "" {
		for access := range strings.SplitSeq(p["on"], ",") {
			if !slices.Contains(ioAccesses, access) {
				return nil, p.wrong("on", strings.Join(ioAccesses, ", ")+", or several of them with commas")
			}
		}
		words = append(words, "--on", p["on"])
	}
	return words, nil
}

func (k fileIO) validate(p Params) error {
	_, err := k.words(p)
	return err
}

// errFollowed means that only one of two faults can follow the node's programs at a time.
func errFollowed(kind, other string) error {
	return hint.Wrap(fmt.Errorf("%s: the node has a fault of the kind %s, and both would have to control its programs", kind, other),
		"heal that one first: `ddsctl fault list` shows its ID")
}

func (fileIO) Before(node engine.Detail, _ Params, standing []Standing) (Before, error) {
	if len(of(kindClock, standing)) > 0 {
		return Before{}, errFollowed(kindIO, kindClock)
	}
	return ioRole.before(kindIO, node, standing)
}

func (k fileIO) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, _ []Standing) error {
	words, err := k.words(p)
	if err != nil {
		return err
	}
	return ioRole.start(ctx, e, node, before.For, words)
}

// observe checks that all programs of the node are followed, and that one of their accesses was affected.
func (fileIO) observe(ctx context.Context, e Engine, node engine.Detail, _ Params, _ Before) wire.Verdict {
	return ioRole.observe(ctx, e, node, 0, nil)
}
