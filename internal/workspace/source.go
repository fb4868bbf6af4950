package workspace

import (
	"cmp"
	"context"
	"os"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/labs/code/attached"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// Source holds the options for reading a lab. They are stored with the running lab, so that `lab apply` can reuse
// them.
type Source struct {
	origin.Asked

	Name string // of the project; "" means the lab's own

	started    *startVariables // of the running lab, or nil
	shellFirst bool            // this shell's variables have priority over those
	// envFilesFirst means that the variables of EnvFiles have priority over those too.
	envFilesFirst bool
}

// flags returns the options that select files and services, and the trust, as quoted words of a command line.
func (o Source) flags() (words []string) {
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				words = append(words, flag, quote.Word(value))
			}
		}
	}
	add("--file", o.Files...)
	add("--env-file", o.EnvFiles...)
	add("--project-directory", o.Directory)
	add("--profile", o.Profiles...)
	add("--variant", o.Variant)
	if o.Trust {
		words = append(words, "--trust")
	}

	return words
}

// Open reads a lab from the user's class, the catalogue, a folder or a Compose file, in order to start or build it. It
// refuses one that needs more trust than it has.
func (o Source) Open(ctx context.Context, ref string) (*labs.Lab, error) {
	variables, err := o.variables(ctx)
	if err != nil {
		return nil, err
	}
	return o.openWith(ctx, ref, variables)
}

func (o Source) openWith(ctx context.Context, ref string, variables map[string]string) (*labs.Lab, error) {
	return o.Asked.Open(ctx, handout.Resolve(ref), o.Name, variables)
}

// Read is like Open, but needs no trust, because it is only for a lab's texts, exercises and names.
func (o Source) Read(ctx context.Context, ref string) (*labs.Lab, error) {
	variables, err := o.variables(ctx)
	if err != nil {
		return nil, err
	}
	return o.readWith(ctx, ref, variables)
}

func (o Source) readWith(ctx context.Context, ref string, variables map[string]string) (*labs.Lab, error) {
	options, err := o.LabOptions(o.Name, variables)
	if err != nil {
		return nil, err
	}
	options.Inspect = true
	lab, err := labs.Open(ctx, handout.Resolve(ref), options)
	if err == nil {
		lab.Project.Name = sandbox.Sandbox(o.Sandbox).Name(lab.Project.Name)
	}
	return lab, err
}

// Read reads a lab with the default options.
func Read(ctx context.Context, ref string) (*labs.Lab, error) { return Source{}.Read(ctx, ref) }

// Variables returns the environment variables, which Compose files can use.
func Variables() map[string]string {
	vars := map[string]string{}
	for _, entry := range os.Environ() {
		if name, value, ok := strings.Cut(entry, "="); ok {
			vars[name] = value
		}
	}
	return vars
}

// Asked returns the options that a running lab was started with.
func (l Lab) Asked() Source {
	asked := origin.Of(l.State).Asked
	if ref := l.Ref(); handout.Resolve(ref) != ref {
		asked.Trust = false // it was meant for the catalogue's lab, which the class has replaced since
	}
	asked.Sandbox = cmp.Or(string(l.sandbox), asked.Sandbox)
	return Source{Asked: asked, Name: l.Name, started: l.variables}
}

// Ref returns where a running lab was started from, in the form that labs.Open accepts.
func (l Lab) Ref() string {
	if l.Source == labs.SourceCatalogue {
		return l.Slug
	}
	return l.Source
}

// Definition reads the files of a running lab again, if they still exist.
func (ws *Workspace) Definition(ctx context.Context, l Lab) (lab *labs.Lab, ok bool) {
	if l.Opened != nil {
		return l.Opened, true
	}
	defer func() {
		if ok {
			lab.ShowLogs = ws.ShowLogs
		}
	}()

	if l.Attached() || l.TakenOver() {
		lab, err := attached.Open(ctx, ws.client, l.Name, l.State, Variables())
		return lab, err == nil
	}
	if l.Source == "" {
		return nil, false
	}
	options := l.Asked()
	options.Lenient = l.Lenient
	lab, err := options.Open(ctx, l.Ref())
	return lab, err == nil
}

// projectName returns the project name that a lab would get if it were started.
func (ws *Workspace) projectName(ctx context.Context, ref string) (string, bool) {
	lab, err := Read(ctx, ref)
	if err != nil {
		return "", false
	}
	return lab.Project.Name, true
}

// Service is a service in the JSON output of `ddsctl lab show` and `attach`. It must stay compatible.
type Service struct {
	Name     string `json:"name"`
	Kind     string `json:"kind,omitempty"`
	Role     string `json:"role,omitempty"`
	Image    string `json:"image,omitempty"`
	Replicas int    `json:"replicas"`
}

// ServicesOf describes the services of a lab.
func ServicesOf(lab *labs.Lab) []Service {
	list := []Service{}
	for _, name := range lab.Project.ServiceNames() {
		known, config := lab.Service(name), lab.Project.Services[name]
		list = append(list, Service{name, known.Kind, known.Role, config.Image, config.GetScale()})
	}
	return list
}
