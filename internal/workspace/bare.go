package workspace

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/bare"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// bareLifetime is how long the containers of WithBareNodes outlive a killed ddsctl at most.
const bareLifetime = 15 * time.Minute

// WithBareNodes calls use with throwaway containers for some nodes of a lab (package bare), and then removes them. It
// neither builds nor pulls an image. Like a start, it refuses a lab that needs more trust than the request has. In a
// cluster, it returns errors.ErrUnsupported.
func (ws *Workspace) WithBareNodes(ctx context.Context, r Request, names []string, use func(check.Nodes)) error {
	if ws.InCluster() {
		return errors.ErrUnsupported
	}
	client, err := ws.Reach(ctx)
	if err != nil {
		return err
	}
	containers, ok := client.(bare.Engine)
	if !ok {
		return errors.ErrUnsupported
	}

	lab, err := r.Source.Open(ctx, r.Ref)
	if err != nil {
		return UnreadableError{err}
	}
	lab.ShowLogs = ws.ShowLogs
	nodes, err := bare.New(containers, lab.Spec(), bareLifetime)
	if err != nil {
		return UnreadableError{err}
	}
	if err := ws.requireImages(ctx, nodes, names); err != nil {
		return err
	}

	use(filteredNodes{nodes, lab.Secrets()})
	if err := nodes.Close(ctx); err != nil {
		ws.Warn("a container of the checks is left, and ends by itself: " + err.Error())
	}
	return nil
}

// requireImages returns an error if the image of a node is missing, or is from another version of ddsctl.
func (ws *Workspace) requireImages(ctx context.Context, nodes *bare.Nodes, names []string) error {
	supplier, err := ws.Supply(ctx)
	if err != nil {
		return err
	}

	for _, name := range names {
		ref, err := nodes.Image(name)
		if err != nil {
			return err
		}
		image, err := supplier.Describe(ctx, ref)
		if err != nil {
			return err
		}
		if image.State != supply.OwnPresent {
			return hint.Wrap(fmt.Errorf("the image %s is missing or outdated", ref), "%s", howToGet(ref))
		}
	}
	return nil
}

func howToGet(ref string) string {
	if name, isOwn := images.Own(ref); isOwn {
		return fmt.Sprintf("`ddsctl image build %s` builds it", name)
	}
	return fmt.Sprintf("`docker pull %s` downloads it", quote.Word(ref))
}

// filteredNodes hide a lab's secrets in the output of commands.
type filteredNodes struct {
	nodes   *bare.Nodes
	secrets *redact.Filter
}

func (f filteredNodes) Run(ctx context.Context, node string, command []string, user string, w io.Writer) (int, error) {
	output, done := check.Filtered(w, f.secrets)
	defer done()

	code, err := f.nodes.Run(ctx, node, command, user, output)
	return code, f.secrets.Error(err)
}
