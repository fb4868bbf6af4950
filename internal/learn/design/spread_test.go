package design

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func wrongDesigns(t *testing.T, brief, about string) []Example {
	known, err := openBrief(t, brief).Examples()
	require.NoError(t, err)
	return slices.DeleteFunc(known.Wrong, func(e Example) bool { return !strings.HasPrefix(e.About, about) })
}

func TestAWrongEditGoesIntoOneServiceOfEachReferenceAtATime(t *testing.T) {
	for _, c := range []struct {
		brief, about, setting, value string
		want                         []string
	}{
		{"pipeline", "acknowledging", "ACK", "before", []string{"worker", "resizer", "scanner"}},
		{"job", "a long lease", "FENCING", "false", []string{"runner-a", "runner-b"}}, // these share an anchor
	} {
		var edited []string
		for _, e := range wrongDesigns(t, c.brief, c.about) {
			s := sessionOf(t, &fakeSite{}, c.brief, e)
			broken, err := s.start(t.Context())
			require.NoError(t, err)
			require.Empty(t, broken)
			for _, service := range s.design.services {
				if service.lists(c.setting, c.value) {
					edited = append(edited, service.name)
				}
			}
		}
		require.Equal(t, c.want, edited)
	}
}

func TestAnEditThatFitsNoServiceIsAnError(t *testing.T) {
	typo := Example{About: "a typo", EachService: &Change{Environment: map[string]string{"AKC": "before"}}}
	_, err := openBrief(t, "pipeline").spread([]Example{typo}, []Example{{Folder: "solution/stages"}})
	require.ErrorContains(t, err, `no service of a reference has a key of "a typo"`)
}

func TestAResizerThatAcknowledgesEarlyIsHeldKilledAndSentToTheLabAboutLeases(t *testing.T) {
	const lost = "1 confirmed photo is missing: it was not resized after the scan, although later ones are finished"
	on := &fakeSite{vital: "resizer", exit: 1, reason: lost + "\ncause: data"}
	e := wrongDesigns(t, "pipeline", "acknowledging before the work, in resizer")[0]
	s := sessionOf(t, on, "pipeline", e)
	s.suspect = e.service
	result, _ := run(t, s, 3)
	require.Equal(t, []string{"kill resizer"}, on.faults)
	require.Contains(t, on.checks, "hold @resizer")
	dies := result.Rounds[0].Objectives[2]
	require.Equal(t, "when resizer (worker) died, "+lost, dies.Detail)
	require.Equal(t, "video-thumbnailer", dies.Lab)
}
