// Package manifest converts a lab into Kubernetes objects: Deployments, StatefulSets for services that keep data, Jobs
// for those that end, Services, ConfigMaps, Secrets, claims, and NetworkPolicies from the lab's links.
//
//	result, err := manifest.Of(lab)
//
// The result is deterministic. Services that share a namespace in Compose (`network_mode: service:NAME`, `pid:
// service:NAME`) become one Pod with several containers. A comment at the top of the text lists everything that
// Kubernetes cannot express.
package manifest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs/code/export/internal/yamltext"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/kube"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// Labels that every object has.
const (
	labelName = "app.kubernetes.io/name"
	labelPart = "app.kubernetes.io/part-of"
)

// Result is an export, with what its user has to know. The comment at the top of Text repeats both lists.
type Result struct {
	Text  []byte   // a stream of YAML documents
	Lost  []string // the restrictions of the lab that do not hold in Kubernetes
	Steps []string // how to provide the images, and how to reach private ports
}

// Of returns the lab as Kubernetes objects.
func Of(lab *labs.Lab) (Result, error) {
	desired, err := plan.Want(lab.Spec())
	if err != nil {
		return Result{}, fmt.Errorf("export %s: %w", lab.Slug, err)
	}
	w := &writer{lab: lab, links: lab.Links(), services: map[string]plan.Service{}, of: map[string]*pod{}, ports: map[string][]port{},
		users: map[string][]string{}, owners: map[scopedName]string{}, configs: map[string]bool{}, claims: map[string]bool{}}
	w.lost, w.serviceNotes = kube.LossesOf(lab.Project), map[string][]string{}
	for _, s := range desired.Services {
		w.services[s.Name] = s
	}
	w.reserve()
	w.group()
	w.findPorts()
	w.findUsers()
	w.policies()
	for _, p := range w.pods {
		w.workload(p)
		w.serve(p)
	}
	if err := w.checkClaims(); err != nil {
		return Result{}, fmt.Errorf("export %s: %w", lab.Slug, err)
	}
	w.containerNames()
	w.general()
	w.steps = append(w.steps, w.portStepLines()...)
	w.imageSteps()

	text, err := w.text()
	return Result{Text: text, Lost: w.lost.Lines(), Steps: w.steps}, err
}

// entry is an object with its sort key.
type entry struct {
	kind, name string
	object     any
}

// kinds lists the kinds in output order. Objects come before those that refer to them.
var kinds = []string{"ConfigMap", "Secret", "PersistentVolumeClaim", "Service", "Deployment", "StatefulSet", "Job", "NetworkPolicy"}

type writer struct {
	lab      *labs.Lab
	services map[string]plan.Service
	links    []format.Link
	pods     []*pod
	of       map[string]*pod     // by service
	ports    map[string][]port   // by service
	users    map[string][]string // by volume: the names of the pods that mount it
	owners   map[scopedName]string
	configs  map[string]bool // already written, as "configs/NAME"
	claims   map[string]bool
	entries  []entry
	lost     kube.Losses
	steps    []string

	notes        []string
	serviceNotes map[string][]string // the services, by the text of a note
	portSteps    []portStep
}

func (w *writer) add(kind, name string, object any) {
	w.entries = append(w.entries, entry{kind, name, object})
}

func (w *writer) labels(name string) map[string]string {
	return map[string]string{labelName: name, labelPart: kube.Label(w.lab.Project.Name)}
}

func (w *writer) meta(name string) kube.ObjectMeta {
	return kube.ObjectMeta{Name: name, Labels: w.labels(name)}
}

func (w *writer) selector(name string) *kube.LabelSelector {
	return &kube.LabelSelector{MatchLabels: w.labels(name)}
}

// general adds the notes about the lab as a whole.
func (w *writer) general() {
	if slices.ContainsFunc(w.lab.Project.ServiceNames(), func(name string) bool { return len(w.lab.Project.Services[name].DependsOn) > 0 }) {
		w.note("depends_on: all Pods start at the same time; a Pod that needs another one is restarted until that is ready")
	}
}

// imageSteps says how to provide the images that the cluster does not pull.
func (w *writer) imageSteps() {
	var own, others []string
	for _, s := range w.lab.Project.Services {
		if images.IsOwn(s.Image) {
			own = append(own, s.Image)
		} else if s.Build != nil || kube.PullPolicy(s.Image, s.PullPolicy) == kube.PullNever {
			others = append(others, w.image(s))
		}
	}

	list := func(images []string) string { return strings.Join(distinct(images), ", ") }
	if len(own) > 0 {
		w.step("ddsctl's images are never pulled, so Pods report ErrImageNeverPull until you run "+
			"`ddsctl image load LAB`: %s", list(own))
	}
	if len(others) > 0 {
		w.step("load these images into the cluster yourself: %s", list(others))
	}
}

func (w *writer) text() ([]byte, error) {
	slices.SortStableFunc(w.entries, func(a, b entry) int {
		return cmp.Or(cmp.Compare(slices.Index(kinds, a.kind), slices.Index(kinds, b.kind)), cmp.Compare(a.name, b.name))
	})
	var out bytes.Buffer
	out.WriteString(yamltext.Comment(w.lab.Title + ", exported with `ddsctl lab export --format kubernetes`."))
	out.WriteString(yamltext.List("To use it:", w.steps))
	out.WriteString(yamltext.List("Restrictions that do not hold in Kubernetes:", w.lost.Lines()))
	out.WriteString(yamltext.List("Differences from Compose:", w.noteLines()))
	for _, e := range w.entries {
		text, err := encode(e.object)
		if err != nil {
			return nil, fmt.Errorf("export %s %s: %w", e.kind, e.name, err)
		}
		out.WriteString("---\n")
		out.Write(text)
	}
	return out.Bytes(), nil
}

// leadingKeys come first in each mapping, as they do in a manifest that is written by hand.
var leadingKeys = []string{"apiVersion", "kind", "metadata", "name", "image"}

// encode writes an object. The keys that follow the leadingKeys are in alphabetical order.
func encode(object any) ([]byte, error) {
	text, err := json.Marshal(object)
	if err != nil {
		return nil, err
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	var fields map[string]any
	if err := decoder.Decode(&fields); err != nil {
		return nil, err
	}
	return yamltext.Marshal(whole(fields), nil, leadingKeys...)
}

// whole converts strings to numbers, which are all integers.
func whole(value any) any {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			value[key] = whole(inner)
		}
	case []any:
		for i, inner := range value {
			value[i] = whole(inner)
		}
	case json.Number:
		if n, err := value.Int64(); err == nil {
			return n
		}
	}
	return value
}
