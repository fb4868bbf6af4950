package check_test

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

var (
	counterTask  = programTask{"concurrent-updates", "lose-nothing"}
	fencingTask  = programTask{"etcd-locks", "fence-it"}
	scalerTask   = programTask{"queue-autoscaling", "zero"}
	mailerTask   = programTask{"signup-flow", "once-each"}
	budgetTask   = programTask{"retry-storm", "budget"}
	backoffTask  = programTask{"thundering-herd", "backoff"}
	bulkheadTask = programTask{"optional-dependency", "bulkhead"}
	deadlineTask = programTask{"deadlines", "pass-on"}
	loginTask    = programTask{"faas-2fa", "once"}
	scatterTask  = programTask{"doc-search", "hedge"}
)

func TestTheModelSolutionOfEveryProgramPasses(t *testing.T) {
	for _, task := range programTasks(t) {
		t.Run(task.String(), func(t *testing.T) {
			require.Empty(t, task.rejectionOf(t, task.solved(t), 0))
		})
	}
}

func TestTheVariantOfAProgramHasTheSolutionOfItsTask(t *testing.T) {
	for task, variant := range map[programTask]string{
		counterTask: "compare", fencingTask: "fencing", scalerTask: "little", mailerTask: "careful",
		{"signup-flow", "in-order"}: "careful", budgetTask: "budget", backoffTask: "gentle", bulkheadTask: "bulkhead",
		deadlineTask: "deadline", loginTask: "careful", invalidationTask: "invalidate", scatterTask: "hedged",
		clockTask: "careful",
	} {
		lab, ex := task.open(t)
		text, err := lab.File(lab.Format.Variants[variant].Files[programsOf(ex)[0]])

		require.NoError(t, err)
		require.Equal(t, task.solution(t), string(text), task)
	}
}

func TestEveryProgramIsFirstCheckedByAScriptThatCanBeRepeatedByHand(t *testing.T) {
	for _, task := range programTasks(t) {
		lab, ex := task.open(t)
		require.True(t, check.IsScript(ex.Edit.Checks[0].Command), "%s does not begin in the harness", task)

		for _, c := range ex.Checks() {
			if !check.RunsProgram(c.Command) {
				continue
			}
			require.True(t, check.IsScript(c.Command), c.Text)

			node, isService := lab.Project.Services[c.Command.Node]
			if !isService { // the first replica of one
				node = lab.Project.Services[strings.TrimSuffix(c.Command.Node, "-1")]
			}
			script := c.Command.Run[1]
			if node.Image == "ddsctl/functions" {
				require.FileExists(t, functionLibrary+script)
				continue
			}
			isScript := func(config types.ServiceConfigObjConfig) bool { return config.Target == script }
			require.True(t, slices.ContainsFunc(node.Configs, isScript), "%s lacks the script", node.Name)
			withHarness := []string{"ddsctl/python", "ddsctl/python-kafka", "ddsctl/ffmpeg"}
			require.Contains(t, withHarness, node.Image, "it needs the harness")
		}
	}
}

// firstFunction matches a program up to the body of its first function.
var firstFunction = regexp.MustCompile(`(?s)^.*?\ndef [^\n]*\n(    """.*?"""\n)?`)

func TestEveryTaskNamesTheLineOfASlipAndShowsThePrints(t *testing.T) {
	const endless = ` has been running for [\d.]+ s: is this an endless loop`
	slips := map[string]struct {
		line, want string
		maxRunning float64
	}{
		"an endless loop":      {"while True: abs(1)", endless, 0.3},
		"an endless operation": {"9**9**9", endless, 0.3},
		"a blocked thread":     {"import threading; threading.Event().wait()", " never stops waiting", 0},
		"an exception":         {"misspelt", ": NameError: name 'misspelt' is not defined", 0},
	}

	for _, task := range programTasks(t) {
		_, ex := task.open(t)
		for _, file := range programsOf(ex) {
			for name, slip := range slips {
				t.Run(path.Join(task.String(), file, name), func(t *testing.T) {
					files := task.solved(t)
					head := firstFunction.FindString(files[file])
					require.NotEmpty(t, head)
					body := files[file][len(head):]
					files[file] = head + "    print('the answer is', 42)\n    " + slip.line + "\n" + body

					report := task.rejectionOf(t, files, slip.maxRunning)

					place := fmt.Sprintf("%s, line %d", path.Base(file), strings.Count(head, "\n")+2)
					require.Regexp(t, "^"+place+slip.want, report)
					require.Equal(t, 1, strings.Count(report, place), report)
					require.Contains(t, report, "\n"+check.PrintsHeading+"\nthe answer is 42")
				})
			}
		}
	}
}

