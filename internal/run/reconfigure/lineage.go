package reconfigure

import (
	"context"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/version"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// Traced returns the lab with what can only be read when it is opened: its original, and how its design differs from
// those of its author. The files may be edited at any later time.
func (l Lab) Traced(ctx context.Context) Lab {
	l.Original, l.fingerprint = OriginalOf(ctx, l.Definition), fingerprint(l.Definition)
	if l.Definition.Format == nil || len(l.Definition.Format.Experiments) == 0 {
		return l
	}

	var err error
	if l.lineage, err = l.trace(ctx); err != nil { // so its trials are compared with no others
		l.lineage = trylist.Lineage{Version: l.fingerprint, Edit: l.fingerprint}
	}
	return l
}

func (l Lab) trace(ctx context.Context) (lineage trylist.Lineage, err error) {
	ref, remove, err := l.givenRef(ctx)
	defer remove()
	if err != nil {
		return lineage, err
	}

	running, given := l.Definition, map[string]*labs.Lab{}
	variants := []string{"", running.Variant}
	for _, e := range running.Format.Experiments {
		variants = append(variants, experiment.Designs(e)[0].Variant)
	}
	for _, variant := range variants {
		if given[variant] != nil {
			continue
		}
		if given[variant], err = l.open(ctx, ref, variant); err != nil {
			return lineage, err
		}
	}

	others := l.otherChangedFiles()
	lineage = trylist.Lineage{Version: versionOf(given[""]), FromControl: map[string][]trylist.Line{}}
	if own := conditionsOf(running); own != conditionsOf(given[running.Variant]) { // the copy's lab.yaml differs
		lineage.Version = digest(lineage.Version, own)
	}
	if own := fingerprint(running, others...); own != fingerprint(given[running.Variant], others...) {
		lineage.Edit = digest(running.Variant, own)
		lineage.EditLines = l.inVariantsFiles(changes(given[running.Variant], running, others...))
	}
	for _, e := range running.Format.Experiments {
		control := given[experiment.Designs(e)[0].Variant]
		lineage.FromControl[e.Name] = changes(control, running, others...)
		if ref != l.Running.Ref() && l.edits(ctx, control, others) {
			lineage.EditedControls = append(lineage.EditedControls, e.Name)
		}
	}
	return lineage, nil
}

// inVariantsFiles attributes lines to the files that the user has edited, if the variant puts those in place of others.
func (l Lab) inVariantsFiles(lines []trylist.Line) []trylist.Line {
	for replaced, own := range l.variant().Files {
		for i, line := range lines {
			if line.Where == filepath.Base(replaced) {
				lines[i].Where = filepath.Base(own)
			}
		}
	}
	return lines
}

// edits reports whether the running files change one of the author's designs, or make it unreadable.
func (l Lab) edits(ctx context.Context, given *labs.Lab, others []string) bool {
	own, err := l.open(ctx, l.Running.Ref(), given.Variant)
	return err != nil || fingerprint(own, others...) != fingerprint(given, others...)
}

// open opens a folder or a lab of the catalogue with the options of the running lab.
func (l Lab) open(ctx context.Context, ref, variant string) (*labs.Lab, error) {
	source := l.Running.Asked()
	if ref != l.Running.Ref() {
		source.Files, source.Directory = nil, ""
	}
	source.Variant = variant
	return source.Open(ctx, ref)
}

// givenRef returns where the lab is as its author wrote it. A folder that is no copy is edited in place, so that is a
// temporary folder with the texts from before the edits.
func (l Lab) givenRef(ctx context.Context) (ref string, remove func(), err error) {
	running, remove := l.Definition, func() {}
	edits := slices.DeleteFunc(editsOf(l.Running), func(e pastEdit) bool { return e.Absolute != running.Source })
	switch {
	case running.IsOriginal() || isCopy(running):
		return running.Original(), remove, nil
	case len(edits) == 0:
		return running.Source, remove, nil
	}

	temporary, err := os.MkdirTemp("", "ddsctl-given-")
	if err != nil {
		return "", remove, err
	}
	ref = filepath.Join(temporary, filepath.Base(running.Source))
	_, err = labs.Init(ctx, running.Source, ref)
	for _, e := range slices.Backward(edits) {
		if err == nil {
			_, err = labcopy.Restore(ref, e.File, e.Before, 0o600, ".edited")
		}
	}
	return ref, func() { _ = os.RemoveAll(temporary) }, err
}

// otherChangedFiles returns the files that a copy has changed, and of which it is unknown whether they run, such as one
// in a mounted folder. They count as edits.
func (l Lab) otherChangedFiles() []string {
	if !isCopy(l.Definition) {
		return nil
	}

	known := append(l.Files(""), labs.FormatFile)
	for _, v := range l.Definition.Format.Variants {
		known = slices.Concat(known, filesOf(v), slices.Collect(maps.Keys(v.Files)))
	}
	changed, _ := l.Definition.ChangedFiles() // the copy has just been read
	return slices.DeleteFunc(changed, func(file string) bool { return slices.Contains(known, file) })
}

func filesOf(v format.Variant) []string {
	return append(slices.Collect(maps.Values(v.Files)), v.Compose)
}

// versionOf identifies the designs of a lab, the conditions of their trials, and the program that measures them.
func versionOf(given *labs.Lab) string {
	var files []string
	for _, v := range given.Format.Variants {
		files = append(files, filesOf(v)...)
	}

	program := version.Get()
	return digest(fingerprint(given, files...), conditionsOf(given), program.Version, program.Commit)
}

// conditionsOf identifies the failures and the traffic of a lab's trials.
func conditionsOf(lab *labs.Lab) string {
	return digest(lab.Format.Experiments, lab.Workloads(), lab.Format.Variants)
}

// changes returns the settings in which two labs differ, also in bind-mounted files and in some others.
func changes(before, after *labs.Lab, others ...string) []trylist.Line {
	files := slices.Concat(allMountedFiles(after), others)
	slices.Sort(files)

	var lines []trylist.Line
	for _, file := range slices.Compact(files) {
		lines = append(lines, changedLines(filepath.Base(file), textOf(before, file), textOf(after, file))...)
	}

	lines = diff(before, after, lines...)
	return slices.DeleteFunc(slices.Clone(lines), func(line trylist.Line) bool {
		isRecommented := func(other trylist.Line) bool {
			return other.Where == line.Where && other.Added != line.Added && other.Text != line.Text &&
				withoutComments(other.Text) == withoutComments(line.Text)
		}
		return isComment(line) || slices.ContainsFunc(lines, isRecommented)
	})
}

// Between returns the settings in which two variants of the running files differ.
func (l Lab) Between(ctx context.Context, from, to string) ([]trylist.Line, error) {
	before, err := l.open(ctx, l.Running.Ref(), from)
	if err != nil {
		return nil, err
	}
	after, err := l.open(ctx, l.Running.Ref(), to)
	if err != nil {
		return nil, err
	}
	return changes(before, after), nil
}

// Unapplied returns the services whose files have changed since they were applied, or none if that is unknown.
func (l Lab) Unapplied(ctx context.Context) []string {
	if l.Definition.IsOriginal() {
		return nil
	}
	ws := l.Connect(io.Discard)
	defer ws.Close()

	running, err := ws.Find(ctx, l.Running.Name)
	if err != nil {
		return nil
	}
	r := running.Again()
	r.DryRun = true
	planned, err := ws.Ensure(ctx, r)
	if err != nil {
		return nil
	}
	return replaced(planned)
}
