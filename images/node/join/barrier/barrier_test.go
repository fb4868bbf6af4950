package barrier

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
)

// clock is a clock that the test controls.
type clock struct{ now time.Time }

func (c *clock) wait(d time.Duration) { c.now = c.now.Add(d) }

func open(t require.TestingT, path string, c *clock, p Policy) *Barrier {
	b, err := Open(Options{Path: path, Policy: p, Most: 50, Now: func() time.Time { return c.now }})
	require.NoError(t, err)
	return b
}

func begin(t *testing.T, p Policy) (*Barrier, *clock, string) {
	c, path := &clock{time.Unix(1000, 0)}, filepath.Join(t.TempDir(), "j")
	b := open(t, path, c, p)
	_, err := b.Begin("j", "words", []string{"north", "south"})
	require.NoError(t, err)
	t.Cleanup(func() { _ = b.Close() })
	return b, c, path
}

func add(t *testing.T, b *Barrier, part, result string) bool {
	t.Helper()
	recorded, err := b.Add("j", part, result)
	require.NoError(t, err)
	require.NoError(t, b.Review(FollowPolicy))
	return recorded
}

func state(t *testing.T, b *Barrier) State {
	t.Helper()
	j, known := b.Join("j")
	require.True(t, known)
	return j.State
}

func TestAJoinIsReleasedWithItsLastPart(t *testing.T) {
	b, c, _ := begin(t, Policy{Late: Wait})
	require.Len(t, b.Owed("north", 5), 1)
	require.True(t, add(t, b, "north", "1"))
	require.False(t, add(t, b, "north", "2"), "the first result counts")
	require.Empty(t, b.Owed("north", 5))
	require.Len(t, b.Owed("south", 5), 1)
	require.Empty(t, b.Untold())
	c.wait(time.Hour)
	require.NoError(t, b.Review(FollowPolicy))
	require.Equal(t, Waiting, state(t, b), "there is no time limit")
	require.True(t, add(t, b, "south", "3"))
	require.Equal(t, map[string]string{"north": "1", "south": "3"}, b.Untold()[0].Parts)
	require.Equal(t, time.Hour, b.Untold()[0].Idle(c.now))
	require.NoError(t, b.Told("j"))
	require.Empty(t, b.Untold())
}

func TestWhatBecomesOfAJoinThatHasWaitedLongEnough(t *testing.T) {
	for late, want := range map[Action]State{Release: Partial, Fail: Failed} {
		b, c, _ := begin(t, Policy{Late: late, Patience: 2 * time.Second})
		add(t, b, "north", "1")
		c.wait(1999 * time.Millisecond)
		require.NoError(t, b.Review(FollowPolicy))
		require.Equal(t, Waiting, state(t, b))
		c.wait(time.Millisecond)
		require.NoError(t, b.Review(FollowPolicy))
		require.Equal(t, want, state(t, b))
		_, err := b.Add("j", "south", "1")
		require.ErrorIs(t, err, ErrLate)
		require.Equal(t, want, state(t, b), "a late part changes nothing")
		require.Equal(t, late == Release, len(b.Untold()) == 1)
		require.Equal(t, late == Release, b.Told("j") == nil, "an abandoned join is never released")
	}
}

func TestAJoinOfWhichNothingCameIsGivenUp(t *testing.T) {
	b, c, _ := begin(t, Policy{Late: Release, Patience: time.Second})
	c.wait(time.Second)
	require.NoError(t, b.Review(FollowPolicy))
	require.Equal(t, Failed, state(t, b))
}

func TestPatienceBeginsAnewWhereTheBarrierWasAway(t *testing.T) {
	b, c, path := begin(t, Policy{Late: Fail, Patience: 2 * time.Second})
	add(t, b, "north", "1")
	require.NoError(t, b.Close())
	c.wait(time.Minute)
	b = open(t, path, c, Policy{Late: Fail, Patience: 2 * time.Second})
	defer b.Close()
	require.NoError(t, b.Review(FollowPolicy))
	require.Equal(t, Waiting, state(t, b), "no part could arrive while the barrier was down")
	c.wait(2 * time.Second)
	require.NoError(t, b.Review(FollowPolicy))
	require.Equal(t, Failed, state(t, b))
}

