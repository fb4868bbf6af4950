package check_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var heartbeatTask = programTask{"video-thumbnailer", "hung-job"}

func TestAHeartbeatIsJudgedByWhatItDoesAndNotByItsStyle(t *testing.T) {
	for file, why := range map[string]string{
		"polling_worker.py":   "^$",
		"watchdog_worker.py":  "^$",
		"threaded_worker.py":  "^$",
		"outage_worker.py":    `^the worker gave up a healthy job after .*\nthe case: the queue is down`,
		"ticking_worker.py":   `after its last progress, not within 10 s\nthe case: .* each renewal fails after 1 s`,
		"orphaning_worker.py": "^renew has returned False, but the worker did not stop the job",
	} {
		t.Run(file, func(t *testing.T) {
			program, err := os.ReadFile(filepath.Join("../../../labs/code/testdata/programs", file))
			require.NoError(t, err)
			require.Regexp(t, why, heartbeatTask.rejection(t, string(program)))
		})
	}
}

func TestAWorkerThatMistreatsAJobIsToldHow(t *testing.T) {
	for name, c := range map[string]struct{ old, replacement, why string }{
		"no heartbeat":      {"not task.renew()", "False", "^the lease expired after 6.0 s"},
		"too impatient":     {"changed > 5", "changed > 1", "^the worker gave up a healthy job"},
		"a final failure":   {`"the job hangs"`, `"the job hangs", final=True`, "so the item is not retried"},
		"no report":         {`task.fail("the job hangs")`, "pass", "did not report a failed attempt"},
		"it forgets final":  {", final=job.final", "", "^job.final is True"},
		"a private process": {"job.stop()", "job._process.kill()", "cannot simulate: the private attribute _process"},
	} {
		t.Run(name, func(t *testing.T) {
			program := heartbeatTask.solution(t)
			require.Contains(t, program, c.old)
			require.Regexp(t, c.why, heartbeatTask.rejection(t, strings.ReplaceAll(program, c.old, c.replacement)))
		})
	}
}
