package exercise

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// today returns an exercise of the catalogue, which the test may change.
func today(t *testing.T, name string) format.Exercise { return exercisesByLab{}.find(t, name) }

// exercisesByLab reads each lab of the catalogue only once.
type exercisesByLab map[string][]format.Exercise

func (known exercisesByLab) find(t *testing.T, name string) format.Exercise {
	name, _, _ = strings.Cut(name, "@")
	slug, id, _ := strings.Cut(name, "/")
	if _, read := known[slug]; !read {
		exercises, err := labs.Exercises(slug)
		require.NoError(t, err)
		known[slug] = exercises
	}
	for _, ex := range known[slug] {
		if ex.ID == id {
			return ex
		}
	}
	require.FailNow(t, "a released exercise is gone", name)
	return format.Exercise{}
}

func TestEarlierCriteriaBelongToExercisesThatHaveChanged(t *testing.T) {
	all, err := earlierCriteria()
	require.NoError(t, err)
	require.NotEmpty(t, all)
	current := exercisesByLab{}
	for name, released := range all {
		ex := current.find(t, name)
		require.NotEqual(t, essenceOf(released), essenceOf(ex), name)
		require.Equal(t, released.Worth(), ex.Worth(), name)
	}
}

// The released task had a pattern in haproxy.cfg as its first check, and a measurement as its second.
func TestEvidenceForAReleasedTaskStillPasses(t *testing.T) {
	const name = "replicated-service/probe"
	measured := func(failed uint64) Sample {
		readers := telemetry.Traffic{Workload: "readers", Achieved: 120, Succeeded: float64(120 - failed), Completed: 120, Failed: failed}
		s := telemetry.Snapshot{Time: time.Unix(1, 0), Traffic: []telemetry.Traffic{readers}}
		return Sample{From: time.Unix(0, 0), To: s.Time, Snapshots: []telemetry.Snapshot{s}}
	}
	file := Sample{Read: true, File: "option httpchk GET /readyz"}
	e := Evidence{Lab: "replicated-service", Exercise: "probe", Checks: []Sample{file, measured(0)}}
	ex := today(t, name)
	require.Equal(t, float64(ex.Worth()), Grade(ex, e).Points)

	all, _ := earlierCriteria()
	e.Criteria = fingerprintOf(all[name])
	require.True(t, Grade(ex, e).Passed(), "from a learner's old copy of the lab")
	e.Criteria = fingerprintOf(ex)
	require.False(t, Grade(ex, e).Passed(), "evidence for today's checks is graded only by them")
	e.Criteria, e.Checks[1] = "", measured(40)
	require.False(t, Grade(ex, e).Passed(), "it has never passed")
}

// The fingerprints are those that the exercises of bd52bdf have.
func TestEvidenceFindsItsOwnVersionAmongSeveralReleasedOnes(t *testing.T) {
	for name, fingerprint := range map[string]string{
		"circuit-breaker/breaker": "46895ce4065b5bf0", "etcd-leases/longer-lease": "7f17cf9e62b1d95d",
		"thundering-herd/short-queue": "664a501fbc02a1fe", "version-skew/contract": "51e8f1bc03c1337d",
	} {
		lab, id, _ := strings.Cut(name, "/")
		require.Len(t, earlier(Evidence{Lab: lab, Exercise: id, Criteria: fingerprint}), 1, name)
	}
	ex := today(t, "etcd-leases/cut-off")
	passes := func(criteria, answer string) bool {
		gap := &Sample{Ran: true, Output: "vault_gap_ms 732"}
		e := Evidence{Lab: "etcd-leases", Exercise: ex.ID, Criteria: criteria, Answer: answer, Measure: gap}
		return Grade(ex, e).Passed()
	}
	require.False(t, passes(fingerprintOf(ex), "0"))
	require.True(t, passes("1d2ab62d8970d838", "0"))
	require.False(t, passes("1d2ab62d8970d838", "1900"))
	require.True(t, passes("", "1900"), "the first version had a larger tolerance")
}
