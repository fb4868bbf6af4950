package lint

import (
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// compile checks the syntax of all expectations and faults in a part of lab.yaml, and keeps their names for later.
func (l *linter) compile(at string, part any) {
	compilers := map[namecheck.Kind]func(string) error{namecheck.Expectation: l.compilers.Expectation,
		namecheck.Condition: l.compilers.Condition, namecheck.Value: l.compilers.Measure}

	for _, u := range namecheck.In(at, part) {
		var err error
		if compile := compilers[u.Kind]; compile != nil && u.Text != "" {
			err = compile(u.Text)
		} else if u.Kind == namecheck.Fault && l.compilers.Inject != nil {
			err = l.compilers.Inject(format.ScheduledFault{Inject: u.Words}.On("node").Inject)
		}

		switch {
		case err == nil:
			l.uses = append(l.uses, u)
		case strings.HasSuffix(u.Path, ".during"): // such a lab must still load
			l.at(diag.Warning, u.Path, "%s", err)
		default:
			l.at(diag.Error, u.Path, "%s", err)
		}
	}
}

// personal checks the personal forms of the questions.
func (l *linter) personal(lab Variant) {
	err := l.lab.CheckPersonal(lab.Services, func(at string, n format.Number) {
		l.number(at, n)
		l.compile(at, n)
	})
	if err != nil {
		l.found = append(l.found, problemsOf(l.file(labfile.Format), err)...)
	}
}

// names warns of the names that the lab has in none of its variants. Opening it has checked the strict ones.
func (l *linter) names(variants []Variant) {
	known := namecheck.Known{Services: map[string]int{}}
	for _, lab := range variants {
		for name, service := range lab.Services {
			known.Services[name] = max(known.Services[name], service.Replicas)
		}
		for _, w := range lab.Workloads {
			known.Workloads = append(known.Workloads, w.WithDefaults().Name)
		}
	}
	known.OtherWorkloads = len(known.Workloads) == 0

	for _, m := range known.Check(l.uses...) {
		if !m.Strict && !(afterTask.MatchString(m.Path) && known.IsReplica(m.Name)) {
			l.at(diag.Warning, m.Path, "%s", m.Message)
		}
	}
}

// afterTask matches the keys that can be about replicas which the learner has added.
var afterTask = lazyre.New(`\.(do|edit|moment)\.`)
