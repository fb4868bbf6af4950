package doctor

import (
	"context"
	"errors"
	"strings"

	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// lessonPrograms checks whether the programs that lessons call are on the host or work in the tool container. Labs run
// without them, so a problem is only a warning. The engine must be connected.
func lessonPrograms(ctx context.Context, ws *workspace.Workspace) doctor.Result {
	const check = "lesson programs"
	missing := shell.MissingTools()
	if len(missing) == 0 {
		return doctor.Result{Check: check, State: doctor.OK, Text: "curl, redis-cli and the text filters are installed"}
	}
	names := strings.Join(missing, ", ")
	warning := func(text, next string) doctor.Result {
		return doctor.Result{Check: check, State: doctor.Warning, Text: text, Next: next}
	}
	if ws.InCluster() {
		return warning("not installed: "+names, "install them: a lab in a cluster has no tool container, so steps that call them fail")
	}
	switch err := startTools(ctx, ws, missing); {
	case errors.Is(err, errNotBuilt):
		return warning("not installed: "+names, "the first lesson that needs one builds "+shell.Image+"; `ddsctl image build tools` does it now")
	case err != nil:
		return warning(err.Error(), "install "+names+", or try `ddsctl image build tools --force`")
	}
	return doctor.Result{Check: check, State: doctor.OK, Text: "in a container of " + shell.Image + ": " + names}
}

var errNotBuilt = errors.New("the image is not built")

// startTools starts the tool container and removes it again, if its image exists.
func startTools(ctx context.Context, ws *workspace.Workspace, programs []string) error {
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	if _, err := client.(doctor.Engine).Image(ctx, shell.Image); errors.Is(err, engine.ErrNotFound) {
		return errNotBuilt
	}
	s, err := shell.New(ws, "doctor")
	if err != nil {
		return err
	}
	return errors.Join(s.Prepare(ctx, programs...), s.Close())
}