func TestAPausedNodeDoesNotFailACheck(t *testing.T) {
	const script = `
import harness, os, signal, subprocess
harness.MAX_RUNNING, harness.MAX_BLOCKED = 0.3, 1
harness.watch("none.py")
subprocess.run(f"kill -STOP {os.getpid()}; sleep 2; kill -CONT {os.getpid()}", shell=True)
harness.succeed()
`
	ostest.NeedsUnix(t, "signals")

	require.Equal(t, "no mistake found\n", ostest.Python(t, script, pythonLibrary))
}

func TestTheScriptsOfFunctionsRejectTheWrongSolutionsThatAreMeantForThem(t *testing.T) {
	for _, task := range programTasks(t) {
		lab, ex := task.open(t)
		all, err := lab.WrongSolutions()
		require.NoError(t, err)

		for _, wrong := range all[ex.ID] {
			intended, err := wrong.Check(ex)
			require.NoError(t, err)
			command := ex.Checks()[intended].Command
			if !check.IsScript(command) || lab.Project.Services[command.Node].Image != "ddsctl/functions" {
				continue
			}

			t.Run(task.String()+"/"+wrong.About, func(t *testing.T) {
				report := task.rejectionOf(t, task.edited(t, wrong.Edits), 0)

				require.Contains(t, report, "\nthe case: ")
				require.NotContains(t, report, "Error", "it must fail for its idea, not for a slip")
			})
		}
	}
}

func TestAReportHasOnlyThePrintsOfTheFailingCase(t *testing.T) {
	program, err := labs.Replacement{Old: "    request.work()",
		New: "    print(request.headers.get(HEADER))\n" +
			"    assert request.headers.get(HEADER) != '4.5'\n    request.work()",
	}.Apply(deadlineTask.solution(t))
	require.NoError(t, err)

	finding, prints := check.SplitReport(deadlineTask.rejection(t, program))

	require.Contains(t, finding, "the case: a request with X-Remaining-Seconds: 4.5, after 2 s in the queue")
	require.Equal(t, "4.5", prints)
}

func TestTheProgramsOfLearnersGetAVerdictThatNamesTheirMistake(t *testing.T) {
	for file, c := range map[string]struct {
		task programTask
		why  string
	}{
		"endless_service.py": {deadlineTask, "service.py, line 9 has been running for 3 s: is this an endless loop?"},
		"endless_scaler.py":  {scalerTask, "scaler.py, line 20 has been running for 3 s: is this an endless loop?"},
		"forced_write.py":    {counterTask, "after 100 conflicts, your write("},
		"endless_function.py": {loginTask, "send_code.py, line 11 has been running for 1 s: is this an endless loop?" +
			"\nthe case: a login without failures\n" + check.PrintsHeading + "\nDEBUG {'id': "},
		"codes_in_memory.py": {loginTask, "does not work\nthe case: the gateway's response was lost, " +
			"and the retry ran in another process"},
	} {
		t.Run(file, func(t *testing.T) {
			program, err := os.ReadFile(filepath.Join("../../../labs/code/testdata/programs", file))
			require.NoError(t, err)
			require.Contains(t, c.task.rejection(t, string(program)), c.why)
		})
	}
}

func TestAScalerCanMeasureItsCooldownWithDatetime(t *testing.T) {
	program, err := os.ReadFile("../../../labs/code/testdata/programs/datetime_scaler.py")

	require.NoError(t, err)
	require.Empty(t, scalerTask.rejection(t, string(program)))
}

