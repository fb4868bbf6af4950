package incident

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestTheCheckOfACaseNamesWhatIsWrongWithIt(t *testing.T) {
	for want, change := range map[string]func(*cases.Case){
		"holds holds holds": func(c *cases.Case) { c.Sign.Run, c.Sign.Prints = []string{"logs"}, "refused" },
		"fails":             func(c *cases.Case) { c.Fault = []string{"kill", "web"} },
		"holds fails holds": func(c *cases.Case) { c.Sign.Expect = []string{"errors < 1%"} },
		"holds fails": func(c *cases.Case) {
			c.Sign, c.Remedy = cases.Sign{Run: []string{"logs"}, Prints: "full"}, nil
		},
		"holds unknown holds": func(c *cases.Case) { c.Sign.Expect = nil },
		"holds holds fails":   func(c *cases.Case) { c.Remedy = &cases.Remedy{Run: [][]string{{"logs"}}} },
		"holds holds unknown": func(*cases.Case) {},
	} {
		c := deadDatabase
		change(&c)
		f, m := newShop(t)
		ddsctl := func(_ context.Context, args []string) (string, error) {
			f.bypass = args[0] == "bypass"
			return "connection refused", nil
		}
		if strings.HasSuffix(want, "unknown") {
			ddsctl = nil
		}
		results, err := m.test(t.Context(), c, nil, ddsctl)
		require.NoError(t, err)
		var verdicts []string
		for _, r := range results {
			verdicts = append(verdicts, string(r.Verdict))
		}
		require.Equal(t, want, strings.Join(verdicts, " "), "%+v", results)
	}
}

func TestAFakeRemedyMustLeaveTheCaseOpen(t *testing.T) {
	f, m := newShop(t)
	require.NoError(t, m.rest(t.Context()))
	results, err := m.testFakes(t.Context(), deadDatabase, []cases.Fake{
		{Edits: []labs.Replacement{{New: "optional: true"}}},
		{Edits: []labs.Replacement{{New: "a change that no figure shows"}}},
		{},
	})
	require.NoError(t, err)
	var got []string
	for _, r := range results {
		got = append(got, string(r.Verdict)+": "+r.Why)
	}
	require.Regexp(t, `^holds: .* from web to db fail\nfails: it solves the incident.*\nholds: shop: 0/s succeed`,
		strings.Join(got, "\n"))

	f.silent = false
	require.NoError(t, m.rest(t.Context()))
	lasting := cases.Fake{Edits: []labs.Replacement{{Old: "port: 0", New: "port: 0"}}}
	results, err = m.testFakes(t.Context(), deadDatabase, []cases.Fake{lasting, {}})
	require.NoError(t, err)
	require.Equal(t, expect.Unknown, results[1].Verdict, "it would fail for the damage of the first")
}

func TestAWrittenFakeIsTriedOnTheBrokenLabAndTakenBack(t *testing.T) {
	f, m := newShop(t)
	c := deadDatabase
	c.Wrong = []cases.Fake{
		{About: "hidden errors", Edits: []labs.Replacement{{Old: "port: 0", New: "optional: true"}}},
		{About: "it helps", Edits: []labs.Replacement{{Old: "port: 0", New: "port: 5432"}}},
	}
	results, err := m.test(t.Context(), c, nil, func(context.Context, []string) (string, error) {
		f.bypass = true
		return "", nil
	})
	require.NoError(t, err)
	require.Equal(t, expect.Holds, results[2].Verdict, "the real remedy")
	require.Equal(t, []expect.Verdict{expect.Holds, expect.Fails},
		[]expect.Verdict{m.written[0].Verdict, m.written[1].Verdict})
}

// `lab apply` starts a node that is down, and recreating a node empties its queue.
func TestAFaultThatEndsWithAWrittenFakeIsInjectedAgain(t *testing.T) {
	f, m := newShop(t)
	c := deadDatabase
	c.Wrong = []cases.Fake{{About: "it helps", Edits: []labs.Replacement{{Old: "port: 5432", New: "port: 5433"}}}}
	results, err := m.test(t.Context(), c, nil, func(context.Context, []string) (string, error) {
		f.bypass = true
		return "", nil
	})
	require.NoError(t, err)
	require.Equal(t, expect.Holds, results[2].Verdict, results[2].Why)
}
