// Package compose loads Compose files. It uses compose-go and its Project, so that a lab runs like it would with
// `docker compose`.
//
// Before compose-go reads a file, every key in it is looked up in the table of supported keys (Keys). Unsupported keys
// are refused with their name and line, never ignored. Afterwards the project is confined: anything that reaches beyond
// the lab, such as a folder outside it, a capability or the host's network, is refused unless the lab is trusted.
//
//	loaded, err := compose.Load(ctx, compose.Input{Dir: "/home/ada/shop"}, compose.Options{})
//
// Everything is read from the lab's folder. A lab of the catalogue is read from an fs.FS, and nothing is written to
// disk.
package compose

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/sirupsen/logrus"
	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/internal/yamlsize"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// Input is the location of a project.
type Input struct {
	// Dir is the absolute path of the project's folder. If FS is set, it is only a name.
	Dir string
	// Shown is the name of the folder in messages. Default: Dir.
	Shown string
	// FS contains the folder's files if they are not on disk.
	FS fs.FS
	// Files are the Compose files, merged in this order. Paths are absolute or relative to Dir. Default: those in
	// COMPOSE_FILE, or else the usual names.
	Files []string
	// Overlay is an additional file that is merged over the others.
	Overlay string
	// Replace maps files of the folder to the files that replace them. Load refuses one that would have no effect.
	Replace map[string]string
	// Supplied holds the contents of overlays and replacements that are not in the folder, by their paths inside it.
	Supplied map[string][]byte
}

// Options configure how a project is loaded.
type Options struct {
	// Name is the project's name. Default: COMPOSE_PROJECT_NAME, the `name` in the Compose file, or the name of the
	// folder.
	Name string
	// Directory is the folder that paths in the Compose files are relative to. Default: the folder of the first file.
	Directory string
	// Profiles are the active profiles. "*" activates all. Default: those in COMPOSE_PROFILES.
	Profiles []string
	// Environment contains the values of variables in the files. It has priority over EnvFiles.
	Environment map[string]string
	// EnvFiles are files with variables. Paths are absolute or relative to Dir. Default: those in COMPOSE_ENV_FILES, or
	// else .env, if it exists.
	EnvFiles []string
	// Strict also validates embedded files against the Compose specification's schema. Other files are
	// validated by default.
	Strict bool
	// Lenient uses the schema only if the files cannot be loaded without it. It saves time for commands that only
	// describe a running project. All other checks still apply.
	Lenient bool
	// Trust allows the project to reach beyond its folder and its containers.
	Trust bool
	// Inspect accepts a project that needs Trust, if it can be parsed without the files outside its folder. Such a
	// project lacks the contents of files, and must not be started.
	Inspect bool
}

// Loaded is a loaded project with additional data.
type Loaded struct {
	Project *types.Project
	// OwnName is the name that the project has without Options.Name.
	OwnName string
	// Contents holds the contents of configs, secrets and seccomp profiles that are files, by the keys of package plan.
	Contents map[string][]byte
	// Notes inform the user about unexpected behaviour, such as a port that is published only on this machine. They
	// include the Warnings.
	Notes []string
	// Warnings are about keys and values that are accepted without effect.
	Warnings diag.Problems
	// Files are the absolute paths of the files on disk that were read, and of the optional ones that are missing.
	Files []string
}

// Names returns the usual names of a Compose file, in the order of the search.
func Names() []string {
	return slices.Clone(cli.DefaultFileNames)
}

// ErrNone means that a folder has no Compose file.
var ErrNone = errors.New("no Compose file")

// Load loads a project. Errors in its files are returned as diag.Problems. It returns as soon as ctx ends, although
// compose-go goes on in the background.
func Load(ctx context.Context, in Input, options Options) (*Loaded, error) {
	return stoppable.Call(ctx, func() (*Loaded, error) {
		if options.Lenient {
			if loaded := loadWithoutSchema(ctx, in, options); loaded != nil {
				return loaded, nil
			}
			options.Lenient = false
		}
		return loadFiles(ctx, in, options)
	})
}

func loadFiles(ctx context.Context, in Input, options Options) (*Loaded, error) {
	folder, err := newFolder(in, options.Trust)
	if err != nil {
		return nil, err
	}
	registerRaw()
	l := &loading{in: in, options: options, folder: folder, unset: map[string]bool{},
		parsed: map[string]*parsedFile{}, bases: map[*yaml.Node]*parsedFile{}, variables: map[string][]byte{}}
	l.meter = &yamlsize.Meter[*yaml.Node]{Parts: l.parts, Limit: userfile.ComposeEntries}
	l.walker = &walker{surface: newSurface(), places: map[string]place{}, source: diag.NewSource(in.Dir, nil), fill: l.substituted, trust: options.Trust,
		meter: l.meter}
	if err := l.choose(); err != nil {
		return nil, err
	}
	// compose-go logs warnings through logrus' standard logger. This package detects the same problems and reports them
	// as notes.
	logrus.SetOutput(io.Discard)
	details, err := l.details()
	if err != nil {
		return nil, l.withSpaces(err)
	}
	project, err := l.load(ctx, details)
	if err != nil {
		return nil, l.withSpaces(err)
	}
	return l.finish(project)
}

