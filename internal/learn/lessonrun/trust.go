package lessonrun

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// The commands of a guide run on the host, with the learner's rights. Those of a stranger run only with --trust.

// RunsTrusted reports whether the lab in a folder was started with --trust.
func RunsTrusted(ctx context.Context, ws *workspace.Workspace, ref string) bool {
	folder, err := filepath.Abs(handout.Resolve(ref))
	all, _ := ws.Labs(ctx) // without an engine, nothing runs
	return err == nil && slices.ContainsFunc(all, func(l workspace.Lab) bool {
		return l.Exists() && paths.Host.Same(l.Source, folder) && l.Asked().Trust
	})
}

// requireAllowed returns an error if a line of a running lab's guide or try list needs --trust. The dashboard offers
// more lines than the lesson has, and the files may have changed since, so the line itself must be the catalogue's.
func requireAllowed(
	ctx context.Context, ws *workspace.Workspace, l workspace.Lab, lab *labs.Lab, steps []lesson.Step, line string,
) error {
	if lab.Source == labs.SourceCatalogue || l.Asked().Trust {
		return nil
	}
	isWithheld := func(s lesson.Step) bool { return s.Withheld != "" }
	if original, ok := grader.OriginalOf(ctx, lab); ok && !slices.ContainsFunc(steps, isWithheld) {
		known := append([]format.Try{{Run: original.Guide()}}, original.Try()...)
		if l.Asked().FreePorts {
			known = workspace.AtFreePorts(ctx, lab, known, ws.AddressesOf(ctx, l))
		}
		guide, tries := known[0].Run, known[1:]
		hasLine := func(t format.Try) bool { return t.Run == line || t.Undo == line }
		if strings.Contains(guide, "\n$ "+line+"\n") || slices.ContainsFunc(tries, hasLine) {
			return nil
		}
	}
	return hint.Wrap(errors.New("commands of a lab from a folder run only with --trust"),
		"read the command and run it yourself, or, if you trust the lab's author with this machine, "+
			"run `ddsctl lab up %s --trust`", quote.Path(l.Source))
}
