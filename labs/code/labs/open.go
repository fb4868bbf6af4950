package labs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/consts"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

type readyProbe = ready.Probe

// Options configure how a lab is opened.
type Options struct {
	// Name is the name of the running project. Default: the project's own name.
	Name string
	// Variant is the name of a variant from lab.yaml.
	Variant string
	// Trust allows a lab to reach beyond its folder and its containers.
	Trust bool
	// Profiles are the active Compose profiles. "*" activates all.
	Profiles []string
	// Files are Compose files that replace the folder's own. They are merged in this order.
	Files []string
	// Environment contains the values of variables in the Compose file. Labs of the catalogue cannot use it.
	Environment map[string]string
	// EnvFiles are files with such variables. Default: .env in the lab's folder, if it exists.
	EnvFiles []string
	// Directory is the folder that paths in the Compose files are relative to. Default: the folder of the first file.
	Directory string
	// Lenient is compose.Options.Lenient.
	Lenient bool
	// Inspect is compose.Options.Inspect: the lab is only read, and not started.
	Inspect bool

	strict bool // also validate embedded files against the schema
	plain  bool // ignore a lab.yaml in the folder, because it belongs to another project

	declared *format.Lab // the folder's lab.yaml with its answers, if the caller has read it already
}

// Open opens a lab, given by its name in the catalogue, its folder or its Compose file. A word without a slash or a dot
// is a name in the catalogue.
func Open(ctx context.Context, ref string, options Options) (*Lab, error) {
	place, err := locate(ref, options.Files)
	if err != nil {
		return nil, err
	}
	return stoppable.Call(ctx, func() (*Lab, error) { return place.open(ctx, options) })
}

// location is the location of a lab's files.
type location struct {
	slug   string // "" if the project defines it
	source string
	dir    string // absolute path, or path in the catalogue
	shown  string // name of the folder in messages
	files  fs.FS
	inside fs.FS    // files of a lab in the catalogue
	names  []string // Compose files; the usual names if empty
}

// folder returns what the readers of the lab's files need.
func (p location) folder() labfile.Folder {
	return labfile.Folder{Files: p.files, Shown: p.shown, Embedded: p.inside != nil}
}

func locate(ref string, files []string) (location, error) {
	if ref == "" && len(files) > 0 {
		ref = filepath.Dir(files[0])
	}
	if isSlug(ref) && len(files) == 0 {
		original, err := originalOf(ref)
		if err == nil {
			return original, nil
		}
		if info, statErr := os.Stat(ref); statErr != nil || !info.IsDir() {
			return location{}, err
		}
	}
	dir, err := filepath.Abs(ref)
	if err != nil {
		return location{}, err
	}
	info, err := os.Stat(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return location{}, hint.Wrap(fmt.Errorf("open the lab in %s: %w", ref, err), "`ddsctl lab list` lists the labs of the catalogue")
	case err != nil:
		return location{}, fmt.Errorf("open the lab in %s: %w", ref, err)
	}
	var names []string
	for _, file := range files {
		absolute, err := filepath.Abs(file)
		if err != nil {
			return location{}, err
		}
		names = append(names, absolute)
	}
	shown := filepath.Clean(ref)
	if !info.IsDir() {
		names = append([]string{dir}, names...)
		dir, shown = filepath.Dir(dir), filepath.Dir(shown)
	}
	return location{source: dir, dir: dir, shown: shown, files: os.DirFS(dir), names: names}, nil
}

func inCatalogue(fsys fs.FS, folder string) (location, error) {
	files, err := fs.Sub(fsys, folder)
	if err != nil {
		return location{}, err
	}
	return location{slug: slugOf(folder), source: SourceCatalogue, dir: "catalogue/" + folder, shown: "catalogue/" + folder,
		files: files, inside: files}, nil
}

func isSlug(ref string) bool {
	return ref != "" && !strings.ContainsAny(ref, `/\.`)
}

