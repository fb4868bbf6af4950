package experiment

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/moby/patternmatcher"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// imageStore knows the images that a project does not build. See supply.Supply.
type imageStore interface {
	MayBeLocal(ctx context.Context, ref string) (bool, error)
	HasTriggers(ctx context.Context, ref string) bool
}

func imagesOf(client workspace.Engine) imageStore {
	if containers, hasImages := client.(supply.Engine); hasImages {
		return supply.New(containers, supply.Options{Address: client.Address()})
	}
	return clusterImages{}
}

// clusterImages knows only ddsctl's own images, because a cluster does not show where the others come from.
type clusterImages struct{}

func (clusterImages) MayBeLocal(_ context.Context, ref string) (bool, error) {
	return !images.IsOwn(ref), nil
}

func (clusterImages) HasTriggers(_ context.Context, ref string) bool { return !images.IsOwn(ref) }

// undeclared is what both sides would get alike, and what could therefore contain the change without showing it. Files
// are named as lab.yaml would name them.
type undeclared struct{ files, images []string }

// checkShared sorts the untracked files and the local images of both sides by whether lab.yaml declares them.
func (d *difference) checkShared(ctx context.Context, c checkout, was, now *survey) error {
	declared := sameOnBothSides(now.lab)
	patterns, err := patternmatcher.New(declared)
	if err != nil {
		return fmt.Errorf("read same_on_both_sides in %s: %w", labs.FormatFile, err)
	}

	d.Declared = []string{}
	for _, name := range keysOfBoth(was.shared, now.shared) {
		if !was.shared[name] && !now.shared[name] {
			continue
		}
		if relative, err := filepath.Rel(c.folder, name); err == nil && !filepath.IsAbs(name) {
			name = filepath.ToSlash(relative)
		}

		if isDeclared, _ := patterns.MatchesOrParentMatches(name); isDeclared { // New has checked the patterns
			d.Declared = append(d.Declared, name)
		} else {
			d.undeclared.files = append(d.undeclared.files, name)
		}
	}

	buildsNothing := len(now.lab.Project.ServicesWithBuild()) == 0
	for _, ref := range keysOfBoth(was.images, now.images) {
		if slices.Contains(declared, ref) || slices.Contains(declared, ref+":latest") {
			d.Declared = append(d.Declared, ref)
			continue
		}

		isLocal, err := now.store.MayBeLocal(ctx, ref)
		if err != nil {
			return err
		}
		if isLocal {
			d.undeclared.images = append(d.undeclared.images, ref)
		}
		d.mayHideInImage = d.mayHideInImage || (buildsNothing && !images.IsOwn(ref))
	}
	return nil
}

func sameOnBothSides(lab *labs.Lab) []string {
	if lab.Format == nil {
		return nil
	}
	return lab.Format.SameOnBothSides
}

// problem returns why no round could prove anything about the change, or "".
func (u undeclared) problem() string {
	var kinds, steps []string
	if u.files != nil {
		kinds = append(kinds, someOf(u.files)+", which Git does not track")
		steps = append(steps, "If a file is made from your code, such as a compiled program, make it in a Dockerfile.")
	}
	if u.images != nil {
		kinds = append(kinds, "image "+someOf(u.images)+", which may have been built on this machine")
		steps = append(steps, `If an image is made from your code, add "build" to its service.`)
	}
	if kinds == nil {
		return ""
	}

	return fmt.Sprintf("Could not tell: both sides would get the same %s. A change in there would not show. %s",
		strings.Join(kinds, ", and the same "), strings.Join(steps, " "))
}

// advice returns a note with the lines of lab.yaml that would declare everything.
func (u undeclared) advice(lab *labs.Lab) rounds.Note {
	var names []string
	for _, name := range slices.Concat(sameOnBothSides(lab), u.files, u.images) {
		names = append(names, strconv.Quote(name))
	}

	lines := []string{"same_on_both_sides: [" + strings.Join(names, ", ") + "]"}
	if lab.Format == nil {
		lines = append([]string{"version: 1", "title: " + strconv.Quote(lab.Slug)}, lines...)
	}
	return rounds.Note{Text: "Declare in lab.yaml what is not made from the files of your repository:", Example: lines}
}
