package supply

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/moby/buildkit/frontend/dockerfile/command"
	"github.com/moby/buildkit/frontend/dockerfile/parser"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Inputs are what a service's image is built from, apart from its Dockerfile and its additional contexts.
type Inputs struct {
	// Bases are the images that the build starts from or copies from, without the tag latest.
	Bases []string
	// Sources are the absolute paths in the build context that the Dockerfile reads. If an instruction leaves a doubt,
	// they include the whole context.
	Sources []string
	// HasTriggers is true if the Dockerfile has ONBUILD instructions, which read the contexts of derived images.
	HasTriggers bool
}

// InputsOf returns the inputs of a service that has a `build` section. The build reports a mistake in its files.
func InputsOf(project *types.Project, service types.ServiceConfig) Inputs {
	unknown := Inputs{Sources: []string{service.Build.Context}, HasTriggers: true}

	var r Request
	r.Build, r.Secrets = section(project, service.Build)
	spec, err := newCall(New(nil, Options{}), nil).specOf(r)
	if err != nil {
		return unknown
	}
	text, err := userfile.ReadIn(spec.Context, cmp.Or(spec.Dockerfile, "Dockerfile"), userfile.Compose)
	if err != nil {
		return unknown
	}
	parsed, err := parser.Parse(bytes.NewReader(text))
	if err != nil {
		return unknown
	}

	var in Inputs
	for _, base := range bases(text, spec) {
		if spec.Contexts[base.ref] == nil {
			in.Bases = append(in.Bases, withoutLatest(base.ref))
		}
	}
	for _, node := range parsed.AST.Children {
		in.HasTriggers = in.HasTriggers || strings.EqualFold(node.Value, command.Onbuild)
		for _, source := range sourcesOf(node) {
			in.Sources = append(in.Sources, pathsOf(service.Build.Context, source)...)
		}
	}
	return in
}

// sourcesOf returns what an instruction reads from the build context, as it is written.
func sourcesOf(node *parser.Node) (sources []string) {
	isFromImage := func(flag string) bool { return strings.HasPrefix(flag, "--from=") }
	isElsewhere := func(word string) bool { return strings.HasPrefix(word, "<<") || strings.Contains(word, "://") }

	switch name, words := strings.ToLower(node.Value), wordsOf(node); {
	case name == command.Copy, name == command.Add:
		if len(words) > 0 && !slices.ContainsFunc(node.Flags, isFromImage) {
			sources = slices.DeleteFunc(words[:len(words)-1], isElsewhere)
		}
	case name == command.Run:
		for _, flag := range node.Flags {
			if options, isMount := strings.CutPrefix(flag, "--mount="); isMount {
				sources = append(sources, mountedSource(options)...)
			}
		}
	}
	return sources
}

// mountedSource returns the part of the build context that a RUN instruction mounts, if any.
func mountedSource(options string) []string {
	fields := map[string]string{}
	for field := range strings.SplitSeq(options, ",") {
		key, value, _ := strings.Cut(field, "=")
		fields[key] = value
	}

	if fields["from"] != "" || slices.Contains([]string{"cache", "tmpfs", "secret", "ssh"}, fields["type"]) {
		return nil
	}
	return []string{cmp.Or(fields["source"], fields["src"], ".")}
}

// pathsOf returns the files that a source names. It returns the whole context for a source that has a variable, leads
// through a symbolic link or matches nothing.
func pathsOf(folder, source string) []string {
	whole := []string{folder}
	resolved, err := filepath.EvalSymlinks(folder)
	if err != nil || strings.ContainsAny(source, `$"'\`) || strings.Contains(source, "**") {
		return whole
	}

	matches, _ := filepath.Glob(filepath.Join(resolved, filepath.FromSlash(path.Join("/", source))))
	isIndirect := func(match string) bool {
		target, err := filepath.EvalSymlinks(match)
		return err != nil || target != match
	}
	if len(matches) == 0 || slices.ContainsFunc(matches, isIndirect) {
		return whole
	}
	return matches
}

// HasTriggers reports whether an image may have ONBUILD instructions. It pulls an image that is missing.
func (s *Supply) HasTriggers(ctx context.Context, ref string) bool {
	if isDdsctls(ref) {
		return false
	}

	ids, err := s.Ensure(ctx, []Request{{Ref: ref}}, nil)
	if err != nil {
		return true
	}
	steps, err := s.engine.ImageHistory(ctx, ids[ref])
	return err != nil || slices.ContainsFunc(steps, func(step string) bool { return strings.Contains(step, "ONBUILD") })
}

// originKeeper is an engine that can tell the images of a registry from those that were built or loaded.
type originKeeper interface {
	WasPulled(ctx context.Context, ref string) (bool, error)
}

// MayBeLocal reports whether the engine has an image that is not known to come from ddsctl or from a registry.
func (s *Supply) MayBeLocal(ctx context.Context, ref string) (bool, error) {
	if isPinned := strings.Contains(ref, "@"); isPinned || isDdsctls(ref) {
		return false, nil
	}

	if _, err := s.engine.Image(ctx, ref); errors.Is(err, engine.ErrNotFound) {
		return false, nil // it will be pulled
	} else if err != nil {
		return false, err
	}
	keeper, keepsOrigins := s.engine.(originKeeper)
	if !keepsOrigins {
		return true, nil
	}
	wasPulled, err := keeper.WasPulled(ctx, ref)
	return !wasPulled, err
}

func isDdsctls(ref string) bool { return images.IsOwn(ref) || ref == Base }
