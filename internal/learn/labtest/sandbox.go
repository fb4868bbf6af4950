package labtest

import (
	"context"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// enter prepares the test in the workspace of a sandbox. It only copies the lab's folder if solutions may edit it.
func (t *tester) enter(ctx context.Context, ws *workspace.Workspace) error {
	box, quiet := ws.Sandbox, *ws
	quiet.Console = console.New(nil, &t.output, &t.output)
	t.ws, t.quiet, t.sandbox = ws, &quiet, box
	t.stage = perform.Stage{Env: labenv.Of(t.quiet), Project: box.Name(t.lab.Project.Name), Performer: t}
	t.recorder.Omit(box.Suffix())

	if err := box.ChooseSubnets(ctx, t.lab.Project, ""); err != nil {
		return err
	}
	if old := box.Moved().Old(); old != nil {
		return egress.Moved(old, errors.New("the commands of its guide could reach that subnet from this machine"))
	}

	t.original = t.lab.Source
	if t.lab.Format == nil || (len(t.lab.Format.Exercises) == 0 && !t.hasProgram()) {
		return nil
	}

	// The copies have the name of the folder, from which a project may take its own.
	folder := filepath.Base(t.lab.Source)
	t.original, t.edited = box.Path("original", folder), box.Path("edited", folder)
	for _, target := range []string{t.original, t.edited} {
		if err := sandbox.CopyFolder(ctx, t.lab.Source, target); err != nil {
			return err
		}
	}
	return nil
}

var digits = regexp.MustCompile(`\d+`)

// keepNamedPorts lets the copy keep the free ones among the ports that the lesson's commands name, because a response
// may name them too, as a redirect does. The shell redirects commands to the copy's other ports.
func (t *tester) keepNamedPorts(ctx context.Context, steps []lesson.Step) (release func(), err error) {
	var locks []*lock.Lock
	release = func() {
		for _, held := range locks {
			_ = held.Release() // the system releases it when the process ends
		}
	}

	named := digits.FindAllString(strings.Join(lessonrun.CommandsOf(steps), "\n"), -1)
	for _, service := range t.lab.Project.Services {
		for _, p := range service.Ports {
			if !slices.Contains(named, p.Published) || !sandbox.IsFree(ctx, p.Published) {
				continue
			}
			// Another test may be between two of its labs.
			if held, _ := lock.Try(lock.Dir(), "port "+p.Published); held != nil {
				locks = append(locks, held)
				err = errors.Join(err, t.sandbox.KeepPort(p.Published))
			}
		}
	}
	return release, err
}
