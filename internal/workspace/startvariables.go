package workspace

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// fileReader is an engine that can read a file of a container, also of a stopped one. A cluster cannot.
type fileReader interface {
	State(ctx context.Context, project string) (engine.State, error)
	ReadFile(ctx context.Context, id, name string) ([]byte, error)
}

// startVariables are the variables of the shell in which a lab was started. They are read when they are first needed.
type startVariables struct {
	engine  fileReader
	project string
	names   []string

	mu     sync.Mutex
	stored helper.StartVariables // Overridden is nil if it is unknown
}

// startVariablesOf returns nil if the lab has none.
func (ws *Workspace) startVariablesOf(l Lab) *startVariables {
	reader, canRead := ws.client.(fileReader)
	holder, found := variablesHolder(l.State)
	if !canRead || !found {
		return nil
	}

	return &startVariables{engine: reader, project: l.Name,
		names: strings.Split(holder.Labels[helper.StartVariablesLabel], ",")}
}

func variablesHolder(state engine.State) (engine.Container, bool) {
	for _, c := range state.Containers {
		if c.Helper() != "" && c.Labels[helper.StartVariablesLabel] != "" {
			return c, true
		}
	}

	return engine.Container{}, false
}

func (v *startVariables) read(ctx context.Context) (helper.StartVariables, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.stored.Values != nil {
		return v.stored, nil
	}

	state, err := v.engine.State(ctx, v.project) // the helper may have been replaced
	holder, found := variablesHolder(state)
	if err != nil || !found {
		return v.stored, err
	}

	load := func(file string, values *map[string]string) error {
		text, err := v.engine.ReadFile(ctx, holder.ID, file)
		if err != nil {
			return err
		}
		return json.Unmarshal(text, values)
	}
	err = load(helper.OverriddenVariablesFile, &v.stored.Overridden)
	if err == nil || errors.Is(err, engine.ErrNotFound) {
		err = load(helper.StartVariablesFile, &v.stored.Values)
	}
	if err != nil {
		return v.stored, hint.Wrap(fmt.Errorf("read the variables that %s was started with: %w", v.project, err),
			"set %s, and run `ddsctl lab apply %s`", strings.Join(v.names, ", "), v.project)
	}

	return v.stored, nil
}

// unset returns the names of those that this shell lacks.
func (v *startVariables) unset() []string {
	if v == nil {
		return nil
	}

	return slices.DeleteFunc(slices.Clone(v.names), func(name string) bool {
		_, set := os.LookupEnv(name)
		return set
	})
}

// variables returns the environment for the lab's files: this shell's, and that of the lab's start.
func (o Source) variables(ctx context.Context) (map[string]string, error) {
	shell := Variables()
	if o.started == nil || (o.shellFirst && len(o.started.unset()) == 0) {
		return shell, nil
	}

	started, err := o.started.read(ctx)
	if err != nil {
		return nil, err
	}
	for name, value := range started.Values {
		if _, set := shell[name]; !set || !o.shellFirst {
			shell[name] = value
		}
	}

	return shell, nil
}

// KeepVariables gives the source the variables of a lab's start, except for those that this shell sets. Call it before
// the source gets the lab's other options, because env files that the user has named now have priority too.
func (o *Source) KeepVariables(was Source) {
	o.started, o.shellFirst, o.envFilesFirst = was.started, true, len(o.EnvFiles) > 0
}

// usedVariables returns the variables of the environment that the containers of a lab depend on. It leaves out those
// that only a build, an inactive service or a comment mentions, because no container has their values.
func (o Source) usedVariables(ctx context.Context, ref string, lab *labs.Lab) (map[string]string, error) {
	environment, err := o.variables(ctx)
	names := mentionedVariables(lab, environment)
	if err != nil || len(names) == 0 {
		return nil, err
	}

	o.Lenient = true
	containersWith := func(environment map[string]string) (string, bool) {
		other, err := o.openWith(ctx, ref, environment)
		if err != nil {
			return "", false
		}
		return describeContainers(other)
	}
	want, _ := containersWith(environment)

	used := map[string]string{}
	for _, name := range names {
		other := maps.Clone(environment)
		delete(other, name)
		got, valid := containersWith(other)
		if !valid { // the files require it, but perhaps only for a build
			other[name] = environment[name] + "0"
			got, _ = containersWith(other)
		}

		switch {
		case got != want:
			used[name] = environment[name]
		case valid:
			environment = other // another variable may be its default
		}
	}

	return used, ctx.Err()
}

var identifier = lazyre.New(`[A-Za-z_]\w*`)

// mentionedVariables returns the sorted names in an environment that a lab's files contain, and those of Compose.
func mentionedVariables(lab *labs.Lab, environment map[string]string) []string {
	if lab.IsOriginal() { // it cannot read the environment
		return nil
	}

	words := map[string]bool{}
	for _, file := range slices.Compact(slices.Sorted(slices.Values(lab.InputFiles()))) {
		if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
			continue
		}
		text, _ := userfile.Read(file, userfile.Compose) // a mounted file may be private, but it has no variables
		for _, word := range identifier.FindAll(text, -1) {
			words[string(word)] = true
		}
	}
	delete(words, "PWD") // it always stands for the lab's folder

	return slices.DeleteFunc(slices.Sorted(maps.Keys(environment)), func(name string) bool {
		return !words[name] && !strings.HasPrefix(name, "COMPOSE_")
	})
}

// describeContainers returns a text that is equal for labs whose containers are equal. It reports whether the lab can
// be started.
func describeContainers(lab *labs.Lab) (string, bool) {
	desired, err := plan.Want(lab.Spec())
	if err != nil {
		return "", false
	}

	var text strings.Builder
	text.WriteString(desired.Lab)
	for _, s := range desired.Services {
		fmt.Fprintln(&text, s.Name, s.Scale, s.Hash)
	}
	for _, v := range desired.Volumes {
		fmt.Fprintln(&text, v.Name, v.Hash)
	}

	return text.String(), true
}
