package calls

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
)

// compared sweeps a shop, and compares it with an earlier result that has been in a file.
func compared(t *testing.T, earlier Result, s *shop, o Options) gate.Comparison {
	t.Helper()
	text, err := json.Marshal(earlier)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &o.Earlier))

	return sweepOf(t, s, o).Since(*o.Earlier)
}

// changes are the kinds of changes by their subjects.
type changes map[string]gate.Kind

func changesOf(c gate.Comparison) changes {
	all := changes{}
	for _, change := range slices.Concat(c.Changes, c.Failures()) {
		all[change.Subject] = change.Kind
	}
	return all
}

func TestASweepIsComparedTryByTry(t *testing.T) {
	const action = "POST /checkout"
	plain := calling(1, "db INSERT notes")
	blind := calling(2, "db INSERT notes")
	committing := calling(1, "db BEGIN", "db INSERT notes", "db COMMIT")
	losing := calling(1, "db BEGIN", "db INSERT notes", "db COMMIT?")
	impatient := func(p *process) error { return p.within(time.Second, "stock", "GET /count", nothing) }
	all, quick, hurried := onlyURL(), quickFaults(), onlyURL()
	hurried.Budget = time.Second

	for name, c := range map[string]struct {
		before, now   func(*process) error
		first, second Options
		want          changes
	}{
		"nothing has changed":      {losing, losing, all, all, changes{}},
		"the machine is slower":    {losing, losing, all, hurried, changes{}},
		"a fix returns the errors": {blind, plain, quick, quick, changes{}},
		"a timeout is added":       {calling(1, "stock GET /count"), impatient, all, all, changes{}},
		"a blind retry": {plain, blind, quick, quick, changes{
			action + ": lose-response api → db INSERT notes": gate.Worse,
		}},
		"a dead route": {plain, func(*process) error { return errBroken }, quick, quick,
			changes{action: gate.Unjudged}},
		"a new bug and less time": {committing, losing, quick, hurried, changes{
			action + ": error api → db COMMIT": gate.Worse,
		}},
		"an old bug and more tries": {losing, losing, onlyURL("lose-response"), quick, changes{
			action + ": error api → db COMMIT": gate.NewlyCovered,
		}},
		"a new try revises an old one": {
			page(time.Minute), page(time.Minute), onlyURL("hold-response"), onlyURL("hold-response", "error"),
			changes{action + ": hold-response api → stats GET /count": gate.NewlyCovered},
		},
		"a new call has a bug": {plain, calling(1, "db INSERT notes", "mail POST /send?"), onlyURL("error"),
			onlyURL("error"), changes{action + ": error api → mail POST /send": gate.AtNewTarget}},
		"a call is replaced": {plain, calling(1, "db INSERT memos"), quick, hurried, changes{
			action + ": api → db INSERT notes": gate.Unjudged, action + ": api → db INSERT memos": gate.Uncompared,
		}},
		"a fallback is gone": {calling(1, "redis GET page?"), calling(1, "redis GET page"), onlyURL("error"), quick,
			changes{action + ": error api → redis GET page": gate.Worse}},
		"a timeout is gone": {impatient, calling(1, "stock GET /count"), all, hurried, changes{
			action + ": hang api → stock GET /count": gate.Worse,
		}},
		"fewer tries are selected": {plain, plain, quick, onlyURL("error"), changes{"1 try": gate.Uncompared}},
		"no try is shared": {plain, plain, onlyURL("pieces"), quick, changes{
			"1 try": gate.Uncompared, "all faults": gate.Unjudged,
		}},
	} {
		bubble(t, name, func(t *testing.T) {
			before, now := newShop(c.before), newShop(c.now)
			before.timeout = time.Hour
			now.timeout = time.Hour

			require.Equal(t, c.want, changesOf(compared(t, sweepOf(t, before, c.first), now, c.second)))
		})
	}
}

func TestAComparisonFailsOnWhatCanNoLongerBeJudged(t *testing.T) {
	bubble(t, "a try and an invariant", func(t *testing.T) {
		o := quickFaults()
		o.Invariants = []format.Invariant{uncounted(heldForever)}
		s := newShop(calling(1, "db SELECT notes"))
		earlier := sweepOf(t, s, o)

		s.refuses = "error"
		s.set(heldForever, 1)
		require.Equal(t, changes{
			"POST /checkout: error api → db SELECT notes": gate.Unjudged, `"no seat is held forever"`: gate.Unjudged,
		}, changesOf(compared(t, earlier, s, o)))
	})
}

