package labs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/base/files/mounted"
	"github.com/ddsctl/ddsctl/internal/namecheck"
	"github.com/ddsctl/ddsctl/labs/compose"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/mark"
	"github.com/ddsctl/ddsctl/labs/nearest"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// Finding is one problem or suggestion from Lint.
type Finding = mark.Problem

// LintOptions contains checks that this package cannot do itself.
type LintOptions struct {
	// Trust allows the lab to reach beyond its folder and its containers.
	Trust bool
	// Open configures how the Compose project is read. Without Profiles, all of them are active.
	Open Options
	// Expectation compiles a text in the language of expectations, and Measure one without a comparison. If they are
	// nil, such texts are not checked.
	Expectation, Measure func(text string) error
	// Condition compiles the condition of a step with until. If it is nil, conditions are not checked.
	Condition func(text string) error
	// Inject checks the arguments of `ddsctl fault inject`. If it is nil, they are not checked.
	Inject func(words []string) error
	// Count checks that the result for a model of a history has a count with this name. If it is nil, names of counts
	// are not checked.
	Count func(model, name string) error
}

// Lint returns the problems of a lab's folder or Compose file, and warnings about possible improvements, which do not prevent the lab
// from running. It checks every file and every variant. It returns an error only if it could not check the lab.
// If there is no such folder, dir can be the name of a lab in the catalogue.
func Lint(ctx context.Context, dir string, options LintOptions) ([]Finding, error) {
	info, err := os.Stat(dir)
	if err != nil {
		if folder, unknown := find(dir); unknown == nil {
			return lintEmbedded(ctx, folder, options)
		}
		return nil, fmt.Errorf("check the lab in %s: %w", dir, err)
	}
	if info.IsDir() {
		dir = filepath.Clean(dir) + string(filepath.Separator)
	}
	place, err := locate(dir, options.Open.Files)
	if err != nil {
		return nil, err
	}
	return lint(ctx, place, options)
}

// LintCatalogue runs Lint on the embedded labs.
func LintCatalogue(ctx context.Context, options LintOptions) ([]Finding, error) {
	folders, err := foldersOf(embedded)
	if err != nil {
		return nil, err
	}
	var findings []Finding
	for _, folder := range folders {
		found, err := lintEmbedded(ctx, folder, options)
		if err != nil {
			return nil, err
		}
		findings = append(findings, found...)
	}
	return findings, nil
}

func lintEmbedded(ctx context.Context, folder string, options LintOptions) ([]Finding, error) {
	place, err := inCatalogue(embedded, folder)
	if err != nil {
		return nil, err
	}
	return lint(ctx, place, options)
}

func lint(ctx context.Context, place location, options LintOptions) ([]Finding, error) {
	l := &linter{place: place, options: options}
	l.format()
	l.solutions()
	l.misconceptions()
	l.cards()
	l.controls()
	l.project(ctx)
	l.guide()
	if hasImplementation(place.files, ".") {
		found, err := lintImplementation(ctx, place, options)
		if err != nil {
			return nil, err
		}
		l.found = append(l.found, found...)
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	l.found.Sort()
	return slices.CompactFunc(l.found, func(a, b Finding) bool { return a == b }), nil
}

// lintImplementation checks the lab for `ddsctl implement` that another lab contains.
func lintImplementation(ctx context.Context, outer location, options LintOptions) ([]Finding, error) {
	options.Open = Options{}
	if outer.inside == nil {
		return Lint(ctx, filepath.Join(outer.shown, implementFolder), options)
	}
	place, err := originalOf(implementPrefix + outer.slug)
	if err != nil {
		return nil, err
	}
	return lint(ctx, place, options)
}

type linter struct {
	place   location
	options LintOptions
	lab     *format.Lab
	uses    []namecheck.Use // in lab.yaml, and in the personal forms of its questions
	found   mark.Problems
}

func (l *linter) file(name string) string { return l.place.shownFile(name) }

func (l *linter) warn(file, format string, args ...any) {
	l.found = append(l.found, Finding{File: l.file(file), Severity: mark.Warning, Text: fmt.Sprintf(format, args...)})
}

// at adds a problem at a path of lab.yaml.
func (l *linter) at(severity mark.Severity, path, format string, args ...any) {
	problem := l.lab.Problem(path, format, args...)
	problem.Severity = severity
	l.found = append(l.found, problem)
}

func (l *linter) format() {
	lab, err := l.place.format()
	if err != nil {
		l.found = append(l.found, problemsOf(l.file(FormatFile), err)...)
		return
	}
	if lab == nil {
		l.warn(FormatFile, "is missing: topology, faults and traffic work without it, but kinds, links, workloads and exercises need it; create it with `ddsctl lab init --from-compose`")
		return
	}
	l.lab = lab
	if chapter, ok := chapterOf(l.place.dir); ok && chapter != lab.Chapter {
		l.at(mark.Error, "chapter", "the lab's folder belongs to chapter %d, not %d", chapter, lab.Chapter)
	}
	readers := component.Readers()
	commands := component.CommandReaders()
	known := append(slices.Collect(maps.Keys(readers)), slices.Collect(maps.Keys(commands))...)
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
			slices.Sort(known)
			l.at(mark.Error, path, "ddsctl cannot read statistics of %q; it supports %s%s", reader, strings.Join(known, ", "), meant(reader, known))
		}
	}
	for i, e := range lab.Exercises {
		l.exercise(fmt.Sprintf("exercises[%d]", i), e)
	}
	l.compile("", lab)
}

