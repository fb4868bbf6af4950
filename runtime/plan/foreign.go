package plan

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// Names returns the names that the desired state needs in the engine: the ones it creates, and those of external
// networks and volumes, which must already exist.
func (d Desired) Names() engine.Names {
	var names engine.Names
	for _, n := range d.Networks {
		names.Networks = append(names.Networks, n.Name)
	}
	for _, v := range d.Volumes {
		names.Volumes = append(names.Volumes, v.Name)
	}
	for _, s := range d.Services {
		for number := 1; number <= s.Scale; number++ {
			names.Containers = append(names.Containers, s.containerName(number))
		}
	}
	return names
}

func ours(labels map[string]string) bool { return labels[engine.LabelLab] != "" }

// Own returns the objects of a project that ddsctl created.
func Own(actual engine.State) engine.State {
	return engine.State{
		Containers: slices.DeleteFunc(slices.Clone(actual.Containers), func(c engine.Container) bool { return !ours(c.Labels) }),
		Networks:   slices.DeleteFunc(slices.Clone(actual.Networks), func(n engine.Network) bool { return !ours(n.Labels) }),
		Volumes:    slices.DeleteFunc(slices.Clone(actual.Volumes), func(v engine.Volume) bool { return !ours(v.Labels) }),
	}
}

// checkForeign rejects a plan that would change, or conflict with, objects that ddsctl did not create.
func checkForeign(d Desired, actual engine.State, options Options) error {
	var errs []error
	refuse := func(kind, name string) {
		errs = append(errs, fmt.Errorf("%s %q of project %q already exists: %w", kind, name, d.Project, engine.ErrForeign))
	}
	for _, c := range actual.Containers {
		if !ours(c.Labels) {
			refuse(engine.KindContainer, c.Name)
		}
	}
	for _, n := range actual.Networks {
		if !ours(n.Labels) {
			refuse(engine.KindNetwork, n.Name)
		}
	}
	// Docker Compose's volumes of the same project are used: `docker compose down` keeps them.
	external, inProject := d.external(), len(errs) > 0
	var fixed []string // names that do not follow the project's name
	for _, c := range options.Claims {
		standsInActual := c.Project() == d.Project && (c.Ours() || !options.Beside)
		switch {
		case external[c.Kind+" "+c.Name] || standsInActual:
			continue
		case c.Ours():
			errs = append(errs, fmt.Errorf("%s %q belongs to the lab %q: %w", c.Kind, c.Name, c.Project(), engine.ErrConflict))
		default:
			errs = append(errs, fmt.Errorf("%s %q already exists: %w", c.Kind, c.Name, engine.ErrForeign))
		}
		if d.hasFixedName(c) {
			fixed = append(fixed, c.Name)
		}
	}

	switch err := errors.Join(errs...); {
	case err == nil:
		return nil
	case inProject:
		return hint.Wrap(err, "nothing was changed; %s", d.composeAdvice(actual))
	case len(fixed) > 0:
		return hint.Wrap(err, "nothing was changed; the Compose file sets the name %s: change it there",
			strings.Join(fixed, ", "))
	default:
		return hint.Wrap(err, "nothing was changed; use another name for the lab: %s --name OTHER", d.upCommand())
	}
}

// composeAdvice returns the next step for a project in which Docker Compose has containers or networks.
func (d Desired) composeAdvice(actual engine.State) string {
	theirs, compose := userdata.ComposeNodes(actual), "docker compose -p "+d.Project
	oneOff := slices.IndexFunc(actual.Containers, func(c engine.Container) bool { return !ours(c.Labels) })
	runs := slices.ContainsFunc(theirs, engine.Container.Running)
	separate := fmt.Sprintf("or start a separate copy, with empty volumes: `%s --name OTHER --free-ports`",
		d.upCommand())

	switch {
	case runs && actual.Attached():
		return fmt.Sprintf("use the attached project, as in `ddsctl dash %s`; %s", d.Project, separate)
	case runs:
		return fmt.Sprintf("attach to the running project: `ddsctl attach %s`; %s", d.Project, separate)
	case len(theirs) > 0:
		data := "whose volumes stay"
		if slices.ContainsFunc(theirs, func(c engine.Container) bool { return len(userdata.Anonymous(c)) > 0 }) {
			data = "which keeps its named volumes but loses the data in its anonymous ones"
		}
		return fmt.Sprintf("start the stopped project with `%s start` and `ddsctl attach %s`; "+
			"or remove it with `%[1]s down`, %[3]s", compose, d.Project, data)
	case oneOff >= 0:
		return fmt.Sprintf("when `docker compose run` has ended, remove its container: `docker rm %s`",
			actual.Containers[oneOff].Name)
	}

	return fmt.Sprintf("`%s down` removes the network that Docker Compose has left, and keeps the volumes", compose)
}

// upCommand returns the command that starts the lab from its source.
func (d Desired) upCommand() string {
	ref := d.Lab
	for _, s := range d.Services {
		if source := s.template.Labels[engine.LabelSource]; filepath.IsAbs(source) {
			ref = source
		}
	}

	return "ddsctl lab up " + quote.Path(ref)
}

// hasFixedName reports whether the project would need the same name even if it had another name itself.
func (d Desired) hasFixedName(c engine.Claim) bool {
	isFixed := func(name, key string) bool { return name == c.Name && name != d.Project+"_"+key }

	switch c.Kind {
	case engine.KindNetwork:
		return slices.ContainsFunc(d.Networks, func(n Network) bool { return isFixed(n.Name, n.Key) })
	case engine.KindVolume:
		return slices.ContainsFunc(d.Volumes, func(v Volume) bool { return isFixed(v.Name, v.Key) })
	}

	return slices.ContainsFunc(d.Services, func(s Service) bool { return s.template.Service.ContainerName == c.Name })
}

func (d Desired) external() map[string]bool {
	external := map[string]bool{}
	for _, n := range d.Networks {
		if n.External {
			external[engine.KindNetwork+" "+n.Name] = true
		}
	}
	for _, v := range d.Volumes {
		if v.External {
			external[engine.KindVolume+" "+v.Name] = true
		}
	}
	return external
}

// CheckExternal returns an error if external networks or volumes are missing. Claims must contain the results for
// Desired.Names.
func (d Desired) CheckExternal(claims []engine.Claim) error {
	var missing []error
	for key := range d.external() {
		if !slices.ContainsFunc(claims, func(c engine.Claim) bool { return c.Kind+" "+c.Name == key }) {
			missing = append(missing, fmt.Errorf("external %s does not exist: %w", key, engine.ErrNotFound))
		}
	}
	slices.SortFunc(missing, func(a, b error) int {
		if a.Error() < b.Error() {
			return -1
		}
		return 1
	})
	return hint.Wrap(errors.Join(missing...), "create it, or remove `external: true` from the project")
}
