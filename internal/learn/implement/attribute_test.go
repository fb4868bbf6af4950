package implement

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// served is a request of 20 ms to the program "app".
func served(ms int, route string) telemetry.Exchange {
	_, path, _ := strings.Cut(route, " ")
	return telemetry.Exchange{Time: at(ms), Duration: 20 * time.Millisecond, From: "tester", To: "app",
		Operation: route, Target: path}
}

func made(ms int, to, operation, target string) telemetry.Exchange {
	return telemetry.Exchange{Time: at(ms), From: "app", To: to, Operation: operation, Target: target}
}

func diagramOf(request telemetry.Exchange, about []string, exchanges ...telemetry.Exchange) sequence.Diagram {
	c := culpritOf(request)
	c.about = about
	return diagram([]culprit{c}, []string{"app"}, recording{exchanges: append(exchanges, request)})
}

func TestADiagramHasTheKeysOfItsRequestAndNoCallsOfOthers(t *testing.T) {
	login, verify := served(100, "POST /login"), served(102, "POST /verify")
	calls := []telemetry.Exchange{
		served(0, "POST /login"), made(1, "redis", "SET", "event:e-1"), made(2, "sms", "POST /sms", "/sms"),
		served(50, "POST /verify"), made(51, "redis", "SET", "used:bob"),
		made(103, "redis", "SET", "code:ada-12:111111"), made(104, "redis", "SET", "used:ada-1:222222"),
		made(105, "sms", "POST /sms", "/sms"),
	}
	d := diagramOf(verify, []string{"ada-1"}, append(calls, login)...)
	require.Equal(t, []string{"tester>app POST /verify", "app>redis SET used:ada-1:222222"}, arrows(d.Calls))
	d = diagramOf(login, []string{"ada-12"}, append(calls, verify)...)
	require.Equal(t, []string{"tester>app POST /login", "app>redis SET code:ada-12:111111", "app>sms POST /sms"},
		arrows(d.Calls))
}

func TestAFailedCallThatMayBelongToAnotherRequestIsMarked(t *testing.T) {
	refused := made(6, "redis", "connect", "")
	refused.Failed = true
	d := diagramOf(served(0, "GET /metrics"), nil, served(2, "GET /metrics"), made(5, "redis", "INFO", ""), refused)
	require.Equal(t, []string{"tester>app GET /metrics", "app>redis connect (?)"}, arrows(d.Calls))
	require.Contains(t, d.Title, "may belong to another")
}

func TestWrongDataIsShownWithItsDownload(t *testing.T) {
	d := diagramOf(served(900, "POST /tasks"), []string{"L-5"},
		made(1, "source", "GET /items/{id}", "/items/L-5"), made(2, "source", "GET /items/{id}", "/items/L-5a"))
	require.Equal(t, []string{"tester>app POST /tasks", "app>source GET /items/L-5"}, arrows(d.Calls))
}

func TestAnOldAddressIsNamed(t *testing.T) {
	w := &recorder{program: []string{"app"}, moved: "redis"}
	w.receive(telemetry.Snapshot{Exchanges: []telemetry.Exchange{made(0, format.ClientName, "connect", "")}})
	require.Equal(t, "redis's old address", w.recorded().exchanges[0].To)
	require.Equal(t, "redis", w.recorded().stale)
}
