package supply

import (
	"context"
	"fmt"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Elsewhere replaces a Supply if containers run on machines that pull images themselves. It assumes that each image
// exists under its name.
type Elsewhere struct{}

// Hold does nothing.
func (Elsewhere) Hold(context.Context) (release func(), err error) { return func() {}, nil }

// AvoidForeign does nothing.
func (Elsewhere) AvoidForeign(context.Context, *types.Project) error { return nil }

// Ensure returns each image's name as its ID. It returns an error for images that only this machine could build.
func (Elsewhere) Ensure(_ context.Context, requests []Request, _ func(engine.ImageProgress)) (map[string]string, error) {
	ids := map[string]string{}
	for _, r := range requests {
		if r.Unnamed {
			return nil, hint.Wrap(fmt.Errorf("image %s is built from a folder and has no name under which other machines could pull it", r.Ref),
				"build and push it, and add its name next to `build` in compose.yaml: image: REGISTRY/NAME")
		}
		ids[r.Ref] = r.Ref
	}
	return ids, nil
}

// Reference returns the name itself.
func (Elsewhere) Reference(ref string) (string, error) { return ref, nil }

// Prune does nothing.
func (Elsewhere) Prune(context.Context) (removed int, err error) { return 0, nil }

// ID returns the name itself.
func (Elsewhere) ID(_ context.Context, ref string) (string, error) { return ref, nil }
