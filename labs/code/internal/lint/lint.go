// Package lint finds the mistakes in a lab's folder, and what could be better. It is the linter behind labs.Lint.
package lint

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// Folder is the lab to check. Its functions come from package labs, which knows the catalogue and opens labs.
type Folder struct {
	labfile.Folder
	// Dir is the absolute path of the folder, or its path in the catalogue.
	Dir string
	// OfCatalogue is set for a built-in lab, and for its source in a clone of ddsctl. These have stricter rules.
	OfCatalogue bool

	// Borrowed returns the files of variants that a copy does not contain, but its original does.
	Borrowed func(lab *format.Lab) map[string][]byte
	// Read returns a file of the folder, unless it would give away hints or answers.
	Read func(lab *format.Lab, name string) ([]byte, error)
	// Open opens the lab in one of its variants, or without one for "". It reads lab.yaml again only if lab is nil.
	Open func(ctx context.Context, lab *format.Lab, variant string) (Variant, error)
}

// Variant is a lab that was opened in one of its variants.
type Variant struct {
	Project *types.Project
	Spec    plan.Spec
	// Services includes those of inactive profiles.
	Services  map[string]format.ComposeService
	Workloads []workload.Spec
	Warnings  diag.Problems
	// Read returns a file that a workload names.
	Read func(name string) ([]byte, error)
}

// Compilers check the texts whose languages belong to higher layers. labs.LintOptions describes each of them.
type Compilers struct {
	Expectation, Measure, Condition func(text string) error
	Inject                          func(words []string) error
	Count                           func(model, name string) error
}

// Check returns the problems of a lab and warnings about it. They are unsorted, and may repeat for each variant.
func Check(ctx context.Context, folder Folder, compilers Compilers) diag.Problems {
	l := &linter{folder: folder, compilers: compilers}
	l.format()
	l.answers()
	l.cards()
	l.project(ctx)
	l.guide()
	return l.found
}

type linter struct {
	folder    Folder
	compilers Compilers
	lab       *format.Lab
	uses      []namecheck.Use // in lab.yaml, and in the personal forms of its questions
	found     diag.Problems
}

func (l *linter) file(name string) string { return l.folder.ShownFile(name) }

func (l *linter) warn(file, format string, args ...any) {
	l.found = append(l.found,
		diag.Problem{File: l.file(file), Severity: diag.Warning, Text: fmt.Sprintf(format, args...)})
}

// at adds a problem at a path of lab.yaml.
func (l *linter) at(severity diag.Severity, path, format string, args ...any) {
	problem := l.lab.Problem(path, format, args...)
	problem.Severity = severity
	l.found = append(l.found, problem)
}

// problemsOf returns the problems in an error, or the error itself as a problem.
func problemsOf(file string, err error) diag.Problems {
	if problems, ok := errors.AsType[diag.Problems](err); ok {
		return problems
	}
	return diag.Problems{{File: file, Severity: diag.Error, Text: err.Error()}}
}

func (l *linter) format() {
	lab, err := answerfile.ReadLab(l.folder.Folder)
	if err != nil {
		l.found = append(l.found, problemsOf(l.file(labfile.Format), err)...)
		return
	}
	if lab == nil {
		l.warn(labfile.Format, "is missing: topology, faults and traffic work without it, but kinds, links, "+
			"workloads and exercises need it; create it with `ddsctl lab init --from-compose`")
		return
	}
	l.lab = lab
	if chapter, ok := chapterOf(l.folder.Dir); ok && chapter != lab.Chapter {
		l.at(diag.Error, "chapter", "the lab's folder belongs to chapter %d, not %d", chapter, lab.Chapter)
	}
	known := component.Kinds()
	for _, name := range slices.Sorted(maps.Keys(lab.Services)) {
		s := lab.Services[name]
		if s.Stats == nil || s.Stats.Off {
			continue
		}
		reader, path := s.Stats.Reader, "services."+name+".stats.reader"
		if reader == "" {
			reader, path = s.Kind, "services."+name+".kind"
		}
		if !slices.Contains(known, reader) {
			l.at(diag.Error, path, "ddsctl cannot read statistics of %q; it supports %s%s", reader,
				strings.Join(known, ", "), spelling.DidYouMean(reader, known))
		}
	}
	for i, e := range lab.Exercises {
		l.exercise(fmt.Sprintf("exercises[%d]", i), e)
	}
	l.compile("", lab)
}

