// Package labs finds, opens, lists, checks and copies labs.
//
// A lab is a folder with a compose.yaml, a lab.yaml and a guide.md. The labs of the book are embedded in the program.
// Any other folder can be opened in the same way, and so can a plain Compose project without a lab.yaml:
//
//	lab, err := labs.Open(ctx, "sharded-redis", labs.Options{})
//	result, err := lifecycle.New(client, options).Up(ctx, lab.Spec(), lifecycle.UpOptions{}, show)
package labs

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"net/netip"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// SourceCatalogue is the Source of a lab that is embedded in the program.
const SourceCatalogue = "catalogue"

// The files of a lab's folder.
const (
	FormatFile = labfile.Format
	GuideFile  = labfile.Guide
)

// Lab is an opened lab.
type Lab struct {
	// Slug is the name of the lab: the name of its folder in the catalogue, or the project's name in the Compose file.
	Slug string
	// Title is the title of the lab. For a plain Compose project, it is the Slug.
	Title string
	// Source is SourceCatalogue, or the absolute path of the lab's folder.
	Source string
	// Variant is the selected variant, or "".
	Variant string
	// Format contains the lab.yaml. It is nil for a plain Compose project.
	Format *format.Lab
	// Project is the loaded and confined Compose project.
	Project *types.Project
	// Contents holds the contents of configs and secrets that are files, under plan.ConfigKey and plan.SecretKey.
	Contents map[string][]byte
	// Notes inform the user about unexpected behaviour, such as a port that is published only on this machine.
	Notes []string
	// Warnings are about keys of the Compose file that have no effect. Notes mentions them as well.
	Warnings diag.Problems
	// ShowLogs is set if the user has asked for what the lab's programs print in reports and errors (see Secrets).
	ShowLogs bool

	files   fs.FS
	answers string // name of the answers file, even if the lab.yaml is not used
	class   classMark

	composeInputs []string // see compose.Loaded.Files
}

// FromProject returns a lab for a Compose project, such as one that was read from running containers. source is its
// original folder, or "". If the folder contains a lab.yaml and a guide, they belong to the lab.
func FromProject(project *types.Project, source string) (*Lab, error) {
	lab := &Lab{Slug: project.Name, Title: project.Name, Source: source, Project: project}
	if source == "" {
		return lab, nil
	}
	place := location{source: source, dir: source, shown: source, files: os.DirFS(source)}
	lab.files = place.files
	var err error
	if lab.Format, err = answerfile.ReadLab(place.folder()); err != nil || lab.Format == nil {
		return lab, err
	}
	lab.Title, lab.answers = lab.Format.Title, lab.Format.Answers
	return lab, lab.Format.CheckNames(lab.composeServices())
}

// Plain reports whether the lab is a Compose project without a lab.yaml.
func (l *Lab) Plain() bool { return l.Format == nil }

// Spec returns the specification for runtime/lifecycle. The caller must add the IDs of the images.
func (l *Lab) Spec() plan.Spec {
	spec := plan.Spec{Lab: l.Slug, Source: l.Source, Project: l.Project, Contents: maps.Clone(l.Contents)}
	spec.Secrets = l.Secrets
	if l.Disposable() {
		spec.Project = ForTeaching(l.Project)
	}
	if l.Format != nil {
		spec.Probes = l.Format.Probes()
		maps.DeleteFunc(spec.Probes, func(name string, _ []readyProbe) bool { // the service may belong to an inactive profile
			_, in := l.Project.Services[name]
			return !in
		})
	}
	return spec
}

// File returns the contents of a file in the lab's folder. It refuses lab.yaml, which contains the hints of the
// exercises, and the answers file.
func (l *Lab) File(name string) ([]byte, error) {
	if err := l.checkReadable(name); err != nil {
		return nil, err
	}
	if text, ok := borrowed(l.Format, l.files)[name]; ok {
		return text, nil
	}
	text, err := labfile.ReadText(l.files, name)
	if name == GuideFile && err == nil {
		var guide string
		guide, err = labfile.ReadGuide(l.files)
		text = []byte(guide)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s of %s: %w", name, l.Slug, err)
	}
	return text, nil
}

