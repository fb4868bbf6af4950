package lifecycle

import (
	"context"
	"errors"
	"path/filepath"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
)

// lifeReader is an Engine that knows when a container started.
type lifeReader interface {
	Life(ctx context.Context, id string) (engine.Life, error)
}

// outdated returns plan.Options.Outdated: the containers that started before one of their bind-mounted configuration
// files changed. Such files are not part of a container's hash, because a restart applies them and loses no data.
func (l *Lifecycle) outdated(ctx context.Context, project *types.Project, actual engine.State,
) (map[string]string, error) {
	reader, ok := l.engine.(lifeReader)
	if !ok {
		return nil, nil
	}

	reasons := map[string]string{}
	for _, c := range actual.Containers {
		files := mountpath.ConfigFiles(project.Services[c.Service], project.WorkingDir)
		if len(files) == 0 {
			continue
		}

		life, err := reader.Life(ctx, c.ID)
		if errors.Is(err, engine.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}

		for _, file := range files {
			if !life.Started.IsZero() && mountpath.ChangedAt(file).After(life.Started) {
				reasons[c.ID] = filepath.Base(file) + " changed"
			}
		}
	}
	return reasons, nil
}
