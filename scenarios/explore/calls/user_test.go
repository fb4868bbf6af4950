package calls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// page needs its profile, and fails after a second. It waits that long for its optional call.
func page(patience time.Duration) func(*process) error {
	return func(p *process) error {
		if err := p.call("profile", "GET /profile", func() {}); err != nil {
			return err
		}
		counted := make(chan error, 1)
		p.work.Go(func() { counted <- p.call("stats", "GET /count", func() {}) })
		select {
		case <-counted:
		case <-time.After(patience):
		case <-time.After(time.Second):
			return errBroken
		}
		return nil
	}
}

func cellsOf(r Result) map[string][]string {
	rows := map[string][]string{}
	for _, row := range r.Table().Rows {
		for _, c := range row.Cells {
			rows[row.Call] = append(rows[row.Call], c.Words())
		}
	}
	return rows
}

func TestASlowOptionalCallThatFailsThePageIsAFinding(t *testing.T) {
	o := options(format.Invariant{Name: "few errors", Expect: "errors < 5%"})
	o.Select = Selecting([]string{"error", "hold-response"}, nil)
	bubble(t, "it waits too long", func(t *testing.T) {
		r := sweepOf(t, newShop(page(10*time.Second)), o)
		require.Equal(t, []string{"if the response of api → stats GET /count is 3s late, " +
			"the user's request fails (503 after 1.0s), although it can succeed without this call"}, texts(r))
		require.Equal(t, []string{"error", "hold-response"}, r.Table().Kinds)
		require.Equal(t, map[string][]string{
			"api → profile GET /profile": {"503 4ms", "200 3.0s late"},
			"api → stats GET /count":     {"200 6ms", "503 1.0s [1]"},
		}, cellsOf(r))
		require.Equal(t, "4 of 4 faults were judged, and the user's request failed with 2 of them. 1 finding.",
			r.Summary())
		require.Equal(t, []string{"few errors"}, r.Unchecked)

		require.Equal(t, expect.Fails, replay(t, newShop(page(10*time.Second)), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, newShop(page(time.Second/2)), r.Findings[0]).Verdict)
	})
	bubble(t, "it gives up in time", func(t *testing.T) {
		require.Empty(t, sweepOf(t, newShop(page(time.Second/2)), o).Findings)
	})
}

func TestACallThatIsRetriedOrConfirmedIsNotOptional(t *testing.T) {
	for name, checkout := range map[string]func(*process) error{
		"retried": func(p *process) error {
			start := time.Now()
			if retrying(p) != nil || time.Since(start) > time.Second {
				return errBroken
			}
			return nil
		},
		"confirmed": func(p *process) error {
			if p.charge() != nil && p.add("charges of "+p.order, 0) == 0 {
				return errBroken
			}
			return nil
		},
	} {
		bubble(t, name, func(t *testing.T) {
			o := options()
			o.Select = Selecting([]string{"error", "lose-response", "hold-response"}, nil)
			r := sweepOf(t, newShop(checkout), o)
			require.Contains(t, r.Summary(), "3 of 3 faults were judged, and the user's request failed with 1 of them")
			var broken []string
			for _, f := range r.Findings {
				broken = append(broken, f.Invariant)
			}
			want := map[string][]string{"retried": {NoDoubleWrite}} // a repeated charge has no key
			require.Equal(t, want[name], broken)
		})
	}
}
