package lint

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// project checks the Compose project without a variant and with each variant.
func (l *linter) project(ctx context.Context) {
	variants := []string{""}
	if l.lab != nil {
		variants = append(variants, slices.Sorted(maps.Keys(l.lab.Variants))...)
	}
	lent := l.folder.Borrowed(l.lab)
	var opened []Variant
	for _, variant := range variants {
		for _, name := range l.replaced(variant) {
			if _, err := fs.Stat(l.folder.Files, name); err != nil && lent[name] == nil {
				l.at(diag.Error, "variants."+variant, "%s is not in the lab's folder", name)
			}
		}
		lab, err := l.folder.Open(ctx, l.lab, variant)
		if err != nil {
			if l.lab != nil || !errors.Is(err, compose.ErrNone) || variant == "" {
				l.found = append(l.found, problemsOf(l.file(compose.Names()[0]), err)...)
			}
			continue
		}
		opened = append(opened, lab)
		if _, err := plan.Want(lab.Spec); err != nil {
			l.found = append(l.found,
				diag.Problem{File: l.file(compose.Names()[0]), Severity: diag.Error, Text: err.Error()})
		}
		l.found = append(l.found, lab.Warnings...)
		l.exposure(lab)
		for i, spec := range lab.Workloads {
			if variant == "" {
				l.workload(lab, i, spec)
			}
		}
		if variant == "" {
			l.services(lab)
		}
		if variant == "" && l.lab != nil {
			l.personal(lab)
			l.disposable(lab)
		}
	}
	if l.lab != nil && len(opened) == len(variants) {
		l.names(opened)
	}
}

// disposable warns of a lab with exercises that ddsctl would treat as a user's own project, unless its author says so.
func (l *linter) disposable(lab Variant) {
	if l.lab.HasExercises() && l.lab.Disposable == nil && !userdata.DisposableProject(lab.Spec.Project) {
		l.warn(labfile.Format, "the lab has exercises, but its traffic will not start by itself, and `lab down` will "+
			"keep its volumes; add `disposable: true`, or `disposable: false` if its data matters")
	}
}

// exposure warns of mounts, configs and secrets that put the answers file into a container, and with it into an export.
func (l *linter) exposure(lab Variant) {
	if l.lab == nil || l.lab.Answers == "" {
		return
	}
	text, err := labfile.ReadText(l.folder.Files, l.lab.Answers)
	for _, key := range slices.Sorted(maps.Keys(lab.Spec.Contents)) {
		if err == nil && len(text) > 0 && bytes.Equal(lab.Spec.Contents[key], text) {
			l.at(diag.Warning, "answers", "a config or secret contains %s, so containers and exports show the answers",
				l.lab.Answers)
		}
	}
	for name, s := range lab.Project.Services {
		for _, inside := range mountpath.Paths(s, filepath.Join(l.folder.Dir, l.lab.Answers)) {
			l.at(diag.Warning, "answers", "service %s can read %s through its mount at %s; mount a subfolder instead",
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

func (l *linter) services(lab Variant) {
	file := filepath.Base(first(lab.Project.ComposeFiles, compose.Names()[0]))
	refuse := func(key, text string, args ...any) {
		l.found = append(l.found, diag.Problem{File: l.file(file), Severity: diag.Error, Field: "services." + key,
			Text: fmt.Sprintf(text, args...)})
	}

	published := map[string]string{}
	for _, name := range lab.Project.ServiceNames() {
		s := lab.Project.Services[name]
		if own, ok := images.Own(s.Image); ok && own != images.Node && !slices.Contains(images.Names(), own) {
			refuse(name+".image", "service %s: there is no image %q; use one of %s%s", name, s.Image,
				strings.Join(images.Names(), ", "), spelling.DidYouMean(own, images.Names()))
		}
		for _, p := range s.Ports {
			key := p.HostIP + ":" + p.Published + "/" + p.Protocol
			if other, taken := published[key]; taken && p.Published != "" {
				refuse(name+".ports", "services %s and %s publish the same port %s", other, name, key)
			}
			published[key] = name
		}
		if loose := unlimited(s); len(loose) > 0 {
			l.warn(file, "service %s has no %s, which protects the machine and limits the resources of the lab", name,
				strings.Join(loose, ", "))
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
	forbidsPrivileges := func(option string) bool { return strings.HasPrefix(option, "no-new-privileges") }
	for _, protection := range []struct {
		name string
		has  bool
	}{
		{"mem_limit", s.MemLimit > 0 || limits && s.Deploy.Resources.Limits.MemoryBytes > 0},
		{"pids_limit", s.PidsLimit > 0 || limits && s.Deploy.Resources.Limits.Pids > 0},
		{"cap_drop", len(s.CapDrop) > 0},
		{"no-new-privileges", slices.ContainsFunc(s.SecurityOpt, forbidsPrivileges)},
	} {
		if !protection.has {
			lacks = append(lacks, protection.name)
		}
	}
	return lacks
}

// workload checks a workload of a lab together with its CSV file.
func (l *linter) workload(lab Variant, index int, spec workload.Spec) {
	at := fmt.Sprintf("workloads[%d]", index)
	bound, err := spec.Bind(nil, lab.Read)
	if err != nil && !errors.Is(err, workload.ErrUnset) {
		l.at(diag.Error, at+".csv", "%s", err)
		return
	}
	for _, warning := range bound.Warnings() {
		l.at(diag.Warning, at, "%s", warning)
	}
}
