package curriculum

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestEachLabComesAfterThoseThatItBuildsOnInBothPaths(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	require.Len(t, course, len(entries), "the course lists each lab of the catalogue once")

	var whole, short []string
	for _, e := range Sorted(entries) {
		assert.Less(t, position(e.Slug), len(course), "add %s to the course", e.Slug)
		assert.Subset(t, whole, BuildsOn(e.Slug), e.Slug)
		whole = append(whole, e.Slug)

		if e.ShortPath {
			assert.Subset(t, short, BuildsOn(e.Slug), "the short path skips what %s builds on", e.Slug)
			short = append(short, e.Slug)
		}
	}

	assert.Equal(t, []string{"sharded-redis", "sharded-redis"}, []string{whole[0], short[0]})
	assert.True(t, slices.ContainsFunc(entries, func(e labs.Entry) bool { return e.ShortPath && e.Chapter == 6 }),
		"the short path skips the chapter on sharding")
	assert.Contains(t, short, "caching-layer", "the final project needs a cache")
}

func TestTheNextLabIsTheEarliestBegunOneOrElseTheEarliestNewOne(t *testing.T) {
	for want, stages := range map[string]map[string]Stage{
		"sharded-redis": {"https-sidecar": New, "sharded-redis": New, "a-class-lab": New},
		"https-sidecar": {"https-sidecar": New, "sharded-redis": Ended, "retry-storm": New},
		"etcd-locks":    {"sharded-redis": New, "etcd-locks": Begun, "retry-storm": Begun},
		"a-class-lab":   {"sharded-redis": Ended, "b-class-lab": New, "a-class-lab": New},
		"":              {"sharded-redis": Ended},
	} {
		assert.Equal(t, want, Next(stages))
	}
}

func open(t *testing.T, slug string) *labs.Lab {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	return lab
}

func TestTheSkillsOfALabAreThoseOfItsTasks(t *testing.T) {
	for slug, want := range map[string]string{
		"sharded-redis": "YAML", "https-sidecar": "config", "etcd-locks": "Python", "reduce-count": "shell",
		"mysql-health": "SQL", "thundering-herd": "Python, YAML",
	} {
		assert.Equal(t, want, DemandsOf(open(t, slug)).Needs(), slug)
	}
}

func TestTheTimeOfALabFollowsItsContent(t *testing.T) {
	lab := open(t, "sharded-redis")
	before := DemandsOf(lab).Time
	task := &lab.Format.Exercises[len(lab.Format.Exercises)-1]

	task.Edit.Files = []string{"proxy.py"}
	assert.Equal(t, before+10*time.Minute, DemandsOf(lab).Time, "a program takes longer than a setting")

	task.Text += strings.Repeat(" word", 750)
	assert.Equal(t, before+15*time.Minute, DemandsOf(lab).Time)
}
