package labs

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/lint"
)

// Finding is one problem or suggestion from Lint.
type Finding = diag.Problem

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
	return place.lint(ctx, options)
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
	return place.lint(ctx, options)
}

// lint checks a lab, and the lab for `ddsctl implement` that it contains.
func (p location) lint(ctx context.Context, options LintOptions) ([]Finding, error) {
	found := lint.Check(ctx, p.forLinter(options), lint.Compilers{Expectation: options.Expectation,
		Measure: options.Measure, Condition: options.Condition, Inject: options.Inject, Count: options.Count})
	if hasImplementation(p.files, ".") {
		inner, err := lintImplementation(ctx, p, options)
		if err != nil {
			return nil, err
		}
		found = append(found, inner...)
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	found.Sort()
	return slices.Compact(found), nil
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
	return place.lint(ctx, options)
}

// forLinter describes the lab's folder to the linter.
func (p location) forLinter(options LintOptions) lint.Folder {
	open := options.Open
	open.Trust, open.strict = options.Trust || open.Trust, true
	if len(open.Profiles) == 0 {
		open.Profiles = []string{"*"}
	}

	folder := lint.Folder{Folder: p.folder(), Dir: p.dir, OfCatalogue: p.isOfCatalogue()}
	folder.Borrowed = func(declared *format.Lab) map[string][]byte { return borrowed(declared, p.files) }
	folder.Read = func(declared *format.Lab, name string) ([]byte, error) {
		lab := Lab{Slug: "the lab", Format: declared, files: p.files, answers: declared.Answers}
		return lab.File(name)
	}
	folder.Open = func(ctx context.Context, declared *format.Lab, variant string) (lint.Variant, error) {
		open.declared, open.Variant = declared, variant
		lab, err := p.open(ctx, open)
		if err != nil {
			return lint.Variant{}, err
		}
		return lint.Variant{Project: lab.Project, Spec: lab.Spec(), Services: lab.composeServices(),
			Workloads: lab.Workloads(), Warnings: lab.Warnings, Read: lab.ConfinedFile}, nil
	}
	return folder
}

// isOfCatalogue reports whether the lab is built in, or is the source of such a lab in a clone of ddsctl.
func (p location) isOfCatalogue() bool {
	if p.inside != nil {
		return true
	}
	folder, err := find(filepath.Base(p.dir))
	return err == nil && strings.HasSuffix(filepath.ToSlash(p.dir), "/labs/"+folder)
}
