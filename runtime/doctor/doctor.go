// Package doctor checks whether this machine can run labs, and suggests how to fix what is missing. Most initial
// problems with container tools are caused by the engine or by the host's configuration. The checks report them before
// a lab runs into them.
package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// State is the outcome of a check.
type State string

// The outcomes. Only Failed means that labs cannot run.
const (
	OK      State = "ok"
	Warning State = "warning"
	Failed  State = "failed"
	Skipped State = "skipped" // not checked, usually because an earlier check failed
)

// Result is the result of a check.
type Result struct {
	Check string `json:"check"`
	State State  `json:"state"`
	Text  string `json:"text"`           // the finding
	Next  string `json:"next,omitempty"` // how to fix it
}

// Engine contains the methods that the checks need of a container engine.
type Engine interface {
	Info(ctx context.Context) (engine.Info, error)
	Image(ctx context.Context, ref string) (engine.Image, error)
}

// Host contains what the checks need to know about the machine on which ddsctl runs.
type Host struct {
	// LookPath finds a program, like exec.LookPath.
	LookPath func(name string) (string, error)
	// FreeBytes returns the free space of the file system that contains path.
	FreeBytes func(path string) (uint64, error)
	TempDir   string
}

// The minimum requirements of a lab.
const (
	minAPI        = "1.41"
	minMemory     = 2 << 30
	minFree       = 512 << 20 // in the temporary folder
	baseImage     = "debian:trixie-slim"
	bootstrapTool = "mmdebstrap"
)

// Run runs all checks, in the order of their dependencies. connect connects to the engine.
func Run(ctx context.Context, host Host, connect func(context.Context) (Engine, error)) []Result {
	results := []Result{temporaryFiles(host)}

	eng, err := connect(ctx)
	var info engine.Info
	if err == nil {
		info, err = eng.Info(ctx)
	}
	if err != nil {
		results = append(results, Result{"engine", Failed, err.Error(), NextStep(err)})
		for _, name := range []string{"engine API", "engine platform", "engine memory", "control groups", "base image"} {
			results = append(results, Result{name, Skipped, "the engine does not respond", ""})
		}
		return results
	}
	return append(results, installation(info),
		apiVersion(info), platform(info), memory(info), controlGroups(info), base(ctx, host, eng, runtime.GOOS))
}

// Healthy reports whether no check failed.
func Healthy(results []Result) bool {
	for _, r := range results {
		if r.State == Failed {
			return false
		}
	}
	return true
}

func temporaryFiles(host Host) Result {
	const name = "temporary folder"
	free, err := host.FreeBytes(host.TempDir)
	switch {
	case err != nil:
		return Result{name, Warning, fmt.Sprintf("cannot read the free space of %s: %v", host.TempDir, err), ""}
	case free < minFree:
		return Result{name, Warning, fmt.Sprintf("%s free in %s", gib(int64(free)), host.TempDir),
			"ddsctl prepares images there: free some space"}
	}
	return Result{name, OK, fmt.Sprintf("%s free in %s", gib(int64(free)), host.TempDir), ""}
}

// NextStep returns the hint of an error for a Result, without the advice to run these checks.
func NextStep(err error) string { return hint.Without(err, hint.Doctor) }

func installation(info engine.Info) Result {
	text := strings.TrimSpace(fmt.Sprintf("%s %s at %s", info.Name, info.Version, info.Address))
	if err := cmp.Or(diagnosis.Snap(info), diagnosis.Remap(info)); err != nil {
		return Result{"engine", Failed, text + ": " + err.Error(), NextStep(err)}
	}
	return Result{"engine", OK, text, ""}
}

func apiVersion(info engine.Info) Result {
	if older(info.APIVersion, minAPI) {
		return Result{"engine API", Failed, "version " + info.APIVersion, "ddsctl needs Engine API " + minAPI + " or later (Docker 20.10): update the engine"}
	}
	return Result{"engine API", OK, "version " + info.APIVersion, ""}
}

func platform(info engine.Info) Result {
	text := info.OS + "/" + info.Arch + ", kernel " + info.KernelVersion
	if info.OS != "linux" {
		return Result{"engine platform", Failed, text, "labs are Linux containers: switch the engine to Linux containers"}
	}
	return Result{"engine platform", OK, text, ""}
}

func memory(info engine.Info) Result {
	text := fmt.Sprintf("%s, %d CPUs", gib(info.MemoryBytes), info.CPUs)
	if info.MemoryBytes < minMemory {
		return Result{"engine memory", Warning, text, "most labs need 1.5 GiB: give the engine's virtual machine more memory"}
	}
	return Result{"engine memory", OK, text, ""}
}

func controlGroups(info engine.Info) Result {
	if info.Rootless {
		return Result{"control groups", Warning, "version " + info.CgroupVersion + ", rootless engine",
			diagnosis.LimitsAdvice}
	}
	return Result{"control groups", OK, "version " + info.CgroupVersion, ""}
}

func base(ctx context.Context, host Host, eng Engine, goos string) Result {
	const name = "base image"
	_, err := eng.Image(ctx, baseImage)
	switch {
	case err == nil:
		return Result{name, OK, baseImage + " is available", ""}
	case !errors.Is(err, engine.ErrNotFound):
		return Result{name, Warning, err.Error(), NextStep(err)}
	case goos != "linux": // the tool exists only there
		return Result{name, OK, baseImage + " is not available yet; it will be pulled from Docker Hub", ""}
	}
	if _, err := host.LookPath(bootstrapTool); err != nil {
		return Result{name, Warning, baseImage + " is not available yet; it will be pulled from Docker Hub",
			"if no registry can be reached, install the package " + bootstrapTool + ": it creates the image from Debian packages"}
	}
	return Result{name, OK, baseImage + " is not available yet; it will be pulled, or created by " + bootstrapTool, ""}
}

func gib(n int64) string { return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30)) }

// older compares API versions such as 1.41 number by number. It returns false if a version is invalid.
func older(version, than string) bool {
	a, b := strings.Split(version, "."), strings.Split(than, ".")
	for i := range min(len(a), len(b)) {
		x, errX := strconv.Atoi(a[i])
		y, errY := strconv.Atoi(b[i])
		if errX != nil || errY != nil {
			return false
		}
		if x != y {
			return x < y
		}
	}
	return len(a) < len(b)
}
