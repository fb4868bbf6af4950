package labtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/incident"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// incidents tests each case of the author's incidents.yaml in a new lab.
func (t *tester) incidents(ctx context.Context) error {
	t.current = t.original
	known, _ := cases.Catalogue() // it is embedded
	for _, c := range t.cases {
		options := incident.CheckOptions{Recorder: t.recorder, Fakes: t.only.sabotages(partOf(c), partIncidents)}
		if t.trusted || slices.ContainsFunc(known, func(ours cases.Case) bool { return reflect.DeepEqual(ours, c) }) {
			options.Ddsctl = t.ddsctl
		}
		name := fmt.Sprint("case ", c.Seed)
		t.recorder.Begin(name)
		results, faked, err := incident.CheckCase(ctx, t.quiet, t.request(t.original, c.Variant), c, options)
		if ctx.Err() != nil || exit.Code(err) == exit.Unreachable {
			return cmp.Or(ctx.Err(), err)
		}
		if err != nil {
			results = []expect.Result{{Text: "it can be played", Verdict: expect.Fails, Why: describe(err)}}
		}
		for _, r := range results {
			detail := sentence(comparison(r.Expected, r.Measured), r.Why)
			t.add(Finding{Step: name, Kind: kindIncident, Text: r.Text, Verdict: r.Verdict, Detail: detail})
		}
		for _, r := range faked {
			t.add(Finding{Step: name, Kind: kindSaboteur, Text: saboteurFails + r.Text, Verdict: r.Verdict,
				Detail: r.Why})
		}
	}
	return nil
}

// ddsctl implements incident.Command.
func (t *tester) ddsctl(ctx context.Context, args []string) (string, error) {
	line := "ddsctl " + quote.Words(args...)
	if shell.NeedsTerminal(line) {
		return "", errors.New("it needs a terminal")
	}
	err := t.RunLine(ctx, line, io.Discard)
	return t.output.Take(), err
}
