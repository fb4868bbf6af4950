package lecture

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// captions plays the recording of the item on display, and returns its different captions in their order.
func (r *room) captions() (all []string) {
	for r.keys("p"); r.run != nil; r.wait(time.Second / 4) {
		if r.run.caption != "" {
			all = append(all, r.run.caption)
		}
	}
	return slices.Compact(all)
}

func TestTheSetUpIsCalledSetUp(t *testing.T) {
	r := roomOn(t, "retry-storm", "afterwards").withoutEngine()
	captions := r.captions()
	require.Greater(t, len(captions), 2)
	assert.Equal(t, []string{settingUp, "Now packets from stock to database are delayed."}, captions[:2])

	r.keys("n")
	captions = r.captions()
	refused := slices.Index(captions, "Now connections from stock to database are refused.")
	delayed := slices.Index(captions, "Now packets from stock to database are delayed.")
	require.True(t, 0 <= refused && refused < delayed, captions)
	assert.Equal(t, settingUp, captions[delayed-1], "the second fault has a set-up of its own")
}

func TestOnlyAFixRunsWithAChange(t *testing.T) {
	captions := roomOn(t, "etcd-locks", "ever-two").withoutEngine().captions()
	require.NotEmpty(t, captions)
	assert.NotContains(t, strings.Join(captions, " "), "the change")
}

func TestEveryKindOfFaultIsDescribedByItsEffect(t *testing.T) {
	require.NotEmpty(t, fault.Kinds())
	for _, kind := range fault.Kinds() {
		for _, target := range []string{"a", "a->b", "a<->b"} {
			assert.NotContains(t, diagram.NarrateFault(kind.Help().Name, target), "is active", kind.Help().Name)
		}
	}
}

func TestTheAgendaGivesTheReasonForEachAnswer(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		for _, e := range newRoom(t, entry.Slug).plan(t.Context()).Entries {
			if e.Kind == Question {
				assert.NotEmpty(t, e.Reason, "%s/%s", e.Lab, e.ID)
			}
		}
	}
}

func TestOneThingHasASingularUnit(t *testing.T) {
	question := roomOn(t, "tracing", "head").item().question
	assert.Equal(t, "1 slow request", question.Spell("1"))
	assert.Equal(t, "0.2 slow requests", question.Spell("0.2"))
}

func TestANamedFixIsShownOnceEvenWithoutItsQuestion(t *testing.T) {
	r := newRoom(t, "sharded-redis/eject")
	r.keys(enter)
	r.shows("The fix", "auto_eject_hosts")
	assert.Len(t, newRoom(t, "sharded-redis/failing-requests", "sharded-redis/eject").agenda, 3)
}
