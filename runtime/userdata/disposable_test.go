package userdata

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestAVolumeThatAReleaseMarkedBecauseOfAGuideHoldsData(t *testing.T) {
	marked := func(value string) map[string]string {
		return map[string]string{engine.LabelLab: "shop", engine.LabelSource: "/shop", LabelDisposable: value}
	}
	for name, test := range map[string]struct {
		volume, node string
		holdsData    bool
	}{
		"running":           {volume: "true", node: "true", holdsData: true},
		"kept":              {volume: "true", holdsData: true},
		"declared since":    {volume: "true", node: declared},
		"declared and kept": {volume: declared},
	} {
		state := engine.State{Volumes: []engine.Volume{{Name: "shop_data", Key: "data", Labels: marked(test.volume)}}}
		if test.node != "" {
			state.Containers = []engine.Container{{Labels: marked(test.node)}}
		}
		require.Equal(t, test.holdsData, len(Volumes(state)) > 0, name)
	}
}
