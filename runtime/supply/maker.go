package supply

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/distribution/reference"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// maker is who has built an image.
type maker int

const (
	// anotherTool has built the image, so ddsctl neither takes its names nor removes it.
	anotherTool maker = iota
	// ddsctl has built the image.
	ddsctl
	// earlierDdsctl has built an image without a seal, judging by its name. It may lose that name to a new build, but
	// is not removed after that.
	earlierDdsctl
)

var errForeign = errors.New("another tool has built it, and ddsctl does not replace such an image")

// makerOf returns who has built an image. Labels cannot tell, because a derived image inherits them all. But each of
// its instructions makes its history longer, so the seal is no longer the last step, and an import not the only one.
func (s *Supply) makerOf(ctx context.Context, image engine.Image) (maker, error) {
	name, hash := image.Labels[engine.LabelImage], image.Labels[engine.LabelImageHash]
	if hash == "" && name != Base {
		return anotherTool, nil
	}

	steps, err := s.engine.ImageHistory(ctx, image.ID)
	if errors.Is(err, engine.ErrNotFound) || (err == nil && len(steps) == 0) {
		return anotherTool, nil
	}
	if err != nil {
		return anotherTool, err
	}

	isImported := len(steps) == 1 && (name == Base || name == images.Node)
	hasOwnSeal := hash != "" && image.Labels[engine.LabelSeal] == hash
	hasOwnName := isNamed(image, s.refOf(name))
	endsWithSeal := hasOwnSeal && strings.Contains(steps[0], engine.LabelSeal)
	switch {
	case isImported:
		return ddsctl, nil
	case endsWithSeal && (len(image.Tags) == 0 || hasOwnName || isNamed(image, name)):
		return ddsctl, nil
	case hasOwnName && !hasOwnSeal && name != Base && name != images.Node:
		return earlierDdsctl, nil
	}
	return anotherTool, nil
}

// refOf returns the name of an image by the value of its engine.LabelImage, which lacks the prefix of ddsctl's own.
func (s *Supply) refOf(label string) string {
	if label == images.Node || slices.Contains(images.NamesIn(s.options.Folders), label) {
		return images.Prefix + label
	}
	return label
}

// isNamed reports whether an image has a name, in any of its spellings.
func isNamed(image engine.Image, ref string) bool {
	named, err := reference.ParseDockerRef(ref)
	return err == nil && slices.Contains(image.Tags, reference.FamiliarString(named))
}

// Foreign returns the image that has a name, if another tool has built or pulled it.
func (s *Supply) Foreign(ctx context.Context, ref string) (image engine.Image, isForeign bool, err error) {
	image, found, err := s.find(ctx, ref)
	if err != nil || !found {
		return image, false, err
	}

	by, err := s.makerOf(ctx, image)
	return image, err == nil && by == anotherTool, err
}

// checkName returns an error if a name belongs to another tool's image.
func (s *Supply) checkName(ctx context.Context, ref string) error {
	_, isForeign, err := s.Foreign(ctx, ref)
	if isForeign {
		return hint.Wrap(fmt.Errorf("image %s: %w", ref, errForeign),
			"give it another name with `docker tag %s NAME`, and free this one with `docker rmi %[1]s`", ref)
	}
	return err
}

// Tag gives a name to an image. It returns an error if the name belongs to another tool's image.
func (s *Supply) Tag(ctx context.Context, id, ref string) error {
	if holder, err := s.ID(ctx, ref); err == nil && holder == id {
		return nil
	}
	if err := s.checkName(ctx, ref); err != nil {
		return err
	}
	return s.engine.TagImage(ctx, id, ref)
}

// claimNames checks the name of a build, and drops those of its further names that another tool's images have.
func (c *call) claimNames(ctx context.Context, spec *engine.BuildSpec) error {
	var free []string
	for _, ref := range spec.MoreTags {
		switch err := c.checkName(ctx, ref); {
		case errors.Is(err, errForeign):
			c.say(engine.ImageProgress{Image: spec.Tag, Stage: engine.StageBuild, Text: err.Error()})
		case err != nil:
			return err
		default:
			free = append(free, ref)
		}
	}

	spec.MoreTags = free
	return c.checkName(ctx, spec.Tag)
}

// AvoidForeign gives a tag of its own to each service that must be built although its name belongs to another tool's
// image. Call it before Requests.
func (s *Supply) AvoidForeign(ctx context.Context, project *types.Project) error {
	for name, service := range project.Services {
		if service.Build == nil || service.PullPolicy != types.PullPolicyBuild || extension.OwnTag(service) != "" {
			continue
		}

		_, isForeign, err := s.Foreign(ctx, imageOf(project, name))
		if err != nil {
			return err
		}
		if isForeign {
			project.Services[name] = extension.WithOwnTag(service, "built")
		}
	}
	return nil
}
