package replay

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// outcomes lists the labs whose header has a result besides the traffic, by the label of that figure.
var outcomes = map[string][]string{
	"lost updates": {"concurrent-updates"},
	"owners":       {"etcd-leases", "etcd-locks"},
	"lag":          {"event-patterns", "kafka-pubsub", "signup-flow"},
	"backlog": {
		"faas-2fa", "faas-signup", "image-pipeline", "join-barrier", "multi-worker", "queue-autoscaling",
		"reduce-count", "reduce-histogram", "reduce-sum", "video-thumbnailer",
	},
}

// showsItsOutcome checks that the headers of a lab have a number for its result, and none for that of another lab.
func showsItsOutcome(t *testing.T, s Subject, transcript Transcript) {
	if s.Case != 0 { // an incident withholds it
		return
	}

	var headers string
	for _, screen := range transcript.Screens {
		_, frame, _ := strings.Cut(screen, "\n\n")
		header, _, _ := strings.Cut(frame, "\n")
		headers += header + "\n"
	}

	for label, labs := range outcomes {
		shown := regexp.MustCompile("  " + label + ` \d`).MatchString(headers)
		assert.Equal(t, slices.Contains(labs, s.Lab), shown, "%q in:\n%s", label, headers)
	}
}

func TestTheTranscriptsWithAHeaderOrAFooterExist(t *testing.T) {
	var names []string
	for _, s := range slices.Concat(subjects(t), experiments(t)) {
		names = append(names, s.Name())
	}
	assert.Subset(t, names, slices.Concat(withHeader, withFooter))
}
