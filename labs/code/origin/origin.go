// Package origin finds out where a running lab came from and with which options it was started, so that it can be
// opened again in the same way.
//
//	from := origin.Of(state)
//	lab, err := from.Open(ctx, "sharded-redis", nil)
//
// The information is in the engine's labels (ADR 1).
package origin

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// Asked contains the options of a lab that affect how its files are read. engine.LabelOptions stores it as JSON.
type Asked struct {
	Files     []string `json:"files,omitempty"`             // absolute, if they come from a running lab
	EnvFiles  []string `json:"env_files,omitempty"`         // absolute, like Files
	Directory string   `json:"project_directory,omitempty"` // absolute, like Files
	Profiles  []string `json:"profiles,omitempty"`
	Variant   string   `json:"variant,omitempty"`
	Trust     bool     `json:"trust,omitempty"`
	FreePorts bool     `json:"free_ports,omitempty"` // publish free ports instead of those in the lab's files
	NoTraffic bool     `json:"no_traffic,omitempty"` // do not start workloads with the lab
	Lenient   bool     `json:"-"`                    // see labs.Options; it is not stored

	// Sandbox is the temporary folder of the command for which the lab is a private copy, such as `ddsctl lab test`.
	Sandbox string `json:"sandbox,omitempty"`
	// Keep means that the private copy stays after its command, until the user removes it.
	Keep bool `json:"keep,omitempty"`
	// Listed means that the user works with the private copy, so other commands find it by the name of its original.
	Listed bool `json:"listed,omitempty"`
}

// Open opens a lab with these options. ref is a lab of the catalogue, a folder or a Compose file. name is the project's
// name, or "" for the lab's own name. environment contains the values of variables in the Compose file of a folder.
func (a Asked) Open(ctx context.Context, ref, name string, environment map[string]string) (*labs.Lab, error) {
	options, err := a.LabOptions(name, environment)
	if err != nil {
		return nil, err
	}
	if a.Sandbox != "" {
		return openCopy(ctx, sandbox.Sandbox(a.Sandbox), ref, options)
	}
	lab, err := labs.Open(ctx, ref, options)
	if err != nil || !a.FreePorts {
		return lab, err
	}
	for name, service := range lab.Project.Services {
		service.Ports = append(service.Ports[:0:0], service.Ports...)
		for i := range service.Ports {
			service.Ports[i].Published = ""
		}
		lab.Project.Services[name] = service
	}
	return lab, nil
}

// openCopy opens the private copy of a lab.
func openCopy(ctx context.Context, box sandbox.Sandbox, ref string, options labs.Options) (*labs.Lab, error) {
	lab, err := labs.Open(ctx, ref, options)
	if err == nil && !box.Has(lab.Project.Name) {
		options.Name = box.Name(lab.Project.Name)
		lab, err = labs.Open(ctx, ref, options)
	}
	if err != nil {
		return nil, err
	}

	notes, err := box.Isolate(ctx, lab.Project)
	if err != nil {
		return nil, err
	}
	lab.Notes = append(lab.Notes, notes...)
	if lab.Format != nil {
		lab.Format.Workloads = MoveTargets(lab.Format.Workloads, box.Moved())
	}

	if err := box.Close(lab.Project, AllowedHosts(lab)); err != nil {
		return nil, err
	}
	return lab, nil
}

// MoveTargets returns workloads whose targets have the addresses of a copy.
func MoveTargets(workloads []workload.Spec, moved sandbox.Moved) []workload.Spec {
	workloads = slices.Clone(workloads)
	for i, w := range workloads {
		workloads[i].Target = moved.Each(w.Target)
	}
	return workloads
}

// AllowedHosts returns the hosts that a lab's lab.yaml allows its private copies to reach.
func AllowedHosts(lab *labs.Lab) []string {
	if lab.Format == nil {
		return nil
	}
	return lab.Format.AllowHosts
}

// LabOptions returns the options with which Open opens a lab.
func (a Asked) LabOptions(name string, environment map[string]string) (labs.Options, error) {
	a, err := a.absolute()
	return labs.Options{Name: name, Variant: a.Variant, Trust: a.Trust, Lenient: a.Lenient, Profiles: a.Profiles, Files: a.Files,
		EnvFiles: a.EnvFiles, Directory: a.Directory, Environment: environment}, err
}

