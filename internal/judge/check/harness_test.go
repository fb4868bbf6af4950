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

	"github.com/ddsctl/ddsctl/internal/base/system/ostest"
	"github.com/ddsctl/ddsctl/internal/judge/check"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
)

const pythonLibrary = "../../../images/python/files"

// programTask is a task whose checks run the learner's program in the harness. The variant has its solution.
type programTask struct{ lab, exercise, variant string }

var (
	counterTask  = programTask{"concurrent-updates", "lose-nothing", "compare"}
	fencingTask  = programTask{"etcd-locks", "fence-it", "fencing"}
	scalerTask   = programTask{"queue-autoscaling", "zero", "little"}
	mailerTask   = programTask{"signup-flow", "once-each", "careful"}
	sharderTask  = programTask{"signup-flow", "in-order", "careful"}
	budgetTask   = programTask{"retry-storm", "budget", "budget"}
	backoffTask  = programTask{"thundering-herd", "backoff", "gentle"}
	bulkheadTask = programTask{"optional-dependency", "bulkhead", "bulkhead"}
	deadlineTask = programTask{"deadlines", "pass-on", "deadline"}
)

var programTasks = []programTask{
	counterTask, fencingTask, scalerTask, mailerTask, sharderTask, budgetTask, backoffTask, bulkheadTask, deadlineTask,
}

func openLab(t *testing.T, slug string) *labs.Lab {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	return lab
}

func (task programTask) open(t *testing.T) (*labs.Lab, format.Exercise) {
	lab := openLab(t, task.lab)
	for _, ex := range lab.Format.Exercises {
		if ex.ID == task.exercise {
			return lab, ex
		}
	}
	require.FailNow(t, "no such exercise", task.exercise)
	return nil, format.Exercise{}
}

// solution returns the program of the task's variant.
func (task programTask) solution(t *testing.T) string {
	lab, ex := task.open(t)
	text, err := lab.File(lab.Format.Variants[task.variant].Files[ex.Edit.Files[0]])
	require.NoError(t, err)
	return string(text)
}

// runCheck runs the arguments of python3 in a folder, with a shorter time for an endless loop if one is given. It
// prints the check's output if that fails.
const runCheck = `
import subprocess, sys
folder, max_running, arguments = %q, %g, [%s]
child = f"""
import runpy, sys, harness, tier_settings
tier_settings.FILE, sys.argv = {folder!r} + "/tier.yaml", {arguments!r}
harness.MAX_RUNNING = {max_running} or harness.MAX_RUNNING
sys.path.insert(0, {folder!r})
runpy.run_path(sys.argv[0], run_name="__main__")
"""
result = subprocess.run([sys.executable, "-B", "-c", child], capture_output=True, text=True, timeout=300)
if result.returncode:
    print((result.stdout + result.stderr).strip() or result.returncode, end="")
`

// rejection runs the task's checks of a program on this machine, and returns the report of the first that fails.
func (task programTask) rejection(t *testing.T, program string, maxRunning float64) string {
	ostest.NeedsUnix(t, "the paths and files of a container")
	lab, ex := task.open(t)
	dir := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), task.lab, dir)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, ex.Edit.Files[0]), []byte(program), 0o600))

	inFolder := strings.NewReplacer("/program/", dir+"/", "/app/", dir+"/")
	for _, c := range ex.Edit.Checks {
		if !check.IsScript(c.Command) {
			continue
		}
		if settings, err := lab.File(c.Command.Node + ".yaml"); err == nil {
			require.NoError(t, os.WriteFile(filepath.Join(dir, "tier.yaml"), settings, 0o600))
		}

		arguments := fmt.Sprintf("%q, %q", inFolder.Replace(c.Command.Run[1]), inFolder.Replace(c.Command.Run[2]))
		if why := ostest.Python(t, fmt.Sprintf(runCheck, dir, maxRunning, arguments), pythonLibrary); why != "" {
			return why
		}
	}
	return ""
}

func TestTheVariantOfAProgramHasTheSolutionOfItsTaskAndPasses(t *testing.T) {
	for _, task := range programTasks {
		t.Run(task.exercise, func(t *testing.T) {
			lab, ex := task.open(t)
			solutions, err := lab.ModelSolutions()
			require.NoError(t, err)
			untouched, err := lab.File(ex.Edit.Files[0])
			require.NoError(t, err)

			program := string(untouched)
			for _, edit := range solutions[ex.ID].Edits {
				program, err = edit.Apply(program)
				require.NoError(t, err)
			}
			require.Equal(t, task.solution(t), program)
			require.Empty(t, task.rejection(t, program, 0))
		})
	}
}

func TestEveryCheckThatRunsAProgramCanBeRepeatedByHand(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	var found, listed []string
	for _, entry := range catalogue {
		lab := openLab(t, entry.Slug)
		for _, ex := range lab.Format.Exercises {
			for _, c := range ex.Checks() {
				if !check.RunsProgram(c.Command) {
					continue
				}
				found = append(found, entry.Slug+"/"+ex.ID)
				require.True(t, check.IsScript(c.Command), c.Text)

				node := lab.Project.Services[c.Command.Node]
				isScript := func(config types.ServiceConfigObjConfig) bool { return config.Target == c.Command.Run[1] }
				require.True(t, slices.ContainsFunc(node.Configs, isScript), "%s lacks the script", node.Name)
				require.Equal(t, "ddsctl/python", node.Image, "only this image has the harness")
			}
		}
	}

	for _, task := range programTasks {
		listed = append(listed, task.lab+"/"+task.exercise)
	}
	require.ElementsMatch(t, listed, slices.Compact(found))
}

// firstFunction matches a program up to the end of the docstring of its first function.
var firstFunction = regexp.MustCompile(`(?s)^.*?\ndef [^\n]*\n    """.*?"""\n`)

func TestEveryTaskNamesTheLineOfASlipAndShowsThePrints(t *testing.T) {
	const prints = "\n" + check.PrintsHeading + "\nthe answer is 42"
	for _, task := range programTasks {
		for name, c := range map[string]struct {
			line, want string
			maxRunning float64
		}{
			"an endless loop":  {"while True: abs(1)", ` has been running for (0\.)?3 s: is this an endless loop`, 0.3},
			"a blocked thread": {"import threading; threading.Event().wait()", " never stops waiting", 0},
			"an exception":     {"misspelt", ": NameError: name 'misspelt' is not defined", 0},
		} {
			t.Run(task.exercise+"/"+name, func(t *testing.T) {
				_, ex := task.open(t)
				solution := task.solution(t)
				head := firstFunction.FindString(solution)
				require.NotEmpty(t, head)
				program := head + "    print('the answer is', 42)\n    " + c.line + "\n" + solution[len(head):]

				report := task.rejection(t, program, c.maxRunning)

				place := fmt.Sprintf("%s, line %d", path.Base(ex.Edit.Files[0]), strings.Count(head, "\n")+2)
				require.Regexp(t, "^"+place+c.want, report)
				require.Equal(t, 1, strings.Count(report, place), report)
				require.Contains(t, report, prints)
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

	finding, prints := check.SplitReport(deadlineTask.rejection(t, program, 0))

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
	} {
		t.Run(file, func(t *testing.T) {
			program, err := os.ReadFile(filepath.Join("../../../labs/testdata/programs", file))
			require.NoError(t, err)
			require.Contains(t, c.task.rejection(t, string(program), 0), c.why)
		})
	}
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

			if why := c.task.rejection(t, program, 0); c.why == "" {
				require.Empty(t, why)
			} else {
				require.Contains(t, why, c.why)
			}
		})
	}
}
