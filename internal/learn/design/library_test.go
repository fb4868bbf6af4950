package design

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// python runs a script with the modules of the briefs, and returns the lines of its output.
func python(t *testing.T, script string) []string {
	const root = "../../../"
	out := ostest.Python(t, script, root+"images/python/files", root+"labs/briefs/library", root+"labs/briefs/job")
	return strings.Split(strings.TrimSpace(strings.ReplaceAll(out, "\r", "")), "\n")
}

// Each case has 100 visits in 10 s, of which the first ones fail.
const judgeVisits = `
from users import Unmeasured, Users
from visits import Visit

def verdict(failing, rate=10):
    users = Users()
    users.rate = rate
    visits = [Visit("pages", i / 10, 0.01, "down" if i < failing else "") for i in range(100)]
    try:
        return users.judge(visits, 10, 1, 0.01) or "holds"
    except Unmeasured as unmeasured:
        return unmeasured

print(verdict(0), verdict(0, rate=12), verdict(10), verdict(10, rate=12), sep="\n")`

func TestTheUsersReportEachFailureAndNoPassWithTooFewRequests(t *testing.T) {
	const failure = "10 % of pages fail (down)"
	require.Equal(t, []string{"holds", "the users could not send 12 requests per second", failure, failure},
		python(t, judgeVisits))
}

func TestOnlyAFewFailuresAreANarrowMiss(t *testing.T) {
	require.Equal(t, []string{"True False False"}, python(t, `
from visits import Visit, is_narrow
def searches(slow): return [Visit("searches", i, 0.7 if i < slow else 0.01) for i in range(150)]
no_order = [Visit("orders", i, 0.01, "down") for i in range(2)]
print(*(is_narrow(visits, 0.5, 0.01) for visits in (searches(3), searches(17), searches(0) + no_order)))`))
}

func TestAnInterruptionOutlastsTheSettingsOfAProxy(t *testing.T) {
	const (
		defaults = "defaults\n timeout connect 200ms\n timeout server 5s\n"
		pair     = "listen main\n server a a:8080 %[1]s\n server b b:8080 %[1]s\n"
		backup   = "upstream u { server a:8080 %s; server b:8080 backup; }\n"
	)
	cases := []struct{ part, service, text, seconds string }{
		{"haproxy", "front", defaults + fmt.Sprintf(pair, ""), "0"},
		{"haproxy", "front", defaults + fmt.Sprintf(pair, "# check"), "0"},
		{"haproxy", "front", defaults + fmt.Sprintf(pair, "check"), "12"},
		{"haproxy", "front", defaults + fmt.Sprintf(pair, "check inter 10s"), "60"},
		{"haproxy", "front", defaults + "default-server check inter 500 fall 9\n" + fmt.Sprintf(pair, "fall 4"), "4"},
		{"haproxy", "front", defaults + fmt.Sprintf(pair, "check inter 1s") + fmt.Sprintf(pair, "check"), "12"},
		{"haproxy", "front", defaults + "retry-on response-timeout\n" + fmt.Sprintf(pair, ""), "15"},
		{"haproxy", "front", "defaults\n option redispatch\nbackend odd\n server a a:8080", "0"},
		{"nginx", "proxy", "upstream u { server a:8080; }\nserver { proxy_read_timeout 50s; }", "0"},
		{"nginx", "front", fmt.Sprintf(backup, ""), "2"},
		{"nginx", "front", fmt.Sprintf(backup, "max_fails=40 fail_timeout=30s"), "30"},
		{"nginx", "proxy", fmt.Sprintf(backup, "") + "proxy_connect_timeout 1s; proxy_read_timeout 1m30s;", "90"},
	}
	script := "from failover import delay\n"
	for _, c := range cases {
		script += fmt.Sprintf("print(round(delay(%q, %q, %q)))\n", c.part, c.service, c.text)
	}
	got := python(t, script)
	require.Len(t, got, len(cases))
	for i, c := range cases {
		require.Equal(t, c.seconds, got[i], c.text)
	}
}