// Words returns the options in the form that is stored with the lab: JSON with absolute paths, or "" if there are none.
func (a Asked) Words() (string, error) {
	a, err := a.absolute()
	if err != nil {
		return "", err
	}
	text, err := json.Marshal(a)
	if err != nil || string(text) == "{}" {
		return "", err
	}
	return string(text), nil
}

// absolute returns the options with absolute paths.
func (a Asked) absolute() (Asked, error) {
	a.Files, a.EnvFiles = slices.Clone(a.Files), slices.Clone(a.EnvFiles)
	for _, paths := range [][]string{a.Files, a.EnvFiles} {
		for i := range paths {
			var err error
			if paths[i], err = filepath.Abs(paths[i]); err != nil {
				return a, err
			}
		}
	}
	if a.Directory == "" {
		return a, nil
	}
	var err error
	a.Directory, err = filepath.Abs(a.Directory)
	return a, err
}

// Origin is the source of a running lab.
type Origin struct {
	Slug   string // slug of the original lab
	Source string // labs.SourceCatalogue, or the original folder or file; "" if it is unknown
	// Options contains the stored options, and Asked their decoded form. Options from another version are ignored.
	Options string
	Asked   Asked
	// Attached is set if another program started the project. Use labs/code/attached to read it.
	Attached bool
}

// Of returns the origin of a running project.
func Of(state engine.State) Origin {
	speaker := revised(state, newest(state))
	o := Origin{Slug: label(state, speaker, engine.LabelLab), Source: label(state, speaker, engine.LabelSource), Options: speaker.Labels[engine.LabelOptions],
		Attached: state.Attached()}
	o.Asked = asked(speaker)
	for _, c := range state.Containers {
		if c.Helper() == engine.HelperClient { // it generates all of ddsctl's traffic
			o.Asked.NoTraffic = asked(c).NoTraffic
		}
	}
	return o
}

// newest returns the newest container, or nothing if there is none. Containers that a later `up` did not change keep
// the old options. Among ddsctl's helpers, only the one with engine.LabelAsked counts.
func newest(state engine.State) engine.Container {
	var last engine.Container
	attached := state.Attached()
	for _, c := range state.Containers {
		if attached && !c.Attached() {
			continue // not one of ddsctl's
		}
		if c.Helper() != "" && c.Labels[engine.LabelAsked] == "" {
			continue
		}
		// The helper is always at least as new as the containers that were created with it.
		if last.ID == "" || c.Created.After(last.Created) || c.Helper() != "" && !c.Created.Before(last.Created) {
			last = c
		}
	}
	return last
}

// revised returns the speaker with the labels of the lab's latest revision, if its source has one.
func revised(state engine.State, speaker engine.Container) engine.Container {
	for _, c := range state.Containers {
		revision, found := state.RevisionOf(c)
		if found && !state.Attached() && revision.Labels[engine.LabelSource] == speaker.Labels[engine.LabelSource] {
			speaker.Labels = revision.Labels
		}
	}

	return speaker
}

// label returns the value of a label. The speaker has priority over the lab's other containers.
func label(state engine.State, speaker engine.Container, key string) string {
	if v := speaker.Labels[key]; v != "" {
		return v
	}
	for _, c := range state.Containers {
		if v := c.Labels[key]; v != "" {
			return v
		}
	}
	for _, n := range state.Networks {
		if v := n.Labels[key]; v != "" {
			return v
		}
	}
	for _, v := range state.Volumes {
		if v := v.Labels[key]; v != "" {
			return v
		}
	}
	return ""
}

func asked(c engine.Container) Asked {
	var a Asked
	if json.Unmarshal([]byte(c.Labels[engine.LabelOptions]), &a) != nil {
		return Asked{}
	}
	return a
}

// Ref returns the argument for labs.Open.
func (o Origin) Ref() string {
	if o.Source == labs.SourceCatalogue {
		return o.Slug
	}
	return o.Source
}

// Open opens the lab that a project was created from, with the same options.
func (o Origin) Open(ctx context.Context, project string, environment map[string]string) (*labs.Lab, error) {
	if o.Source == "" {
		return nil, fmt.Errorf("the source of %s is unknown", project)
	}
	return o.Asked.Open(ctx, o.Ref(), project, environment)
}
