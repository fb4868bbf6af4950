package experiment

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// fingerprint identifies what a service runs.
type fingerprint map[aspect]part

// part identifies one aspect of a service.
type part struct {
	definition string            // its Compose settings
	files      map[string]string // the digests of its tracked files, by their paths in the repository
}

// survey finds what the services of one side run.
type survey struct {
	*fileReader

	lab   *labs.Lab
	store imageStore

	services map[string]fingerprint
	images   map[string]bool // those that the side runs or builds on, but does not build
}

// newSurvey returns a survey of the lab in the repository at root. untracked are paths relative to that.
func newSurvey(lab *labs.Lab, root string, untracked []string, store imageStore) *survey {
	return &survey{
		fileReader: newFileReader(root, untracked), lab: lab, store: store,
		services: map[string]fingerprint{}, images: map[string]bool{},
	}
}

func (s *survey) take(ctx context.Context) error {
	for name, service := range s.lab.Project.Services {
		image := part{files: map[string]string{}}
		s.addImage(ctx, &image, service, map[string]bool{})
		s.services[name] = fingerprint{inImage: image, inMount: s.mounts(ctx, service), inSetting: s.settings(service)}
	}

	for _, file := range s.lab.ComposeInputs() { // their contents are in the settings, but they may be untracked
		s.read(ctx, file, nil, map[string]string{})
	}
	return ctx.Err()
}

// addImage adds all that a service's image is made from, including the images of other services.
func (s *survey) addImage(ctx context.Context, to *part, service types.ServiceConfig, seen map[string]bool) {
	if seen[service.Name] {
		return
	}
	seen[service.Name] = true

	to.definition += s.encode(service.Image, service.Platform, service.Build)
	refs := []string{strings.TrimSuffix(service.Image, ":latest")}
	if service.Build != nil {
		refs = s.addBuild(ctx, to, service)
	}

	for _, ref := range refs {
		builders := s.buildersOf(ref, service)
		if builders == nil {
			s.images[ref] = true
		}
		for _, builder := range builders {
			s.addImage(ctx, to, builder, seen)
		}
	}
}

// buildersOf returns the services that build an image for another service.
func (s *survey) buildersOf(ref string, user types.ServiceConfig) (builders []types.ServiceConfig) {
	project := s.lab.Project
	for _, name := range project.ServiceNames() {
		if name != user.Name && slices.Contains(supply.NamesOf(project, name), ref) {
			builders = append(builders, project.Services[name])
		}
	}
	return builders
}

// addBuild adds the files that a service's build reads, and returns its base images.
func (s *survey) addBuild(ctx context.Context, to *part, service types.ServiceConfig) (bases []string) {
	b, in := service.Build, supply.InputsOf(s.lab.Project, service)
	if slices.ContainsFunc(in.Bases, func(base string) bool { return s.hasTriggers(ctx, base, service) }) {
		in.Sources = []string{b.Context}
	}

	dockerfile := cmp.Or(b.Dockerfile, "Dockerfile")
	keep := keptIn(b.Context, dockerfile)
	for _, source := range in.Sources {
		s.read(ctx, source, keep, to.files)
	}
	if !filepath.IsAbs(dockerfile) {
		dockerfile = filepath.Join(b.Context, dockerfile)
	}
	if b.DockerfileInline == "" {
		s.read(ctx, dockerfile, nil, to.files)
	}

	for folder := range maps.Values(b.AdditionalContexts) {
		s.read(ctx, folder, keptIn(folder, ""), to.files)
	}
	for _, ref := range b.Secrets {
		s.addObject(ctx, to, types.FileObjectConfig(s.lab.Project.Secrets[ref.Source]))
	}
	return in.Bases
}

// hasTriggers reports whether a base image may read files that the Dockerfile of a service does not name.
func (s *survey) hasTriggers(ctx context.Context, base string, user types.ServiceConfig) bool {
	builders := s.buildersOf(base, user)
	if builders == nil {
		return s.store.HasTriggers(ctx, base)
	}
	return slices.ContainsFunc(builders, func(builder types.ServiceConfig) bool {
		return supply.InputsOf(s.lab.Project, builder).HasTriggers
	})
}

// keptIn returns the filter of a build context's .dockerignore, or nil.
func keptIn(folder, dockerfile string) filter {
	if inside, err := filepath.Rel(folder, dockerfile); err == nil && filepath.IsAbs(dockerfile) {
		dockerfile = inside
	}
	keep, err := supply.ReadDockerignore(os.DirFS(folder), filepath.ToSlash(dockerfile))
	resolved, unresolved := filepath.EvalSymlinks(folder)
	if err != nil || unresolved != nil || keep == nil { // the build reports a mistake
		return nil
	}

	return func(path string, isFolder bool) bool {
		name, err := filepath.Rel(resolved, path)
		return err != nil || name == "." || keep(filepath.ToSlash(name), isFolder)
	}
}

func (s *survey) mounts(ctx context.Context, service types.ServiceConfig) part {
	project := s.lab.Project
	p := part{s.encode(service.Volumes, service.VolumesFrom, service.Configs, service.Secrets), map[string]string{}}

	for _, m := range service.Volumes {
		switch m.Type {
		case types.VolumeTypeBind:
			s.read(ctx, m.Source, nil, p.files)
		case types.VolumeTypeVolume:
			p.definition += s.encode(project.Volumes[m.Source])
		}
	}
	for _, ref := range service.Configs {
		s.addObject(ctx, &p, types.FileObjectConfig(project.Configs[ref.Source]))
	}
	for _, ref := range service.Secrets {
		s.addObject(ctx, &p, types.FileObjectConfig(project.Secrets[ref.Source]))
	}
	return p
}

// addObject adds a config or a secret.
func (s *survey) addObject(ctx context.Context, to *part, object types.FileObjectConfig) {
	to.definition += s.encode(object, object.Content, s.lab.Project.Environment[object.Environment])
	s.read(ctx, object.File, nil, to.files)
}

// settings covers all of a service that the other aspects leave.
func (s *survey) settings(service types.ServiceConfig) part {
	networks := map[string]types.NetworkConfig{}
	for key := range service.Networks {
		networks[key] = s.lab.Project.Networks[key]
	}

	service.Image, service.Platform, service.Build = "", "", nil
	service.Volumes, service.VolumesFrom, service.Configs, service.Secrets = nil, nil, nil, nil
	return part{definition: s.encode(service, networks)}
}

// encode returns Compose settings as a text, without the place of the lab's folder and of its repository.
func (s *survey) encode(settings ...any) string {
	inJSON := func(path string) string {
		text, _ := json.Marshal(path) // a string has no error
		return strings.Trim(string(text), `"`)
	}

	folder, _ := sandbox.Inside(s.root, s.lab.Source)
	text, _ := json.Marshal(settings) // they were read from files
	place := inJSON(filepath.Join(s.root, folder))
	anywhere := strings.ReplaceAll(string(text), inJSON(s.lab.Source), place)
	return strings.ReplaceAll(anywhere, inJSON(s.root), "")
}