func (p location) open(ctx context.Context, options Options) (*Lab, error) {
	lab := &Lab{Slug: p.slug, Source: p.source, Variant: options.Variant, files: p.files, class: markOf(p.files)}
	lab.Format = options.declared
	if lab.Format == nil && !options.plain {
		var err error
		if lab.Format, err = answerfile.ReadLab(p.folder()); err != nil {
			return nil, err
		}
	}
	in := compose.Input{Dir: p.dir, Shown: p.shown, FS: p.inside, Files: p.names}
	plain := in
	if options.Variant != "" {
		if err := lab.vary(&in, options.Variant); err != nil {
			return nil, err
		}
	}
	settings := compose.Options{Name: options.Name, Profiles: options.Profiles, Trust: options.Trust && p.inside == nil, Strict: options.strict, Lenient: options.Lenient}
	settings.Inspect = options.Inspect
	if p.inside == nil {
		settings.Environment, settings.EnvFiles, settings.Directory = options.Environment, options.EnvFiles, options.Directory
	} else if len(options.EnvFiles) > 0 || options.Directory != "" {
		return nil, hint.Wrap(fmt.Errorf("the lab %s of the catalogue has its own folder and variables", p.slug), "copy it with `ddsctl lab init %s ./mine`, and start the copy", p.slug)
	}
	if lab.class.Version != "" { // it must be the same lab for all students, and their variables are private
		settings.Environment = nil
	}
	loaded, err := compose.Load(ctx, in, settings)
	if err != nil {
		return nil, err
	}
	if name, inherits := lab.inheritedName(loaded.OwnName); inherits {
		settings.Environment = map[string]string{consts.ComposeProjectName: name}
		if loaded, err = compose.Load(ctx, in, settings); err != nil {
			return nil, err
		}
	}
	lab.Project, lab.Contents, lab.Notes, lab.Warnings = loaded.Project, loaded.Contents, loaded.Notes, loaded.Warnings
	lab.composeInputs = loaded.Files
	TagVariantImages(ctx, lab.Project, lab.Variant, plain, settings)
	lab.Slug = cmp.Or(lab.Slug, loaded.OwnName)
	lab.Title = lab.Slug
	if err := lab.checkSize(lab.Replicas()); err != nil {
		return nil, err
	}
	if lab.Format != nil {
		lab.Title, lab.answers = lab.Format.Title, lab.Format.Answers
		err := lab.Format.CheckNames(lab.composeServices())
		if err != nil && options.Variant == "" && p.other() {
			lab.Notes = append(lab.Notes, fmt.Sprintf("%s is not used, because it belongs to another Compose file: %s", FormatFile, firstLine(err)))
			lab.Format, lab.Title, err = nil, lab.Slug, nil
		}
		if err != nil {
			return nil, hint.Wrap(err, "the names of services in %s must be those of the Compose file", FormatFile)
		}
	}
	if lab.Format != nil && p.inside == nil {
		lab.noteUnsupported()
		LabelTaskFiles(lab.Project, lab.Format, lab.Source, lab.files)
		LimitPrograms(lab.Project, lab.Format, lab.Source, lab.ChangedFiles)
	}
	if lab.IsBrief() && lab.Contents != nil {
		lab.addLibrary()
	}
	return lab, nil
}

// other reports whether the user named Compose files, and none of them is the folder's own.
func (p location) other() bool {
	return len(p.names) > 0 && !slices.ContainsFunc(p.names, func(name string) bool {
		return filepath.Dir(name) == p.dir && slices.Contains(compose.Names(), filepath.Base(name))
	})
}

func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}

// composeServices returns the services that lab.yaml can refer to, including those of inactive profiles.
func (l *Lab) composeServices() map[string]format.ComposeService {
	services := map[string]format.ComposeService{}
	for _, name := range append(l.Project.ServiceNames(), l.Project.DisabledServiceNames()...) {
		config, in := l.Project.Services[name]
		if !in {
			config = l.Project.DisabledServices[name]
		}
		service := format.ComposeService{Replicas: config.GetScale()}
		for _, p := range config.Ports {
			service.Ports = append(service.Ports, uint16(p.Target))
		}
		services[name] = service
	}
	return services
}

// vary applies a variant of the lab.
func (l *Lab) vary(in *compose.Input, name string) error {
	var names []string
	if l.Format != nil {
		for known := range l.Format.Variants {
			names = append(names, known)
		}
	}
	slices.Sort(names)
	if !slices.Contains(names, name) {
		err := fmt.Errorf("the lab has no variant %q", name)
		if len(names) == 0 {
			return hint.Wrap(err, "it has no variants: leave out --variant")
		}
		return hint.Wrap(err, "its variants are: %s", strings.Join(names, ", "))
	}
	variant := l.Format.Variants[name]
	in.Replace, in.Overlay, in.Supplied = variant.Files, variant.Compose, borrowed(l.Format, l.files)
	l.Format = l.Format.With(variant)
	return nil
}