func TestTheUsualClocksShowTheTimeThatWasSkipped(t *testing.T) {
	const script = `
import calendar, datetime, harness, pickle
earlier = datetime.datetime.now()
harness.watch("none.py")
import time
from datetime import UTC, date, datetime
assert isinstance(earlier, datetime) and pickle.loads(pickle.dumps(datetime.now())) > earlier
clocks = {
    "time": time.time, "monotonic": time.monotonic, "perf_counter": time.perf_counter,
    "time_ns": lambda: time.time_ns() / 1e9, "gmtime": lambda: calendar.timegm(time.gmtime()),
    "clock_gettime": lambda: time.clock_gettime(time.CLOCK_MONOTONIC),
    "clock_gettime_ns": lambda: time.clock_gettime_ns(time.CLOCK_REALTIME) / 1e9,
    "localtime": lambda: time.mktime(time.localtime()), "ctime": lambda: time.mktime(time.strptime(time.ctime())),
    "strftime": lambda: int(time.strftime("%s")), "now": lambda: datetime.now().timestamp(),
    "now(UTC)": lambda: datetime.now(UTC).timestamp(), "today": lambda: datetime.today().timestamp(),
    "utcnow": lambda: datetime.utcnow().replace(tzinfo=UTC).timestamp(),
    "date.today": lambda: date.today().toordinal() * 86400,
}
YEAR = 365 * 86400
before = {name: read() for name, read in clocks.items()}
time.sleep(YEAR)
harness.succeed(str([name for name, read in clocks.items() if not 0.99 < (read() - before[name]) / YEAR < 1.01]))
`
	ostest.NeedsUnix(t, "clock_gettime")

	require.Equal(t, "[]\n", ostest.Python(t, script, pythonLibrary))
}

func TestOurDatabaseExecutesAQueryThatItCanFinish(t *testing.T) {
	const script = `
import time, tier
handle = tier.load("../../../labs/ch16-common-failures/deadlines/service_deadline.py")
time.monotonic = lambda: 0
handle(tier.Request({"X-Remaining-Seconds": "0.45"}, 0, [], lambda: print("executed")))
`
	require.Equal(t, "executed\n", ostest.Python(t, script, pythonLibrary))
}

func TestThePausesOfOurBrowserHaveACap(t *testing.T) {
	const script = `
import contextlib, random, time, tier
handle, pauses = tier.load("../../../labs/ch16-common-failures/thundering-herd/browser_jitter.py"), []
time.sleep, random.uniform = pauses.append, max
def fail(*_): raise tier.CallFailed
with contextlib.suppress(tier.CallFailed):
    handle(tier.Request({}, 0, [tier.Call("web", 2, 7, False, fail)], int))
print(pauses)
`
	require.Equal(t, "[10, 20, 40, 80, 120, 120]\n", ostest.Python(t, script, pythonLibrary))
}

// A pause of a day that took real time would outlast the watchdog, and one that did not move the clock prints False.
func TestTheHarnessSkipsTheUsualWaysToWait(t *testing.T) {
	const script = `
import harness
harness.watch("none.py")
import asyncio, concurrent.futures, queue, sched, select, threading, time
DAY = 86400
def by_lock():
    (lock := threading.Lock()).acquire()
    lock.acquire(timeout=DAY)
def by_queue():
    try: queue.Queue().get(timeout=DAY)
    except queue.Empty: pass
def by_timer():
    (timer := threading.Timer(DAY, int)).start()
    timer.join()
def by_pool():
    with concurrent.futures.ThreadPoolExecutor() as pool: pool.submit(time.sleep, DAY).result()
def by_scheduler():
    (scheduler := sched.scheduler()).enter(DAY, 0, int)
    scheduler.run()
def by_polling(pause):
    end = time.time() + DAY
    while time.time() < end: pause()
def lasts_a_day(way):
    harness.case()
    begin = time.monotonic()
    way()
    return DAY <= time.monotonic() - begin < 1.01 * DAY
harness.succeed(str([lasts_a_day(way) for way in [
    lambda: time.sleep(DAY), lambda: threading.Event().wait(DAY), lambda: threading.Semaphore(0).acquire(timeout=DAY),
    lambda: select.select([], [], [], DAY), lambda: asyncio.run(asyncio.sleep(DAY)), by_lock, by_queue, by_timer,
    by_pool, by_scheduler, lambda: by_polling(int), lambda: by_polling(lambda: time.sleep(0.001)),
]]))
`
	ostest.NeedsUnix(t, "a select without files")

	require.Equal(t, "["+strings.Repeat("True, ", 11)+"True]\n", ostest.Python(t, script, pythonLibrary))
}

// Two lines of the model solution of loginTask.
const (
	derivedCode = `code = code_of(request["id"])`
	sendsCode   = `status, _ = call("POST", os.environ["SMS"] + "/sms", message, {"Idempotency-Key": request["id"]})`
)

