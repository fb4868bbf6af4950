// Package offline carries the images of a course to machines without a network: Export writes them into one file, and
// Import adds them to an engine.
package offline

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/labshell"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// needs collects the images of labs.
type needs struct {
	supply    *supply.Supply
	trust     bool
	languages []implement.Language
	requests  map[string]supply.Request
}

// requestsOf returns the images of some labs, or of the whole catalogue, sorted by name. They include those of the
// helpers, the lab's shell and the tool container, because a student's machine may lack programs that this one has.
func requestsOf(
	ctx context.Context, s *supply.Supply, refs []string, trust bool, languages ...implement.Language,
) ([]supply.Request, error) {
	if len(refs) == 0 {
		entries, err := labs.Catalogue()
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			refs = append(refs, e.Slug)
		}
	}
	n := needs{supply: s, trust: trust, languages: languages, requests: map[string]supply.Request{}}
	n.addNames(supply.Base, helper.DefaultImage, shell.Image, labshell.Image)
	for _, ref := range refs {
		if err := n.addLab(ctx, ref); err != nil {
			return nil, err
		}
	}
	var list []supply.Request
	for _, ref := range slices.Sorted(maps.Keys(n.requests)) {
		list = append(list, n.requests[ref])
	}
	return list, nil
}

func (n needs) addNames(refs ...string) {
	for _, ref := range refs {
		if _, known := n.requests[ref]; !known {
			n.requests[ref] = supply.Request{Ref: ref}
		}
	}
}

// addLab adds a lab with its variants, and the lab in which the learner writes one of its services.
func (n needs) addLab(ctx context.Context, ref string) error {
	lab, err := n.addVariant(ctx, ref, "")
	if err != nil || lab.Format == nil {
		return err
	}
	for _, variant := range slices.Sorted(maps.Keys(lab.Format.Variants)) {
		if _, err := n.addVariant(ctx, ref, variant); err != nil {
			return fmt.Errorf("variant %s of %s: %w", variant, ref, err)
		}
	}
	if lab.Format.Implement != nil {
		n.addNames(implement.Images(n.languages...)...)
	} else if stages := lab.Implementation(); stages != "" {
		return n.addLab(ctx, stages)
	}
	return nil
}

// addVariant adds the images of all services, and those that their Dockerfiles start from, so that a learner can build
// a changed copy.
func (n needs) addVariant(ctx context.Context, ref, variant string) (*labs.Lab, error) {
	lab, err := openWhole(ctx, ref, variant, n.trust)
	if err != nil {
		return nil, err
	}
	for _, r := range supply.Requests(lab.Project) {
		if earlier := n.requests[r.Ref]; earlier.Build == nil && earlier.Policy != pullAlways {
			n.requests[r.Ref] = r
		}
		bases, err := n.supply.Bases(r)
		if err != nil {
			return nil, err
		}
		n.addNames(bases...)
	}
	return lab, nil
}

// openWhole opens a variant of a lab with all its profiles.
func openWhole(ctx context.Context, ref, variant string, trust bool) (*labs.Lab, error) {
	var source workspace.Source
	source.Variant = variant
	source.Trust = trust
	source.Profiles = []string{"*"}
	return source.Open(ctx, ref)
}

// inputsOf returns the files that requestsOf reads. It leaves errors to that function.
func inputsOf(ctx context.Context, refs []string, trust bool) (files []string) {
	for _, ref := range refs {
		lab, err := openWhole(ctx, ref, "", trust)
		if err != nil || lab.Source == labs.SourceCatalogue {
			continue
		}
		files = append(files, lab.InputFiles()...)
		if lab.Format == nil {
			continue
		}
		for variant := range lab.Format.Variants {
			if varied, err := openWhole(ctx, ref, variant, trust); err == nil {
				files = append(files, varied.InputFiles()...)
			}
		}
		if stages := lab.Implementation(); stages != "" && lab.Format.Implement == nil {
			files = append(files, inputsOf(ctx, []string{stages}, trust)...)
		}
	}
	return files
}
