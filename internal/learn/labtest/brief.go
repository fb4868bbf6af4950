package labtest

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/design"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// designs tests that each reference design of a brief passes, and that each wrong one fails for its reason.
func (t *tester) designs(ctx context.Context) error {
	b, err := design.Open(ctx, t.original)
	if err != nil {
		return err
	}
	b.Trusted, b.Project.Name = t.trusted, t.sandbox.Name(b.Project.Name)
	known, err := b.Examples()
	if err != nil {
		return err
	}
	if len(known.References) == 0 || len(known.Wrong) == 0 {
		t.add(Finding{Step: b.Slug, Kind: kindSolution, Text: "the brief has right and wrong designs",
			Verdict: expect.Unknown, Detail: "list them in solution/designs.yaml"})
	}
	for _, e := range slices.Concat(known.References, known.Right, known.Wrong) {
		f := Finding{Step: cmp.Or(e.Round, b.Slug), Kind: kindSolution, Text: e.Folder + " passes"}
		if e.Fails != "" {
			f.Kind, f.Text = kindWrong, "rejects "+e.About
		}
		result, err := design.RunExample(ctx, t.quiet, b, e)
		if err != nil {
			return fmt.Errorf("try %s: %w", e.Folder, err)
		}
		f.Verdict, f.Detail = e.Judge(result)
		t.add(f)
	}
	return nil
}
