package implement

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

const (
	repository = "../../../"
	library    = repository + "images/python/files"
)

// python runs a script with the tester's library, and returns its output.
func python(t *testing.T, script string) string { return ostest.Python(t, script, library) }

func TestWrongDataShowsItsFirstDifference(t *testing.T) {
	require.Equal(t, "from character 5001 on, it has '??éé' instead of 'ééé'; it ends after 1 of 2 characters; "+
		"it goes on with 'c' after all 2 characters", python(t, `
from tester import difference
pairs = [("é" * 5000 + "??éé", "é" * 5003), ("a", "ab"), ("abc", "ab")]
print("; ".join(difference(*pair) for pair in pairs), end="")`))
}

// judgeCalls prints the verdict of a pattern's rules on a history, whose times are seconds.
const judgeCalls = `
import json
import rules
from contract import stage
from tester import Call, dialogues

def add(to, request, start, seconds=0.01, status=200, body=""):
    stage.calls.append(Call("tester", to, request, start, seconds, status, body))
    return stage.calls[-1]

def grant(to, start, seconds=0.01):
    add(to, "POST /acquire", start, seconds, body=json.dumps({"token": len(stage.calls) + 1}))

def read(start, value):
    rules.changes.append(rules.Change("new", 1, Call("tester", "etcd", "put", 1, status=200)))
    add("app.conf", "read", start, body=value)

def news():
    stage.began = 0
    %s
    yield '{"time": 0, "judge": {"gaps": false, "lag": 0}}'

print(json.loads(next(dialogues["rules"](news())))["output"], end="")`

func TestTheRulesMarkOnlyLatenessAsLate(t *testing.T) {
	const (
		locks   = "ch09-ownership-election/etcd-locks"
		sidecar = "ch02-sidecars/config-sidecar"
		barrier = "ch12-coordinated/join-barrier"
		queue   = "ch10-work-queue/video-thumbnailer"
		leases  = `rules.films["f"] = ""; [add("queue", rules.ASK, at, ` +
			`body=json.dumps({"item": "f", "data": "", "token": str(at)})) for at in (1, 2)]`
	)
	for _, c := range []struct {
		pattern, history, why string
		want                  hostload.Kind
	}{
		{locks, `grant("a", 10, 1.5)`, "a needed 1.5 s", hostload.Late},
		{locks, `grant("a", 10); grant("b", 11)`, "b got the lock while a owned it", hostload.Wrong},
		{locks, `grant("c", 5, 1.5); grant("a", 10); grant("b", 11)`, "b got the lock while a owned it",
			hostload.Wrong},
		// after the lease
		{locks, `grant("a", 10); grant("b", 13)`, "b got the lock while a owned it", hostload.Unclear},
		{sidecar, `read(10, rules.NO_VALUE)`, "after the sidecar started", hostload.Late},
		{sidecar, `read(10, "ne")`, `contains "ne"`, hostload.Wrong},
		{queue, `add("queue", rules.ASK, 10, 1.5, 204)`, "queue needed 1.5 s", hostload.Late},
		{queue, leases, "only 1.0 s after", hostload.Wrong},
		{barrier, `rules.reports.look = list; add("barrier", "POST /joins (a)", 1, 2, 201)`, "needed 2", hostload.Late},
	} {
		folder := repository + "labs/" + c.pattern + "/implement"
		printed := ostest.Python(t, fmt.Sprintf(judgeCalls, c.history), library, folder)
		printed = strings.ReplaceAll(printed, "\r", "")
		require.Contains(t, printed, c.why, c.history)
		require.Equal(t, c.want, kindOf(printed), printed)
	}
}

func TestOnlyAFailureRightAfterAVainWaitIsLate(t *testing.T) {
	require.Equal(t, "[True, False, False]", python(t, `
from tester import call, fail, until, verdict

def check(arrives, then):
    until(0, lambda: arrives)
    then()
    fail("wrong")

cases = (False, list), (True, list), (False, lambda: call("127.0.0.1", "GET", "/", port=0))
print(['`+lateMark+`' in verdict("", lambda: check(*case))[1] for case in cases], end="")`))
}

func TestADelayedMessageDoesNotMakeTheWireSeemAhead(t *testing.T) {
	require.Equal(t, "True", python(t, `
import json, time
from contract import stage
from tester import dialogues

def news():
    yield json.dumps({"time": 100})
    global sent
    sent = time.time()
    time.sleep(0.2)
    yield json.dumps({"time": 100, "judge": {"gaps": False, "lag": 1}})

list(dialogues["rules"](news()))
print(0 < stage.seen_until <= sent - 1, end="")`))
}

// ringWithoutWrap lets the tester of sharding-proxy talk to a proxy that fails one key unless shard-1 is listed.
const ringWithoutWrap = `
import json, time
import checks
from contract import stage
from tester import Call, dialogues, verdict

listed = ["shard-1"]

def proxy(to, method, path, body=None, label="", **_):
    made = Call("tester", to, label or f"{method} {path}", time.time(), 0.01, 204, sent=body)
    if method == "PUT":
        listed[:] = body
    else:
        made.status, made.body = 200 if "shard-1" in listed else 503, "this is page-39713"
        made.headers = {"x-shard": "shard-1"}
    stage.calls.append(made)
    time.sleep(0.02)
    return made

checks.call = proxy
%s`

func TestACounterexampleShowsTheListOfShardsAndCanBeRepeated(t *testing.T) {
	run := func(script string) (why string, requests []string) {
		folder := repository + "labs/ch06-sharded/sharding-proxy/implement"
		why, calls := printedCalls(ostest.Python(t, fmt.Sprintf(ringWithoutWrap, script), library, folder))
		for _, c := range calls {
			requests = append(requests, c.Request)
		}
		return why, requests
	}

	_, shown := run(`checks.put(["shard-3", "shard-2"])
print("\n".join(verdict("calm", lambda: checks.read(["page-39713"]))[1]))`)
	require.Equal(t, []string{"PUT /shards shard-3, shard-2", "GET /pages/page-39713"}, shown)

	why, again := run(fmt.Sprintf(`checks.repeat(%q, %q)
news = ['{"time": 0, "judge": {"gaps": false, "lag": 0}}']
print(json.loads(next(dialogues["rules"](news)))["output"])`, shown[0], shown[1]))
	require.Contains(t, why, "although shard-2 was listed and alive; the list was [shard-2, shard-3]")
	require.Equal(t, shown, again)
}