func drawnCode(expiry string) string {
	return `import secrets
    redis(os.environ["CODES"], "SET", request["id"], f"{secrets.randbelow(10**6):06d}", "NX", "EX", ` + expiry + `)
    code = redis(os.environ["CODES"], "GET", request["id"])`
}

func lockedSending(expiry string) string {
	return `if not redis(os.environ["CODES"], "SET", request["id"], 1, "NX", "EX", ` + expiry + `): raise OSError
    try: ` + sendsCode + `
    finally: redis(os.environ["CODES"], "DEL", request["id"])`
}

// `ddsctl lab test` tries the wrong solutions of the answers file.
func TestTheChecksOfAProgramJudgeBehaviourAndNameTheMistake(t *testing.T) {
	for name, c := range map[string]struct {
		task          programTask
		old, new, why string
	}{
		"a budget that starts empty": {budgetTask, "tokens = MAX_TOKENS", "tokens = 0", ""},
		"a budget without a lock":    {budgetTask, "with lock:", "if True:", "under one lock"},
		"an unbounded retry":         {budgetTask, "call.attempts", "10**9", "attempt 4, but the limit is 3"},
		"an exception":               {budgetTask, "min(tokens", "mim(tokens", "retry.py, line 19: NameError"},
		"a retry after a wait for the budget": {budgetTask, "not add_tokens(-1)",
			"not (add_tokens(-1) or not threading.Event().wait(30))", "caused 2000 retries"},
		"a retry under the lock": {budgetTask, "            call.send()\n",
			"            with lock if attempt > 1 else threading.Lock():\n                call.send()\n",
			"is a lock held during a retry?"},
		"a pause under the lock": {budgetTask, "gets an error\n",
			"gets an error\n            with lock: import time; time.sleep(0.05)\n", "is a lock held during a pause?"},
		"a pause before each retry": {budgetTask, "gets an error\n",
			"gets an error\n            import time; time.sleep(0.05)\n", ""},
		"a budget that refills with time": {budgetTask, "    add_tokens(BUDGET)\n", `    import time
    now = time.monotonic()
    add_tokens(0.8 * (now - getattr(handle, "last", now)))
    handle.last = now
`, "must grow with the requests, not with time"},
		"a budget for each thread": {budgetTask, "def handle(", `local = threading.local()
def add_tokens(amount):
    left = getattr(local, "tokens", 0) + amount
    if left >= 0: local.tokens = min(left, MAX_TOKENS)
    return left >= 0
def handle(`, "whose third attempt would have succeeded"},

		"a code that is drawn once and kept in Redis": {loginTask, derivedCode, drawnCode("120"), ""},
		"a code that Redis forgets during an outage": {loginTask, derivedCode, drawnCode("5"),
			"does not work\nthe case: a response was lost, and then the gateway was down"},
		"a code from hash": {loginTask, derivedCode, `code = f"{hash(request['id']) % 10**6:06d}"`,
			"in another process"},
		"a message that counts as sent after a timeout": {loginTask, sendsCode,
			"try: " + sendsCode + "\n    except OSError: return", "0 messages instead of one\nthe case: the first"},
		"a function that gives up silently": {loginTask, "if status >= 400:",
			`if status >= 400 and request["attempt"] < 5:`, "rejected eight attempts"},
		"a function that retries by itself": {loginTask, sendsCode, `while True:
        try: ` + sendsCode + `
        except OSError: continue
        if status < 400: break`, ""},
		"a lock that outlasts its process": {loginTask, sendsCode, lockedSending("600"), "all 12 attempts have failed"},
		"a lock that expires in time":      {loginTask, sendsCode, lockedSending("3"), ""},
		"a mark before the message is sent": {loginTask, sendsCode,
			`if not redis(os.environ["CODES"], "SET", request["id"], 1, "NX"): return` + "\n    " + sendsCode,
			"0 messages instead of one"},

		"equal jitter":            {backoffTask, "uniform(0,", "uniform(longest / 2,", ""},
		"hardly any jitter":       {backoffTask, "uniform(0,", "uniform(longest - 0.1,", "too close together"},
		"a backoff with an event": {backoffTask, "time.sleep(", "import threading; threading.Event().wait(", ""},
		"a short wait for a slot": {bulkheadTask, "blocking=False", "timeout=0.01", ""},
		"a slot that is taken after the check": {bulkheadTask, "if not slots.acquire(blocking=False):",
			"free = slots._value\n    slots.acquire(blocking=False)\n    if not free:", "in one step"},
		"a bulkhead that gives in": {bulkheadTask, "if not slots.acquire(blocking=False):",
			"slots.asked = getattr(slots, 'asked', 0) + 1\n" +
				"    if not slots.acquire(blocking=False) and slots.asked % 500:", "the limit must hold"},
		"a larger margin":          {deadlineTask, "MIN_REMAINING = 0.2", "MIN_REMAINING = 0.5", ""},
		"a timeout with a minimum": {deadlineTask, "timeout=timeout", "timeout=max(timeout, 1)", "waits for 1.00 s"},
		"a header of 0 that counts as none": {deadlineTask, `float(request.headers.get(HEADER, "inf"))`,
			`(float(request.headers.get(HEADER, 0)) or float("inf"))`, "no time is left"},
		"a timeout that stays long": {deadlineTask, "timeout=timeout", "timeout=call.timeout", "waits for 10.00 s"},

		"a counter that gives up with an error": {counterTask, "    while True:",
			"    for attempt in range(101):\n        assert attempt < 100", ""},
		"a counter that gives up silently": {counterTask, "while True:", "for _ in range(5000):",
			"without having added"},
		"a counter that overwrites after two seconds": {counterTask, "    while True:", `    import time
    end = time.time() + 2
    while True:
        if time.time() > end:
            return write(name, read(name)[0] + amount)`, "overwrote another replica's increment"},
		"a counter with backoff": {counterTask, "# Another", "import time; time.sleep(0.05)  #", ""},
		"a counter that takes a timeout for success": {counterTask, "if write_if(name, value + amount, version):",
			`try: done = write_if(name, value + amount, version)
        except ConnectionError: done = True
        if done:`, "did not get your write_if: add reported success"},
		"a counter that never reads again": {counterTask, "if write_if(name, value + amount, version):",
			"while not write_if(name, value + amount, version): pass\n        if True:", "line 19 is in a loop"},

		"a vault that stops waiting for its mutex": {fencingTask, "    with mutex:", `    import contextlib
    with contextlib.ExitStack() as stack:
        if mutex.acquire(timeout=30): stack.callback(mutex.release)`, "was paused"},
		"a vault that tries its mutex 1000 times": {fencingTask, "    with mutex:", `    import contextlib, time
    with contextlib.ExitStack() as stack:
        if any(mutex.acquire(False) or time.sleep(0.01) for _ in range(1000)): stack.callback(mutex.release)`,
			"was paused"},
		"a vault that spins for its mutex": {fencingTask, "    with mutex:", `    import contextlib
    while not mutex.acquire(False): pass
    with contextlib.ExitStack() as stack:
        stack.callback(mutex.release)`, ""},
		"a vault that keeps its mutex": {fencingTask, "with mutex:", "if mutex.acquire():", "never stops waiting"},

		"a scaler whose limit gives in": {scalerTask, "load), MAX_SLOTS)", "load), MAX_SLOTS + (load.waiting > 500))",
			"13 slots, but its limit is 12"},
		"a scaler that reads the clock": {scalerTask, "    seconds = load", `    import time
    if time.time() < globals().setdefault("awake", time.time() + 5): return 1
    seconds = load`, ""},

		"a mailer that gives up": {mailerTask, "while True:", "for _ in range(1000):",
			"for hours, the user gets no email"},
		"a mailer that drops its key": {mailerTask, "pause = min(",
			"headers = headers if pause < 5 else {}; pause = min(", "2 emails"},
		"a mailer without backoff":            {mailerTask, "min(2 * pause, MAX_PAUSE)", "0.01", "let the pauses grow"},
		"a mailer with a steady pause":        {mailerTask, "min(2 * pause, MAX_PAUSE)", "1", ""},
		"a mailer that retries a bad address": {mailerTask, "except HTTPError", "except KeyError", "refuses for good"},
	} {
		t.Run(name, func(t *testing.T) {
			program, err := labs.Replacement{Old: c.old, New: c.new}.Apply(c.task.solution(t))
			require.NoError(t, err)

			if why := c.task.rejection(t, program); c.why == "" {
				require.Empty(t, why)
			} else {
				require.Contains(t, why, c.why)
			}
		})
	}
}