func TestAComparisonKnowsWhichInvariantsWereChecked(t *testing.T) {
	const gone = `"no order is charged twice"`
	const hidden, visible = "GET /charge", "POST /charge" // only an invariant can see the effect of a GET
	lost := func(operation string) string { return "POST /checkout: lose-response api → payments " + operation }
	charging := func(operation string, attempts int) *shop {
		return newShop(func(p *process) (err error) {
			charge := func() { p.add(chargedTwice, min(p.add("charges of "+p.order, 1)-1, 1)) }
			if p.again { // it knows the order
				return nil
			}
			for range attempts {
				if err = p.call("payments", operation, charge); err == nil {
					break
				}
			}
			return err
		})
	}
	with, other, without := onlyURL("lose-response"), onlyURL("lose-response"), onlyURL("lose-response")
	with.Invariants = []format.Invariant{counted(chargedTwice)}
	other.Invariants = []format.Invariant{counted(heldForever)}

	for name, c := range map[string]struct {
		operation     string
		before, now   int // attempts
		first, second Options
		want          changes
	}{
		"a new bug, and the invariant is gone": {hidden, 1, 2, with, without, changes{gone: gate.Unjudged}},
		"a new bug, and another invariant":     {hidden, 1, 2, with, other, changes{gone: gate.Unjudged}},
		"a new bug, and the same invariant":    {hidden, 1, 2, with, with, changes{lost(hidden): gate.Worse}},
		"the same code, and a new invariant":   {hidden, 2, 2, without, with, changes{lost(hidden): gate.NewlyCovered}},
		"a known bug, and a new invariant": {visible, 2, 2, without, with,
			changes{lost(visible): gate.NewlyCovered}},
		"a new bug that needs no invariant": {visible, 1, 2, without, with, changes{lost(visible): gate.Worse}},
	} {
		bubble(t, name, func(t *testing.T) {
			earlier := sweepOf(t, charging(c.operation, c.before), c.first)
			got := compared(t, earlier, charging(c.operation, c.now), c.second)
			require.Equal(t, c.want, changesOf(got))
		})
	}
	bubble(t, "a new invariant does not hide a second write", func(t *testing.T) {
		sure := newShop(calling(1, "payments POST /charge?"))
		got := compared(t, sweepOf(t, sure, without), charging(visible, 2), with)
		require.Equal(t, changes{lost(visible): gate.Worse}, changesOf(got))
	})
}

func TestAReleasedResultIsABaseline(t *testing.T) {
	const lost = "POST /checkout: lose-response api → db INSERT notes"
	plain := calling(1, "db INSERT notes")
	blind := calling(2, "db INSERT notes")
	o := onlyURL("lose-response")

	bubble(t, "its finding for a plain INSERT does not hide a blind retry", func(t *testing.T) {
		earlier := sweepOf(t, newShop(plain), o)
		earlier.Rules = 0
		earlier.Outcomes[0].Verdict = expect.Fails
		earlier.Outcomes[0].Violations = []Violation{violationOf(NoDoubleWrite, "api → db INSERT notes")}

		require.Empty(t, compared(t, earlier, newShop(plain), o).Changes)
		require.Equal(t, changes{lost: gate.Worse}, changesOf(compared(t, earlier, newShop(blind), o)))
	})
	bubble(t, "it has no names, and has compared no writes because of an invariant", func(t *testing.T) {
		earlier := sweepOf(t, newShop(blind), o)
		earlier.Rules = 0
		earlier.Invariants = []string{heldForever}
		earlier.Outcomes[0].Verdict = expect.Holds
		earlier.Outcomes[0].Violations = nil
		earlier.Outcomes[0].Call.Name = ""
		same := o
		same.Invariants = []format.Invariant{counted(heldForever)}

		require.Equal(t, changes{lost: gate.NewlyCovered}, changesOf(compared(t, earlier, newShop(blind), same)))
	})
	bubble(t, "the first release with sweeps", func(t *testing.T) {
		file, err := os.Open("../../../testdata/released/29a50606/sweep.json.gz")
		require.NoError(t, err)
		defer file.Close()
		text, err := gzip.NewReader(file)
		require.NoError(t, err)
		var earlier Result
		require.NoError(t, json.NewDecoder(text).Decode(&earlier))

		c := compared(t, earlier, newShop(flawed), options(counted(chargedTwice), counted(heldForever)))
		require.True(t, c.Passes(), "%+v", c.Changes)
		require.Len(t, c.Compared, len(earlier.Outcomes))

		c = compared(t, earlier, newShop(flawed), options(counted(chargedTwice)))
		require.Equal(t, gate.Unjudged, changesOf(c)[`"no seat is held forever"`],
			"only its findings name its invariants")

		for i := range earlier.Outcomes {
			earlier.Outcomes[i].Verdict = expect.Holds
			earlier.Outcomes[i].Violations = nil
		}
		c = compared(t, earlier, newShop(flawed), options(counted(chargedTwice), counted(heldForever)))
		require.Contains(t, changesOf(c), "POST /checkout: error api → redis EXPIRE")
		require.Equal(t, gate.Worse, changesOf(c)["POST /checkout: error api → redis EXPIRE"])
	})
}