// answers checks the answers file.
func (l *linter) answers() {
	if l.lab == nil {
		return // format has reported it
	}
	answers, err := answerfile.ReadSolutions(l.folder.Folder)
	if err != nil {
		l.found = append(l.found, problemsOf(l.file(l.lab.Answers), err)...)
		return
	}

	l.solutions(answers)
	l.misconceptions(answers)
	l.controls(answers)
}

var chapterFolder = lazyre.New(`^ch([0-9]{2})-[a-z0-9-]+$`)

// chapterOf returns the chapter from the name of a lab's folder: chNN-PATTERN/SLUG.
func chapterOf(dir string) (int, bool) {
	found := chapterFolder.FindStringSubmatch(filepath.Base(filepath.Dir(dir)))
	if found == nil {
		return 0, false
	}
	chapter, err := strconv.Atoi(found[1])
	return chapter, err == nil
}

func (l *linter) exercise(at string, e format.Exercise) {
	if p := e.Predict; p != nil && !p.Answer.IsZero() && !p.Answer.Sealed() {
		l.at(diag.Warning, at+".predict.answer",
			"the answer is in plain text; move it to an answers file, or hide it with `ddsctl lab seal`")
	}
	if !e.Explanation.IsZero() && !e.Explanation.Sealed() {
		l.at(diag.Warning, at+".explanation",
			"the explanation is in plain text; move it to an answers file, or hide it with `ddsctl lab seal`")
	}
	if len(e.Hints) == 0 {
		l.at(diag.Warning, at, "exercise %s has no hints", e.ID)
	}
	if e.Predict != nil && e.Predict.Number != nil {
		l.number(at+".predict.number", *e.Predict.Number)
	}
	if p := e.Personal; p != nil && !p.Explanation.IsZero() && !p.Explanation.Sealed() {
		l.at(diag.Warning, at+".personal.explanation",
			"the explanation is in plain text; move it to an answers file, or hide it with `ddsctl lab seal`")
	} else if p != nil && p.Explanation.IsZero() && !e.Explanation.IsZero() {
		l.at(diag.Warning, at+".personal",
			"the personal form of %s has no explanation of its own, and the common one may state other numbers", e.ID)
	}
	checks := func(at string, checks []format.Check) {
		for i, c := range checks {
			l.history(fmt.Sprintf("%s[%d].history", at, i), c.History)
		}
	}
	if e.Do != nil {
		checks(at+".do.checks", e.Do.Checks)
	}
	if e.Edit != nil {
		checks(at+".edit.checks", e.Edit.Checks)
		for i, name := range e.Edit.Files {
			if _, err := fs.Stat(l.folder.Files, name); err != nil {
				l.at(diag.Error, fmt.Sprintf("%s.edit.files[%d]", at, i), "%s is not in the lab's folder", name)
			}
		}
	}
}

func (l *linter) number(at string, n format.Number) {
	l.history(at+".measure.history", n.Measure.History)
	if h := n.Measure.History; h != nil {
		l.count(at+".measure.count", h.Model, n.Measure.Count)
	}
}

func (l *linter) history(at string, h *format.History) {
	if h == nil {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(h.Counts)) {
		l.count(at+".counts."+name, h.Model, name)
	}
}

// count checks the name of a count. A count with a wrong name would always be 0.
func (l *linter) count(at, model, name string) {
	if l.compilers.Count == nil {
		return
	}
	if err := l.compilers.Count(model, name); err != nil {
		l.at(diag.Error, at, "%s", err)
	}
}