func TestAFailedPartIsOwedOnlyAfterARetryAndAfterOtherJoins(t *testing.T) {
	b, c, _ := begin(t, Policy{Late: Wait})
	fail := func(attempt int) bool {
		recorded, err := b.AddFailure("j", "north", Failure{Attempt: attempt})
		require.NoError(t, err)
		return recorded
	}
	_, err := b.Begin("later", "", []string{"north"})
	require.NoError(t, err)

	require.True(t, fail(1))
	require.False(t, fail(0), "a second producer has made the same attempt")
	require.Len(t, b.Owed("north", 0), 1)

	c.wait(time.Second)
	require.NoError(t, b.Review(FollowPolicy))
	require.Equal(t, "later", b.Owed("north", 1)[0].Name)
	require.Len(t, b.Owed("north", 0), 2)
	require.False(t, fail(1), "that attempt is over")
	require.True(t, fail(2))

	require.True(t, add(t, b, "north", "1"), "the other producer has succeeded")
	require.False(t, fail(3))
	add(t, b, "south", "1")
	require.Equal(t, Whole, state(t, b))
}

func TestADecisionAboutAJoinThatHasChangedMeanwhileIsDropped(t *testing.T) {
	b, _, _ := begin(t, Policy{Late: Wait})

	require.NoError(t, b.Review(func(Policy, []Question) ([]Decision, error) {
		_, err := b.Add("j", "north", "1")
		return []Decision{{Action: Fail}}, err
	}))

	require.Equal(t, Waiting, state(t, b))
}

func TestWhatIsNotTaken(t *testing.T) {
	b, _, _ := begin(t, Policy{Late: Wait})
	_, err := b.Begin("j", "", []string{"a"})
	require.ErrorIs(t, err, ErrKnown)
	_, err = b.Add("j", "west", "")
	require.ErrorIs(t, err, ErrUnknown)
	_, err = b.Add("k", "north", "")
	require.ErrorIs(t, err, ErrUnknown)
	for range 49 {
		_, err = b.Begin("", "", []string{"a"})
		require.NoError(t, err)
	}
	_, err = b.Begin("", "", []string{"a"})
	require.ErrorIs(t, err, ErrFull)
	require.Error(t, b.SetPolicy(Policy{Late: Fail}), "how long?")
	require.Error(t, b.SetPolicy(Policy{Late: "soon"}))
}

// For any sequence of events and crashes, a released join has all its parts or has waited long enough, it never
// changes, and everything that was acknowledged still exists.
func TestNothingIsReleasedEarlyAndNothingIsForgotten(t *testing.T) {
	run, folder := 0, t.TempDir()
	property.Check(t, func(t *rapid.T) {
		run++
		c, path := &clock{time.Unix(1000, 0)}, filepath.Join(folder, fmt.Sprint(run))
		policies := []Policy{{Late: Wait}, {Late: Release, Patience: 3 * time.Second}, {Late: Fail, Patience: 3 * time.Second}}
		b := open(t, path, c, policies[0])
		defer func() { _ = b.Close() }()
		parts := []string{"a", "b", "c"}
		said, ended, told := map[string]string{}, map[string]Join{}, map[string]bool{}
		began := 0
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			switch rapid.SampledFrom([]string{"begin", "add", "add", "add", "add", "wait", "tell", "die", "policy"}).Draw(t, "step") {
			case "begin":
				began++
				_, err := b.Begin(fmt.Sprint("j", began), "", parts)
				require.NoError(t, err)
			case "add":
				name, part := fmt.Sprint("j", rapid.IntRange(1, max(began, 1)).Draw(t, "join")), rapid.SampledFrom(parts).Draw(t, "part")
				result := fmt.Sprint(rapid.Int().Draw(t, "result"))
				if recorded, err := b.Add(name, part, result); err == nil && recorded {
					require.NotContains(t, said, name+part)
					said[name+part] = result
				}
			case "wait":
				c.wait(time.Second)
			case "tell":
				untold := b.Untold()
				for _, j := range untold[:min(1, len(untold))] {
					require.False(t, told[j.Name], "released twice")
					require.NoError(t, b.Told(j.Name))
					told[j.Name] = true
				}
			case "die":
				require.NoError(t, b.Close())
				b = open(t, path, c, policies[0])
			case "policy":
				require.NoError(t, b.SetPolicy(rapid.SampledFrom(policies).Draw(t, "policy")))
			}
			require.NoError(t, b.Review(FollowPolicy))

			all := b.Joins()
			require.Len(t, all, began)
			for _, j := range all {
				for _, part := range parts {
					require.Equal(t, said[j.Name+part], j.Parts[part])
				}
				switch j.State {
				case Whole:
					require.Len(t, j.Parts, 3)
				case Partial, Failed:
					if _, over := ended[j.Name]; !over {
						require.NotEqual(t, Wait, b.Policy().Late)
					}
					require.GreaterOrEqual(t, j.Ended.Sub(j.Began), 3*time.Second)
				default:
					require.Less(t, len(j.Parts), 3)
				}
				if before, over := ended[j.Name]; over {
					require.Equal(t, before.State, j.State)
					require.Equal(t, before.Parts, j.Parts)
				} else if j.State != Waiting {
					ended[j.Name] = j
				}
			}
		}
	})
}