// loading is the state of one call of Load.
type loading struct {
	in      Input
	options Options
	folder  *folder
	walker  *walker
	env     types.Mapping
	notes   []string
	parsed  map[string]*parsedFile // files that were checked, by their absolute paths
	texts   []types.ConfigFile     // the same files
	unset   map[string]bool        // variables without a value
	own     string                 // name according to the files
	files   []string               // the project's own Compose files
	dir     string                 // folder that their paths are relative to

	meter     *yamlsize.Meter[*yaml.Node] // size of the whole project
	documents int64                       // measured so far
	bases     map[*yaml.Node]*parsedFile  // files by the nodes that name them
	variables map[string][]byte           // contents of files with variables, by their paths
}

func (l *loading) note(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(l.notes, text) {
		l.notes = append(l.notes, text)
	}
}

// details reads and checks the Compose files.
func (l *loading) details() (types.ConfigDetails, error) {
	details := types.ConfigDetails{WorkingDir: l.dir, Environment: l.env}
	names := l.files
	if l.in.Overlay != "" {
		if err := l.folder.check(l.in.Overlay); err != nil {
			return details, fmt.Errorf("read the Compose file: %w", err)
		}
		names = append(slices.Clone(names), l.in.Overlay)
	}
	for _, name := range names {
		data, err := l.folder.readAny(name)
		if err != nil {
			return details, fmt.Errorf("read the Compose file: %w", err)
		}
		if data, err = diag.Text(l.shown(name), data); err != nil {
			return details, err
		}
		details.ConfigFiles = append(details.ConfigFiles, types.ConfigFile{Filename: l.folder.absolute(name), Content: data})
		if err := l.walk(name, data, l.dir, own); err != nil {
			return details, err
		}
	}
	return details, slices.Concat(l.walker.problems, l.walker.refusals.except(l.walker.hasProfiles)).Err()
}

func (l *loading) load(ctx context.Context, details types.ConfigDetails) (*types.Project, error) {
	if err := l.checkServiceCount(); err != nil {
		return nil, err
	}
	l.own = l.ownName()
	project, err := loadProject(ctx, details, func(o *loader.Options) {
		o.SetProjectName(cmp.Or(l.options.Name, l.own), true)
		o.Profiles = l.profiles()
		// Preparing the schema takes longer than everything else. A test validates the embedded files against it
		// instead.
		o.SkipValidation = (l.in.FS != nil || l.options.Lenient) && !l.options.Strict
		o.SkipResolveEnvironment, o.SkipResolveLabels = true, true // files are checked before this
		o.Interpolate.Substitute = l.fill
		o.MaxNodeVisits = int(userfile.ComposeEntries.Max())
	})
	if err != nil {
		return nil, l.placed(err)
	}
	isInactive := func(service string) bool { _, is := project.DisabledServices[service]; return is }
	if err := l.walker.refusals.except(isInactive).Err(); err != nil {
		return nil, err
	}
	if err := project.CheckContainerNameUnicity(); err != nil {
		return nil, l.placed(err)
	}
	for _, file := range details.ConfigFiles {
		project.ComposeFiles = append(project.ComposeFiles, file.Filename)
	}
	if len(project.Services) == 0 {
		return nil, hint.Wrap(fmt.Errorf("%s has no active services", details.ConfigFiles[0].Filename), "activate services that have `profiles` with --profile NAME")
	}
	return project, nil
}

var (
	validating = lazyre.New(`^validating [^\n]*?\.ya?ml: `)
	ofService  = lazyre.New(`service "?([\w.-]+)|cycle detected: ([\w.-]+)`)
	undefined  = lazyre.New(`undefined (?:volume|network|service|config|secret) "?([^":\s]+)`)
	badPort    = lazyre.New(`invalid \w*[pP]ort\w*: (\S+)`)
	inBrackets = lazyre.New(`'(\w+)\[([^]]+)\]`)
)

// placed adds the line to an error of compose-go, which contains only the key, or the names of a service and of what it
// refers to.
func (l *loading) placed(err error) error {
	text := validating.ReplaceAllString(err.Error(), "")
	named := inBrackets.ReplaceAllString(text, "$1.$2") // 'services[web].ports' is services.web.ports
	port := badPort.FindStringSubmatch(text)
	best := ""
	for _, key := range slices.Sorted(maps.Keys(l.walker.places)) {
		path, item, ofList := strings.Cut(key, "=")
		mentioned := !ofList && strings.Contains(key, ".") && strings.Contains(named, key) ||
			port != nil && ofList && strings.HasSuffix(path, ".ports") && strings.Contains(item, port[1])
		if mentioned && len(key) > len(best) {
			best = key
		}
	}
	if found := ofService.FindStringSubmatch(text); best == "" && found != nil {
		best = l.reference("services."+found[1]+found[2], undefined.FindStringSubmatch(text))
	}
	if best == "" {
		return fmt.Errorf("load the Compose project in %s: %w", l.in.Dir, err)
	}
	return diag.Problems{l.walker.places[best].problem(best, "%s", text)}.Err()
}

