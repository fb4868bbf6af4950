package cataloguetest

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// Fluentd takes the first unit that it knows from a duration and ignores the rest, so it reads 500ms as 500 minutes.
func TestFluentdsDurationsAreInSeconds(t *testing.T) {
	config, err := os.ReadFile("ch04-adapters/log-normalizer/fluent.conf")
	require.NoError(t, err)
	durations := regexp.MustCompile(`(?m)^\s*\w+_(?:interval|wait|timeout) (.*)$`).FindAllSubmatch(config, -1)
	require.NotEmpty(t, durations)
	for _, d := range durations {
		require.Regexp(t, `^(\d+s|\d+(\.\d+)?)$`, string(d[1]), "%s", d[0])
	}
}
