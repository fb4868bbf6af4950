package workspace

import (
	"context"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

// copyMounts gives a private copy the mounted files of its original. For any other project, it does nothing.
func (ws *Workspace) copyMounts(ctx context.Context, copier *copies.Copier, project *types.Project) error {
	return ws.withCopying(copier, func(show func(copies.Progress)) error {
		return copier.CopyMounts(ctx, project, show)
	})
}

// CompleteCopy finishes a copy of a file or a folder that the user has made in the workspace's sandbox. It adds the
// files that only root can read, and gives all files their owners.
func (ws *Workspace) CompleteCopy(ctx context.Context, original, copied string) error {
	copier := copies.NewCopier(ws.client, ws.Sandbox, nil)
	return ws.withCopying(copier, func(show func(copies.Progress)) error {
		return copier.Complete(ctx, original, copied, show)
	})
}

// withCopying shows the progress of some work of a copier, and then its notes.
func (ws *Workspace) withCopying(copier *copies.Copier, work func(show func(copies.Progress)) error) error {
	defer ws.sayFlaws(copier)
	progress := ws.Progress()
	defer progress.Close()

	var shown []string
	show := showCopying(progress)
	err := work(func(p copies.Progress) {
		if p.Stage < copies.Copying {
			shown = append(shown, p.Original)
		}
		show(p)
	})
	for _, original := range shown { // a failure leaves their lines unfinished
		progress.Drop(copyLabel(original))
	}
	return err
}

func (ws *Workspace) sayFlaws(copier *copies.Copier) {
	for _, note := range copier.TakeNotes() {
		ws.Say("note: %s", note)
	}
}

func copyLabel(original string) string { return "copy of " + original }

// showCopying returns a function that shows a line for each folder or volume. Only the lines of large ones stay.
func showCopying(progress *output.Progress) func(copies.Progress) {
	return func(p copies.Progress) {
		label, total := copyLabel(p.Original), numfmt.Bytes(float64(p.Total))
		switch {
		case p.Stage == copies.Measuring:
			progress.Update(label, label, output.Working, "measuring")
		case p.Stage != copies.Copied:
			progress.Update(label, label, output.Working, numfmt.Bytes(float64(p.Bytes))+" of "+total)
		case p.IsLarge():
			progress.Update(label, label, output.Done, total)
		default:
			progress.Drop(label)
		}
	}
}