// reference returns the path at which a service refers to the name in found, or else that of the service. It returns ""
// if the service is in no file.
func (l *loading) reference(service string, found []string) string {
	for _, path := range slices.Sorted(maps.Keys(l.walker.places)) {
		rest, inside := strings.CutPrefix(path, service+".")
		if !inside || found == nil {
			continue
		}
		if _, item, ok := strings.Cut(rest, "="); ok && (item == found[1] || strings.HasPrefix(item, found[1]+":")) || strings.HasSuffix(rest, "."+found[1]) {
			return path
		}
	}
	if _, in := l.walker.places[service]; !in {
		return ""
	}
	return service
}

// finish confines the project, reads the files that it refers to, and completes it.
func (l *loading) finish(project *types.Project) (*Loaded, error) {
	if err := l.replaceOnDisk(project); err != nil {
		return nil, err
	}
	c := &confining{loading: l, project: project}
	c.all()
	if c.trustful && l.options.Inspect {
		return &Loaded{Project: project, OwnName: l.own, Files: l.folder.opened}, nil
	}
	if err := c.problems.Err(); err != nil {
		return nil, hint.Wrap(err, "%s", c.next())
	}
	if err := l.checkVariableFiles(project); err != nil {
		return nil, err
	}
	project, err := project.WithServicesEnvironmentResolved(true)
	if err != nil {
		return nil, fmt.Errorf("load the Compose project in %s: %w", l.in.Dir, err)
	}
	if project, err = project.WithServicesLabelsResolved(true); err != nil {
		return nil, fmt.Errorf("load the Compose project in %s: %w", l.in.Dir, err)
	}
	c.project = project
	c.reserved()
	if err := c.problems.Err(); err != nil {
		return nil, err
	}
	contents, err := l.contents(project)
	if err != nil {
		return nil, err
	}
	if err := l.requireReplaced(); err != nil {
		return nil, err
	}
	l.warnUnset()
	l.walker.warnings = append(l.walker.warnings, l.misplacedSpaces(diag.Warning)...)
	l.noteWarnings()
	slices.Sort(l.notes)
	return &Loaded{Project: project, OwnName: l.own, Contents: contents, Notes: l.notes, Warnings: l.walker.warnings,
		Files: l.folder.opened}, nil
}

// noteWarnings adds one note for each warning, with all lines that it is about.
func (l *loading) noteWarnings() {
	l.walker.warnings.Sort()
	places := map[string][]string{}
	for _, w := range l.walker.warnings {
		places[w.Text] = append(places[w.Text], fmt.Sprintf("%s:%d", w.File, w.Line))
	}
	for text, at := range places {
		l.note("%s: %s", strings.Join(slices.Compact(at), ", "), text)
	}
}

// contents reads the configs and secrets that are files.
func (l *loading) contents(project *types.Project) (map[string][]byte, error) {
	contents := map[string][]byte{}
	var size int64
	readFile := func(file string) ([]byte, error) {
		data, err := l.folder.readAny(file)
		size += int64(len(data))
		if userfile.Data.Check(size) != nil {
			return nil, fmt.Errorf("the configs and secrets are together larger than %s: mount large files as volumes", userfile.Data)
		}
		return data, err
	}
	read := func(kind, name, file string) error {
		if file == "" {
			return nil
		}
		data, err := readFile(file)
		if err != nil {
			at := l.walker.at(kind+"."+name+".file", kind+"."+name)
			return diag.Problems{at.problem(kind+"."+name, "%s", err)}.Err()
		}
		contents[kind+"/"+name] = data
		l.checkLineEndings(l.walker.at(kind+"."+name+".file", kind+"."+name), kind+"."+name, file, data)
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(project.Configs)) {
		if err := read("configs", name, project.Configs[name].File); err != nil {
			return nil, err
		}
	}
	for _, name := range project.ServiceNames() {
		for _, option := range project.Services[name].SecurityOpt {
			if file, ok := plan.SeccompProfile(option); ok {
				data, err := readFile(project.RelativePath(file))
				if err != nil {
					key := "services." + name + ".security_opt"
					return nil, diag.Problems{l.walker.at(key+"="+option, key).problem(key, "%s", err)}.Err()
				}
				contents[plan.SeccompKey(file)] = data
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(project.Secrets)) {
		if err := read("secrets", name, project.Secrets[name].File); err != nil {
			return nil, err
		}
	}
	return contents, nil
}
