package kube

import (
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/distribution/reference"

	"github.com/ddsctl/ddsctl/images"
)

// OwnImage returns ddsctl/NAME, with its tag unless that is latest, if a reference is any spelling of that name on
// Docker Hub. Whoever owns the name there could run code in a lab, so such an image must never be pulled.
func OwnImage(ref string) (familiar string, ok bool) {
	if named, err := reference.ParseNormalizedNamed(ref); err == nil {
		ref = reference.FamiliarString(named)
	}
	return strings.TrimSuffix(ref, ":latest"), strings.HasPrefix(ref, images.Prefix)
}

// PullPolicy returns the imagePullPolicy for an image and a Compose pull_policy. An empty image is one that is built
// without a name, so no registry has it.
func PullPolicy(image, policy string) string {
	_, own := OwnImage(image)
	switch {
	case own, image == "", policy == types.PullPolicyNever, policy == types.PullPolicyBuild:
		return PullNever
	case policy == types.PullPolicyAlways:
		return PullAlways
	}
	return PullIfNotPresent
}
