package compose

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/diag"
)

// refusals collects the unsupported keys of services. They do not matter in a service of an inactive profile, and
// only the merged project shows which services those are.
type refusals struct {
	current   string // the service that the walker is in
	byService map[string]diag.Problems
	bases     []string // services that others extend, and so pass their keys on
}

// refuse reports an unsupported key.
func (w *walker) refuse(key *yaml.Node, path string, entry Key) {
	problem := w.place(key).problem(path, "%s is not supported: %s", key.Value, entry.Note)
	if !strings.HasPrefix(entry.Path, "services.") {
		w.problems = append(w.problems, problem)
		return
	}

	r := &w.refusals
	if r.byService == nil {
		r.byService = map[string]diag.Problems{}
	}
	r.byService[r.current] = append(r.byService[r.current], problem)
}

// except returns the problems of all services that can take effect, given those that do not start.
func (r *refusals) except(isInactive func(service string) bool) (problems diag.Problems) {
	for service, own := range r.byService {
		if !isInactive(service) || slices.Contains(r.bases, service) {
			problems = append(problems, own...)
		}
	}
	return problems
}

// hasProfiles reports whether a service may be inactive.
func (w *walker) hasProfiles(service string) bool {
	_, has := w.places["services."+service+".profiles"]
	return has
}