// checkReadable returns an error if a file is outside the lab's folder or would give away hints or answers.
func (l *Lab) checkReadable(name string) error {
	switch {
	case l.files == nil || !fs.ValidPath(name):
		return fmt.Errorf("read %s of %s: %w", name, l.Slug, fs.ErrNotExist)
	case isFile(l.files, name, FormatFile):
		return fmt.Errorf("%s contains the hints of the exercises: `ddsctl lab show %s -o json` shows the rest", name, l.Slug)
	case isFile(l.files, name, labfile.Incidents):
		return hint.Wrap(fmt.Errorf("%s contains the causes of the lab's incidents", name), "`ddsctl incident %s` poses one", l.Slug)
	case l.isSolution(name) && l.IsBrief():
		return fmt.Errorf("%s is a reference design: `ddsctl design` shows it after you have passed all rounds", name)
	case l.isSolution(name):
		return hint.Wrap(fmt.Errorf("%s is a reference solution", name), "`ddsctl implement LAB --solution` prints it after you have passed all stages")
	case isFile(l.files, name, l.answers):
		return hint.Wrap(fmt.Errorf("%s contains the answers to the exercises", name),
			"`ddsctl exercise answer ID --reveal` shows one, and that exercise then earns no points")
	}
	return nil
}

// isFile reports whether name refers to a file of the lab's folder, also in another case or through a link.
func isFile(files fs.FS, name, file string) bool {
	if file == "" {
		return false
	}
	a, errA := fs.Stat(files, name)
	b, errB := fs.Stat(files, file)
	return strings.EqualFold(name, file) || errA == nil && errB == nil && os.SameFile(a, b)
}

// codeSpan matches code in Markdown, such as `compose.yaml`.
var codeSpan = lazyre.New("`([^`\\s]+)`")

// FilesIn returns the files of the lab's folder that a Markdown text mentions as code, without those that File refuses.
func (l *Lab) FilesIn(text string) []string {
	var found []string
	for _, match := range codeSpan.FindAllStringSubmatch(text, -1) {
		name := match[1]
		if slices.Contains(found, name) || l.checkReadable(name) != nil {
			continue
		}
		if info, err := fs.Stat(l.files, name); err == nil && info.Mode().IsRegular() {
			found = append(found, name)
		}
	}
	return found
}

// Service returns the properties of a service, with defaults for those that lab.yaml leaves out.
func (l *Lab) Service(name string) format.Service {
	var s format.Service
	if l.Format != nil {
		s = l.Format.Services[name]
	}
	if s.Kind == "" {
		s.Kind = kindOfImage(l.Project.Services[name].Image)
	}
	return s
}

// kindOfImage guesses a component from the name of its image: redis for docker.io/bitnami/redis:7.
func kindOfImage(image string) string {
	image, _, _ = strings.Cut(image, "@")
	name := path.Base(image)
	name, _, _ = strings.Cut(name, ":")
	switch name {
	case ".", "/":
		return ""
	case "mariadb":
		return "mysql"
	case "valkey":
		return "redis"
	case "nutcracker":
		return "twemproxy"
	case "cp-kafka":
		return "kafka"
	case "postgresql", "postgis":
		return "postgres"
	case "mongodb":
		return "mongo"
	}
	return name
}

// Links returns the expected connections of the lab. They come from lab.yaml. If it has none, they are derived from
// published ports, environment, commands and depends_on.
func (l *Lab) Links() []format.Link {
	var links []format.Link
	for _, found := range l.FoundLinks() {
		links = append(links, found.Link)
	}
	return links
}

