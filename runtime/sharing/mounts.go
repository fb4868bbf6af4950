package sharing

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// systemFolders have the files of the operating system. A project that mounts them means those of the engine's machine.
var systemFolders = []string{"/boot", "/dev", "/etc", "/lib", "/proc", "/run", "/sys", "/usr", "/var/lib", "/var/log",
	"/var/run"}

// Mounts are the bind mounts of a project that are meant to have files of this machine.
type Mounts struct {
	project *types.Project
	box     sandbox.Sandbox
	all     []mount
}

type mount struct {
	service, source string
	// question is about the source or, if that has no files, about a folder that contains it.
	question question
}

// MountsOf returns the mounts to check. box is the sandbox of a private copy, whose mounts must have been copied.
func MountsOf(project *types.Project, box sandbox.Sandbox) Mounts {
	m := Mounts{project: project, box: box}
	for _, name := range slices.Sorted(maps.Keys(project.Services)) {
		for _, v := range project.Services[name].Volumes {
			source := paths.Resolve(project.WorkingDir, v.Source)
			isKnown := slices.ContainsFunc(m.all, func(other mount) bool { return other.source == source })
			if v.Type != types.VolumeTypeBind || isKnown || m.isOfSystem(source) {
				continue
			}

			if q := m.questionFor(source); len(q.Sample) > 0 {
				m.all = append(m.all, mount{service: name, source: source, question: q})
			}
		}
	}

	return m
}

// Empty reports whether there is nothing to check.
func (m Mounts) Empty() bool { return len(m.all) == 0 }

func within(folder, path string) bool {
	_, inside := sandbox.Inside(folder, path)
	return folder != "" && inside
}

// isOwn reports whether a path belongs to the project or to its copy.
func (m Mounts) isOwn(path string) bool {
	return within(m.project.WorkingDir, path) || m.isCopied(path)
}

func (m Mounts) isCopied(path string) bool { return within(m.box.Path(), path) }

func (m Mounts) isOfSystem(path string) bool {
	overlaps := func(folder string) bool { return within(folder, path) || within(path, folder) }
	isDrive := within("/run/media", path)
	return !m.isOwn(path) && !isDrive && slices.ContainsFunc(systemFolders, overlaps)
}

func (m Mounts) questionFor(path string) question {
	sample, parent := Sample(path), filepath.Dir(path)
	if len(sample) == 0 && parent != path && m.isOwn(parent) {
		return m.questionFor(parent)
	}

	return question{Path: path, Sample: sample}
}

// Check returns an error if the project would run without its files. The warnings are about mounts that the engine does
// not share either, but with which the project may work: an empty folder for data, or files that the engine's machine
// has itself. A private copy is measured, so it must get all files.
func (m Mounts) Check(ctx context.Context, p Probe) (warnings []string, err error) {
	questions := make([]question, len(m.all))
	for i, mount := range m.all {
		questions[i] = mount.question
	}
	findings, err := p.ask(ctx, questions)
	if err != nil {
		return m.Unchecked(ctx, err)
	}

	for i, mount := range m.all {
		// No other machine has files at a copy's random path, but the copy's nodes may be changing them.
		isChanging := findings[i] == Other && m.isCopied(mount.source)
		if findings[i] == Same || isChanging {
			continue
		}

		problem, remedy := m.problem(mount, findings[i]), m.remedy(mount, p.Address)
		if m.needs(mount, findings[i]) {
			return nil, hint.Wrap(errors.New(problem), "%s", remedy)
		}
		warnings = append(warnings, problem+"\n"+remedy)
	}
	return warnings, nil
}

// Unchecked is the result of a check that could not run.
func (m Mounts) Unchecked(ctx context.Context, cause error) (warnings []string, err error) {
	err = fmt.Errorf("cannot check whether the container engine sees the mounted files: %w", cause)
	if m.box != "" || ctx.Err() != nil {
		return nil, err
	}
	return []string{err.Error()}, nil
}

// needs reports whether the project must not start with what the engine has in place of a mount.
func (m Mounts) needs(mount mount, finding Finding) bool {
	if isEmpty(mount.source) {
		return false
	}
	return m.box != "" || (finding == Nothing && m.isOwn(mount.source))
}

// isEmpty reports whether a path is missing, or a folder without entries.
func isEmpty(path string) bool {
	info, err := os.Stat(path)
	return err != nil || (info.IsDir() && len(Entries(path)) == 0)
}

func (m Mounts) problem(mount mount, finding Finding) string {
	what := quote.Path(mount.source)
	if m.isCopied(mount.source) {
		what = "the private copy in " + quote.Path(filepath.Dir(m.box.Path()))
	}

	result := "would get an empty folder instead"
	switch {
	case isEmpty(mount.source):
		result = "would write its files on the engine's machine instead"
	case finding == Other:
		result = "would get the files that the engine's machine has at that path"
	}
	return fmt.Sprintf("the container engine cannot see %s, so %s %s", what, mount.service, result)
}

func (m Mounts) remedy(mount mount, address string) string {
	const share = "(Colima: `mounts` in `colima start --edit`; Docker Desktop: Settings > Resources > File sharing; " +
		"Podman: `podman machine init --volume`)"

	switch {
	case !strings.HasPrefix(address, "unix://") && !strings.HasPrefix(address, "npipe://"):
		return "if the engine at " + address + " is on another machine, run ddsctl there, or replace the mount with " +
			"`configs` or a `build`, which are sent to the engine"
	case m.isCopied(mount.source):
		return "set TMPDIR to a folder that the engine sees, or share your home folder with its virtual machine " +
			share
	}
	return "move the files to a folder that the engine sees, such as your home folder, or share theirs with its " +
		"virtual machine " + share
}
