package kube

import (
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
)

// PullPolicy returns the imagePullPolicy for an image and a Compose pull_policy. An empty image is one that is built
// without a name, so no registry has it.
func PullPolicy(image, policy string) string {
	switch {
	case images.IsOwn(image), image == "", policy == types.PullPolicyNever, policy == types.PullPolicyBuild:
		return PullNever
	case policy == types.PullPolicyAlways:
		return PullAlways
	}
	return PullIfNotPresent
}
