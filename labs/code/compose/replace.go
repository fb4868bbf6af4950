package compose

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// replacement is a file of Input.Replace that the engine or compose-go would read from disk.
type replacement struct {
	name     string // slash-separated, inside the folder
	from, to string // absolute
}

// replaceOnDisk points the mounts, builds and variable files of a project at the replacements of their files.
func (l *loading) replaceOnDisk(project *types.Project) error {
	for _, name := range slices.Sorted(maps.Keys(l.folder.replace)) {
		other := l.folder.replace[name]
		r := replacement{name: name, from: l.folder.absolute(name), to: l.folder.absolute(other)}
		if l.folder.fsys != nil || !l.folder.exists(other) { // a supplied one is not on disk
			continue
		}
		if err := l.folder.check(other); err != nil {
			return err
		}

		for _, services := range []types.Services{project.Services, project.DisabledServices} {
			for key, service := range services {
				used := []bool{r.inVariableFiles(&service), r.inMounts(&service, l.folder.exists(name))}
				if r.inBuild(&service, l.folder.exists(name)) || slices.Contains(used, true) {
					services[key], l.folder.replaced[name] = service, true
				}
			}
		}
	}
	return nil
}

func (r replacement) is(name string) bool {
	inside, ok := paths.Host.Inside(name, r.from)
	return ok && inside == "."
}

func (r replacement) inVariableFiles(s *types.ServiceConfig) (used bool) {
	for i, file := range s.EnvFiles {
		if r.is(file.Path) {
			s.EnvFiles[i].Path, used = r.to, true
		}
	}
	for i, file := range s.LabelFiles {
		if r.is(file) {
			s.LabelFiles[i], used = r.to, true
		}
	}
	return used
}

// inMounts mounts the replacement over a file in a mounted folder. That needs the original as its mount point.
func (r replacement) inMounts(s *types.ServiceConfig, hasOriginal bool) (used bool) {
	for i, m := range s.Volumes {
		inside, ok := paths.Host.Inside(m.Source, r.from)
		target := path.Join(m.Target, inside)
		hides := func(other types.ServiceVolumeConfig) bool {
			return len(other.Target) > len(m.Target) && strings.HasPrefix(target+"/", other.Target+"/")
		}

		switch {
		case m.Type != types.VolumeTypeBind || !ok:
		case r.is(m.Source):
			s.Volumes[i].Source, used = r.to, true
		case hasOriginal && !slices.ContainsFunc(s.Volumes, hides):
			m.Source, m.Target = r.to, target
			s.Volumes, used = append(s.Volumes, m), true
		}
	}
	return used
}

func (r replacement) inBuild(s *types.ServiceConfig, hasOriginal bool) (used bool) {
	b := s.Build
	if b == nil || !hasOriginal {
		return false
	}

	sources := []string{b.Context, paths.Resolve(b.Context, b.Dockerfile)}
	sources = slices.AppendSeq(sources, maps.Values(b.AdditionalContexts))
	used = slices.ContainsFunc(sources, func(source string) bool {
		_, inside := paths.Host.Inside(source, r.from)
		return inside
	})
	if used {
		s.Build = extension.WithReplacement(b, r.from, r.to)
	}
	return used
}

// requireReplaced refuses a replacement without effect.
func (l *loading) requireReplaced() error {
	for _, name := range slices.Sorted(maps.Keys(l.folder.replace)) {
		if !l.folder.replaced[name] {
			err := fmt.Errorf("the variant cannot replace %s: no service would get %s", name, l.folder.replace[name])
			return hint.Wrap(err,
				"`files` replaces a config, a secret, a file with variables, or an existing file in a mount or a build")
		}
	}
	return nil
}

// requireOriginal refuses the replacement of a file that compose-go reads from disk by its own name.
func (l *loading) requireOriginal(name string) error {
	if !l.folder.isReplaced(name) {
		return nil
	}
	return fmt.Errorf("a variant cannot replace %s, which `include`, `extends` or `env_file` reads: "+
		"put the change into the variant's `compose` file", l.shown(name))
}
