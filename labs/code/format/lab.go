// Package format reads lab.yaml, which contains everything about a lab that Compose cannot express.
//
//	lab, err := format.Decode("lab.yaml", data)  // err is diag.Problems: file, line, column, the line, the nearest key
//	err = lab.CheckNames(services)               // the services of the Compose file
//	schema, err := format.Schema()               // JSON Schema, for editors
//
// The Go types define the format. Their tags contain the keys and limits, and their comments become the descriptions in
// the schema. docs/authors/lab-format.md and the pages that it links to explain each key to authors of labs.
package format

import (
	"maps"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Version is the version of the format that this package reads.
const Version = 1

// Lab is the contents of a lab.yaml.
type Lab struct {
	// Version is the version of this format: 1.
	Version int `json:"version" yaml:"version" jsonschema:"required,enum=1"`
	// Title is the title of the lab.
	Title string `json:"title" yaml:"title" jsonschema:"required,minLength=1" wording:"true"`
	// Chapter is the number of the book's chapter. Leave it out if the lab does not belong to one.
	Chapter int `json:"chapter,omitempty" yaml:"chapter,omitempty" jsonschema:"minimum=1,maximum=99" wording:"true"`
	// Edition is the edition of the book that the chapter's number refers to. Default: 1.
	Edition int `json:"edition,omitempty" yaml:"edition,omitempty" jsonschema:"minimum=1,maximum=2" wording:"true"`
	// ShortPath puts a lab of the catalogue on the short path of `ddsctl learn`.
	ShortPath bool `json:"short_path,omitempty" yaml:"short_path,omitempty" wording:"true"`
	// Pattern is the pattern that the lab demonstrates, such as ambassador.
	Pattern string `json:"pattern,omitempty" yaml:"pattern,omitempty" wording:"true"`
	// Section is the heading of the book's section that the lab follows.
	Section string `json:"section,omitempty" yaml:"section,omitempty" wording:"true"`
	// Terms are the standard terms that the lesson teaches, such as quorum. A search for one finds the lab.
	Terms []string `json:"terms,omitempty" yaml:"terms,omitempty" wording:"true"`
	// Summary is a summary in one sentence.
	Summary string `json:"summary,omitempty" yaml:"summary,omitempty" wording:"true"`
	// Cluster is one sentence about what is different in a Kubernetes cluster. It is printed when the lab starts there.
	Cluster string `json:"cluster,omitempty" yaml:"cluster,omitempty"`
	// Disposable lets ddsctl start the lab's workloads and delete its volumes without asking, so that it always starts
	// clean. Default: true only for a lab from the catalogue or a class, and for a copy of one.
	Disposable *bool `json:"disposable,omitempty" yaml:"disposable,omitempty"`
	// AllowHosts are the hosts outside the project that its private copies may reach: names, addresses or subnets, each
	// with an optional port, such as mail.example.org:587. The word all allows everything. Default: none.
	AllowHosts []string `json:"allow_hosts,omitempty" yaml:"allow_hosts,omitempty"`
	// SameOnBothSides are the untracked files and the local images that are not made from the repository's files, so
	// that no change can be in them. `ddsctl experiment --before` gives both sides the same ones. A path is relative to
	// this file, and can have wildcards as in .dockerignore. Default: none.
	SameOnBothSides []string `json:"same_on_both_sides,omitempty" yaml:"same_on_both_sides,omitempty"`
	// Services are properties of services that Compose cannot express, by the name of the service.
	Services map[string]Service `json:"services,omitempty" yaml:"services,omitempty" names:"service,strict"`
	// Links are the expected connections of the lab, which are drawn even before there is traffic.
	Links []Link `json:"links,omitempty" yaml:"links,omitempty"`
	// Outcome is what the lab's users want. Default: requests that succeed, and are no slower than before.
	Outcome Outcome `json:"outcome,omitzero" yaml:"outcome,omitempty" wording:"true"`
	// Views are live pictures of the lab's mechanism. The first one is shown unless another is chosen.
	Views []View `json:"views,omitempty" yaml:"views,omitempty"`
	// Items are the jobs, events or parts that the dashboard can follow one by one.
	Items *Items `json:"items,omitempty" yaml:"items,omitempty" wording:"true"`
	// Routes are the requests that are meant to wait, or whose errors are expected.
	Routes []Route `json:"routes,omitempty" yaml:"routes,omitempty"`
	// Workloads are the traffic that starts with a disposable lab or a private copy. In a user's own project, it waits
	// for `ddsctl traffic start`.
	Workloads []workload.Spec `json:"workloads,omitempty" yaml:"workloads,omitempty"`
	// Invariants are the conditions that `ddsctl explore` checks after each recovery from a fault.
	Invariants []Invariant `json:"invariants,omitempty" yaml:"invariants,omitempty"`
	// URLs are the addresses of the lab for access from outside. They are printed when the lab is ready.
	URLs []URL `json:"urls,omitempty" yaml:"urls,omitempty" wording:"true"`
	// Experiments show which design answers which failure. The dashboard puts them at the top of the try list.
	Experiments []Experiment `json:"experiments,omitempty" yaml:"experiments,omitempty"`
	// Try are commands and variants to try first. The dashboard lists them, and `lab up` prints the commands.
	Try []Try `json:"try,omitempty" yaml:"try,omitempty" wording:"true"`
	// Tools are the programs in the lab's nodes that the prompt of its lesson runs, by their names.
	Tools map[string]Tool `json:"tools,omitempty" yaml:"tools,omitempty" wording:"true"`
	// Exercises are the exercises for the learner, in order.
	Exercises []Exercise `json:"exercises,omitempty" yaml:"exercises,omitempty"`
	// Lesson are the steps of `ddsctl learn`, in order. Default: the questions, the guide, then the tasks.
	Lesson []LessonStep `json:"lesson,omitempty" yaml:"lesson,omitempty"`
	// Implement makes the lab one for `ddsctl implement`, in which the learner writes a service.
	Implement *Implement `json:"implement,omitempty" yaml:"implement,omitempty"`
	// Design makes the lab a brief for `ddsctl design`, in which the learner chooses the architecture.
	Design *Design `json:"design,omitempty" yaml:"design,omitempty"`
	// Answers is the file beside lab.yaml that contains the answers and explanations by the ID of the exercise, usually
	// answers.yaml.
	Answers string `json:"answers,omitempty" yaml:"answers,omitempty" jsonschema:"pattern=^[a-z0-9][a-z0-9._-]*$"`
	// Variants are variants of the lab by name. Select one with --variant.
	Variants map[string]Variant `json:"variants,omitempty" yaml:"variants,omitempty"`
	// CopyOf is the lab of the catalogue that provides the files of variants if they are not in the lab's folder.
	CopyOf string `json:"copy_of,omitempty" yaml:"copy_of,omitempty"`

	places      *strict.Places
	variant     string   // the one that With has applied
	sealedHints [][2]int // indexes of the exercise and of the hint
}

// With returns the lab with one of its variants applied.
func (l *Lab) With(v Variant) *Lab {
	varied := *l
	varied.variant = v.name
	if v.Workloads != nil {
		varied.Workloads = v.Workloads
	}
	if v.Views != nil {
		varied.Views = v.Views
	}
	if len(v.Services) > 0 {
		varied.Services = maps.Clone(l.Services)
		if varied.Services == nil {
			varied.Services = map[string]Service{}
		}
		maps.Copy(varied.Services, v.Services)
	}
	return &varied
}

// Service describes one service.
type Service struct {
	// Kind is the component that the service runs: redis, memcached, twemproxy, nginx, haproxy, varnish, etcd,
	// prometheus, mysql, kafka, or another word. It determines how statistics are read. Default: the last part of the
	// image's name.
	Kind string `json:"kind,omitempty" yaml:"kind,omitempty" jsonschema:"pattern=^[a-z][a-z0-9-]*$"`
	// Role is the role of the service in the pattern: shard, replica, ambassador, sidecar, adapter, leaf, root, worker,
	// ...
	Role string `json:"role,omitempty" yaml:"role,omitempty"`
	// Machine is any word. Services with the same word share a machine in the pattern, and are drawn as one group.
	Machine string `json:"machine,omitempty" yaml:"machine,omitempty" wording:"true"`
	// MaxReplicas is the highest number of nodes that the lab supports, such as the slots of its balancer. Scaling
	// beyond it is refused. Default: no limit of its own.
	MaxReplicas int `json:"max_replicas,omitempty" yaml:"max_replicas,omitempty" jsonschema:"minimum=1" wording:"true"`
	// InsteadOfScaling is what to do instead of exceeding max_replicas. The refusal shows it as the next step.
	InsteadOfScaling string `json:"instead_of_scaling,omitempty" yaml:"instead_of_scaling,omitempty" wording:"true"`
	// Ready are conditions that must all hold, in addition to the healthcheck, before the service counts as ready.
	Ready []Probe `json:"ready,omitempty" yaml:"ready,omitempty"`
	// Stats is the source of the component's statistics, if it is not the usual one.
	Stats *Stats `json:"stats,omitempty" yaml:"stats,omitempty"`
}

// Probe is one readiness condition. It has exactly one of tcp, http, command and log.
type Probe struct {
	// TCP is a port that must accept connections.
	TCP uint16 `json:"tcp,omitempty" yaml:"tcp,omitempty" jsonschema:"minimum=1,maximum=65535"`
	// HTTP is a page that must return the expected status.
	HTTP *HTTP `json:"http,omitempty" yaml:"http,omitempty"`
	// Command is a command with its arguments that must exit with code 0. It runs in the container, without a shell.
	Command []string `json:"command,omitempty" yaml:"command,omitempty"`
	// Log is a regular expression (RE2) that a line of the container's log must match.
	Log string `json:"log,omitempty" yaml:"log,omitempty"`
	// User is the user that runs the command. Default: the container's user.
	User string `json:"user,omitempty" yaml:"user,omitempty"`
	// Attempt is the timeout of one attempt. Default: 2s.
	Attempt workload.Duration `json:"attempt,omitempty" yaml:"attempt,omitempty"`
	// Within is the timeout of all attempts together. Default: 1m.
	Within workload.Duration `json:"within,omitempty" yaml:"within,omitempty"`
}

// HTTP is a page that a probe requests.
type HTTP struct {
	// Port is the port of the container.
	Port uint16 `json:"port" yaml:"port" jsonschema:"required,minimum=1,maximum=65535"`
	// Path is the path of the page. Default: /.
	Path string `json:"path,omitempty" yaml:"path,omitempty" jsonschema:"pattern=^/"`
	// Host is the Host header. Default: the address.
	Host string `json:"host,omitempty" yaml:"host,omitempty"`
	// Status is the expected status, such as 200, or a range such as 200-299. Default: 200-399.
	Status StatusRange `json:"status,omitempty" yaml:"status,omitempty"`
	// Body is a regular expression (RE2) that the body must match.
	Body string `json:"body,omitempty" yaml:"body,omitempty"`
}

// Stats is the source of a component's statistics.
type Stats struct {
	// Reader is the reader for the statistics, named after a kind of component, such as prometheus for a page in
	// Prometheus' format. Default: the service's kind.
	Reader string `json:"reader,omitempty" yaml:"reader,omitempty"`
	// Port is the port of the statistics. Default: the component's usual port.
	Port uint16 `json:"port,omitempty" yaml:"port,omitempty" jsonschema:"minimum=1,maximum=65535"`
	// Path is the HTTP path of the statistics. Default: the component's usual path.
	Path string `json:"path,omitempty" yaml:"path,omitempty" jsonschema:"pattern=^/"`
	// User is the user name, for components that need one.
	User string `json:"user,omitempty" yaml:"user,omitempty"`
	// Password is the password, for components that need one. It is not secret, because it belongs to the lab.
	Password string `json:"password,omitempty" yaml:"password,omitempty"`
	// Off disables the statistics of the service.
	Off bool `json:"off,omitempty" yaml:"off,omitempty"`
}

// The ends of links that are not services of the lab.
const (
	// ClientName is the traffic client.
	ClientName = "client"
	// HostName stands for everything outside the lab.
	HostName = "host"
)

// Link is a connection between two services.
type Link struct {
	// From is the service that opens the connections. client is the traffic client, and host is everything outside the
	// lab.
	From string `json:"from" yaml:"from" jsonschema:"required" names:"caller,strict"`
	// To is the service that accepts the connections.
	To string `json:"to" yaml:"to" jsonschema:"required" names:"service,strict"`
	// Port is the port on which to accepts the connections. Default: any.
	Port uint16 `json:"port,omitempty" yaml:"port,omitempty" jsonschema:"minimum=1,maximum=65535"`
	// Protocol is tcp or udp. Default: tcp.
	Protocol string `json:"protocol,omitempty" yaml:"protocol,omitempty" jsonschema:"enum=tcp,enum=udp"`
	// Label is a short description of the traffic.
	Label string `json:"label,omitempty" yaml:"label,omitempty" wording:"true"`
	// Pull means that the caller fetches its work from the server. The arrow then follows the work, to the caller.
	Pull bool `json:"pull,omitempty" yaml:"pull,omitempty" wording:"true"`
}

// URL is an address for access to the lab from outside: a published port of the host.
type URL struct {
	// Label is a description of the address.
	Label string `json:"label,omitempty" yaml:"label,omitempty"`
	// Service is the service that publishes the port.
	Service string `json:"service" yaml:"service" jsonschema:"required" names:"service,strict"`
	// Port is the port of the container.
	Port uint16 `json:"port" yaml:"port" jsonschema:"required,minimum=1,maximum=65535"`
	// Scheme is the scheme of the URL, such as http or redis. Without it, HOST:PORT is printed.
	Scheme string `json:"scheme,omitempty" yaml:"scheme,omitempty" jsonschema:"pattern=^[a-z][a-z0-9+.-]*$"`
	// Path is the path of the URL.
	Path string `json:"path,omitempty" yaml:"path,omitempty" jsonschema:"pattern=^/"`
}

// Variant is a variant of a lab: a Compose file that is merged over the lab's own, and replacements for files.
type Variant struct {
	// About is a description of the differences.
	About string `json:"about,omitempty" yaml:"about,omitempty" wording:"true"`
	// Compose is a Compose file in the lab's folder that is merged over compose.yaml.
	Compose string `json:"compose,omitempty" yaml:"compose,omitempty"`
	// Files maps files of the lab to the files that replace them.
	Files map[string]string `json:"files,omitempty" yaml:"files,omitempty"`
	// Workloads replaces the lab's workloads.
	Workloads []workload.Spec `json:"workloads,omitempty" yaml:"workloads,omitempty"`
	// Views replaces the lab's views.
	Views []View `json:"views,omitempty" yaml:"views,omitempty"`
	// Services replaces the properties of these services, and adds other services.
	Services map[string]Service `json:"services,omitempty" yaml:"services,omitempty" names:"service,strict"`

	name string
}

// HasExercises reports whether the lab has exercises of any kind, including a program to write or a system to design.
func (l *Lab) HasExercises() bool {
	return len(l.Exercises) > 0 || l.Implement != nil || l.Design != nil
}