// Workloads returns the lab's own traffic, with defaults for missing values.
func (l *Lab) Workloads() []workload.Spec {
	if l.Format == nil {
		return nil
	}
	list := make([]workload.Spec, len(l.Format.Workloads))
	for i, w := range l.Format.Workloads {
		list[i] = w.WithDefaults()
	}
	return list
}

// Address is an address of the lab for access from this machine.
type Address struct {
	Service string `json:"service"`
	Port    uint16 `json:"port"` // port of the container
	Label   string `json:"label,omitempty"`
	URL     string `json:"url"` // HOST:PORT if the lab does not specify a protocol
}

// Addresses returns the addresses of the lab for access from this machine. Ports that the engine chooses are unknown
// before the lab runs, and are left out. Addresses from lab.yaml come first, in the same order.
func (l *Lab) Addresses() []Address {
	var list []Address
	known := map[string]bool{}
	if l.Format != nil {
		for _, u := range l.Format.URLs {
			if published, ok := l.published(u.Service, u.Port); ok {
				list = append(list, AddressOf(u, published))
			}
			known[u.Service+" "+strconv.Itoa(int(u.Port))] = true
		}
	}
	for _, name := range l.Project.ServiceNames() {
		for _, p := range l.Project.Services[name].Ports {
			if known[name+" "+strconv.Itoa(int(p.Target))] || p.Protocol == "udp" {
				continue
			}
			if published, ok := l.published(name, uint16(p.Target)); ok {
				list = append(list, AddressOf(format.URL{Service: name, Port: uint16(p.Target)}, published))
			}
		}
	}
	return list
}

// AddressOf returns the address for a URL entry whose port is published at the given address.
func AddressOf(u format.URL, published netip.AddrPort) Address {
	text := net.JoinHostPort(published.Addr().String(), strconv.Itoa(int(published.Port())))
	if u.Scheme != "" {
		text = u.Scheme + "://" + text + u.Path
	}
	return Address{Service: u.Service, Port: u.Port, Label: u.Label, URL: text}
}

func (l *Lab) published(service string, port uint16) (netip.AddrPort, bool) {
	for _, p := range l.Project.Services[service].Ports {
		if p.Target != uint32(port) {
			continue
		}
		number, err := strconv.ParseUint(p.Published, 10, 16)
		if err != nil || number == 0 {
			return netip.AddrPort{}, false
		}
		host, err := netip.ParseAddr(cmp.Or(p.HostIP, "127.0.0.1"))
		if err != nil {
			return netip.AddrPort{}, false
		}
		if host.IsUnspecified() {
			host = netip.AddrFrom4([4]byte{127, 0, 0, 1})
		}
		return netip.AddrPortFrom(host, uint16(number)), true
	}
	return netip.AddrPort{}, false
}

// Try returns the commands to try first: the lasting faults of experiments, unless they need preparation, and then
// the lab's own.
func (l *Lab) Try() (commands []format.Try) {
	if l.Format == nil {
		return nil
	}

	prepares := func(s format.Step) bool { return s.Run != nil || s.Inject != nil }
	heals := func(s format.Step) bool { return s.Heal }
	for _, e := range l.Format.Experiments {
		beginsWithFault := len(e.Steps) > 0 && e.Steps[0].Inject != nil
		if !beginsWithFault || slices.ContainsFunc(e.Needs, prepares) || slices.ContainsFunc(e.Steps, heals) {
			continue
		}
		if len(e.Steps) > 1 { // it describes the other steps too
			e.About = ""
		}

		run := "ddsctl fault inject " + quote.Words(e.Steps[0].Inject...)
		repeats := func(t format.Try) bool { return t.Run == run }
		if !slices.ContainsFunc(slices.Concat(commands, l.Format.Try), repeats) {
			commands = append(commands, format.Try{Run: run, About: cmp.Or(e.About, e.Label)})
		}
	}
	return slices.DeleteFunc(append(commands, l.Format.Try...), func(t format.Try) bool { return t.Run == "" })
}