func meant(word string, known []string) string {
	if near := nearest.Word(word, known); near != "" {
		return fmt.Sprintf("; did you mean %q?", near)
	}
	return ""
}

var chapterFolder = regexp.MustCompile(`^ch([0-9]{2})-[a-z0-9-]+$`)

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
		l.at(mark.Warning, at+".predict.answer", "the answer is in plain text; move it to an answers file, or hide it with `ddsctl lab seal`")
	}
	if !e.Explanation.IsZero() && !e.Explanation.Sealed() {
		l.at(mark.Warning, at+".explanation", "the explanation is in plain text; move it to an answers file, or hide it with `ddsctl lab seal`")
	}
	if len(e.Hints) == 0 {
		l.at(mark.Warning, at, "exercise %s has no hints", e.ID)
	}
	if e.Predict != nil && e.Predict.Number != nil {
		l.number(at+".predict.number", *e.Predict.Number)
	}
	if p := e.Personal; p != nil && !p.Explanation.IsZero() && !p.Explanation.Sealed() {
		l.at(mark.Warning, at+".personal.explanation", "the explanation is in plain text; move it to an answers file, or hide it with `ddsctl lab seal`")
	} else if p != nil && p.Explanation.IsZero() && !e.Explanation.IsZero() {
		l.at(mark.Warning, at+".personal", "the personal form of %s has no explanation of its own, and the common one may state other numbers", e.ID)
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
			if _, err := fs.Stat(l.place.files, name); err != nil {
				l.at(mark.Error, fmt.Sprintf("%s.edit.files[%d]", at, i), "%s is not in the lab's folder", name)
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
	if l.options.Count == nil {
		return
	}
	if err := l.options.Count(model, name); err != nil {
		l.at(mark.Error, at, "%s", err)
	}
}

// project checks the Compose project without a variant and with each variant.
func (l *linter) project(ctx context.Context) {
	variants := []string{""}
	if l.lab != nil {
		variants = append(variants, slices.Sorted(maps.Keys(l.lab.Variants))...)
	}
	options := l.options.Open
	options.Trust, options.strict = l.options.Trust || options.Trust, true
	if len(options.Profiles) == 0 {
		options.Profiles = []string{"*"}
	}
	lent := borrowed(l.lab, l.place.files)
	var opened []*Lab
	for _, variant := range variants {
		for _, name := range l.replaced(variant) {
			if _, err := fs.Stat(l.place.files, name); err != nil && lent[name] == nil {
				l.at(mark.Error, "variants."+variant, "%s is not in the lab's folder", name)
			}
		}
		options.Variant = variant
		lab, err := l.place.open(ctx, options)
		if err != nil {
			if l.lab != nil || !errors.Is(err, compose.ErrNone) || variant == "" {
				l.found = append(l.found, problemsOf(l.file(compose.Names()[0]), err)...)
			}
			continue
		}
		opened = append(opened, lab)
		if _, err := plan.Want(lab.Spec()); err != nil {
			l.found = append(l.found, Finding{File: l.file(compose.Names()[0]), Severity: mark.Error, Text: err.Error()})
		}
		l.found = append(l.found, lab.Warnings...)
		l.exposure(lab)
		for i, spec := range lab.Workloads() {
			if variant == "" {
				l.workload(lab, i, spec)
			}
		}
		if variant == "" {
			l.services(lab)
		}
		if variant == "" && l.lab != nil {
			l.personal(lab)
		}
	}
	if l.lab != nil && len(opened) == len(variants) {
		l.names(opened)
	}
}

// exposure warns of mounts, configs and secrets that put the answers file into a container, and with it into an export.
func (l *linter) exposure(lab *Lab) {
	if l.lab == nil || l.lab.Answers == "" {
		return
	}
	text, err := readText(l.place.files, l.lab.Answers)
	for _, key := range slices.Sorted(maps.Keys(lab.Contents)) {
		if err == nil && len(text) > 0 && bytes.Equal(lab.Contents[key], text) {
			l.at(mark.Warning, "answers", "a config or secret contains %s, so containers and exports show the answers", l.lab.Answers)
		}
	}
	for name, s := range lab.Project.Services {
		for _, inside := range mounted.Paths(s, filepath.Join(l.place.dir, l.lab.Answers)) {
			l.at(mark.Warning, "answers", "service %s can read %s through its mount at %s; mount a subfolder instead",
				name, l.lab.Answers, inside)
		}
	}
}

// replaced returns the files that a variant names.
func (l *linter) replaced(variant string) []string {
	if variant == "" || l.lab == nil {
		return nil
	}
	var names []string
	for from, to := range l.lab.Variants[variant].Files {
		names = append(names, from, to)
	}
	slices.Sort(names)
	return names
}

func (l *linter) services(lab *Lab) {
	file := filepath.Base(first(lab.Project.ComposeFiles, compose.Names()[0]))
	published := map[string]string{}
	for _, name := range lab.Project.ServiceNames() {
		s := lab.Project.Services[name]
		if own, ok := images.Own(s.Image); ok && own != images.Node && !slices.Contains(images.Names(), own) {
			l.found = append(l.found, Finding{File: l.file(file), Severity: mark.Error, Field: "services." + name + ".image",
				Text: fmt.Sprintf("service %s: there is no image %q; use one of %s%s", name, s.Image, strings.Join(images.Names(), ", "), meant(own, images.Names()))})
		}
		for _, p := range s.Ports {
			key := p.HostIP + ":" + p.Published + "/" + p.Protocol
			if other, taken := published[key]; taken && p.Published != "" {
				l.found = append(l.found, Finding{File: l.file(file), Severity: mark.Error, Field: "services." + name + ".ports",
					Text: fmt.Sprintf("services %s and %s publish the same port %s", other, name, key)})
			}
			published[key] = name
		}
		if loose := unlimited(s); len(loose) > 0 {
			l.warn(file, "service %s has no %s, which protects the machine and limits the resources of the lab", name, strings.Join(loose, ", "))
		}
	}
}

func first(list []string, otherwise string) string {
	if len(list) > 0 {
		return list[0]
	}
	return otherwise
}

// unlimited returns the protections that a service lacks.
func unlimited(s types.ServiceConfig) []string {
	var lacks []string
	limits := s.Deploy != nil && s.Deploy.Resources.Limits != nil
	for _, protection := range []struct {
		name string
		has  bool
	}{
		{"mem_limit", s.MemLimit > 0 || limits && s.Deploy.Resources.Limits.MemoryBytes > 0},
		{"pids_limit", s.PidsLimit > 0 || limits && s.Deploy.Resources.Limits.Pids > 0},
		{"cap_drop", len(s.CapDrop) > 0},
		{"no-new-privileges", slices.ContainsFunc(s.SecurityOpt, func(o string) bool { return strings.HasPrefix(o, "no-new-privileges") })},
	} {
		if !protection.has {
			lacks = append(lacks, protection.name)
		}
	}
	return lacks
}
