package launch

import (
	"context"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/diagnosis"
)

// cannotConfine returns an error if the engine is known to start no container with no-new-privileges. Such a container
// only exits with "operation not permitted", after minutes of building its image.
func (l *Launcher) cannotConfine(ctx context.Context) error {
	if l.cluster != nil {
		return nil
	}
	return diagnosis.Snap(diagnosis.InfoOf(ctx, l.engine))
}

// isConfined reports whether a service of the project sets no-new-privileges.
func isConfined(project *types.Project) bool {
	for _, service := range project.Services {
		for _, option := range service.SecurityOpt {
			if strings.HasPrefix(option, "no-new-privileges") && !strings.HasSuffix(option, "false") {
				return true
			}
		}
	}
	return false
}
