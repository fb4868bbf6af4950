package console

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestAFirstBuildSaysOnceHowLongItTakes(t *testing.T) {
	shown := func(events ...engine.ImageProgress) string {
		var out strings.Builder
		p := output.NewProgress(&out, output.Terminal{})
		show := Steps(p)
		for _, e := range events {
			show.Image(e)
		}
		p.Close()
		return out.String()
	}
	text := shown(
		engine.ImageProgress{Image: "debian:trixie-slim", Stage: engine.StageBootstrap},
		engine.ImageProgress{Image: "ddsctl/node", Stage: engine.StageBuild},
		engine.ImageProgress{Image: "ddsctl/redis", Stage: engine.StageBuild, Text: "step 1"},
		engine.ImageProgress{Image: "ddsctl/redis", Stage: engine.StageBuild, Text: "step 2"},
		engine.ImageProgress{Image: "ddsctl/twemproxy", Stage: engine.StageBuild},
	)
	require.Regexp(t, `(?s)base image.*minute.*Go compiles.*minute.*each image.*minute`, text)
	require.Equal(t, 3, strings.Count(text, "first start"), text)

	require.NotContains(t, shown(
		engine.ImageProgress{Image: "ddsctl/node", Stage: engine.StageImport},
		engine.ImageProgress{Image: "ddsctl/redis", Stage: engine.StageReady, Text: "present"},
		engine.ImageProgress{Image: "shop-app", Stage: engine.StageBuild},
	), "minute", "nothing is known about the user's own builds")
}
