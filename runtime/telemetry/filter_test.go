package telemetry_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func snapshotWith(text string) telemetry.Snapshot {
	targets := []telemetry.TargetTraffic{{Target: text}}
	return telemetry.Snapshot{
		Nodes: []telemetry.Node{{Name: "web", Series: []telemetry.Series{{Labels: map[string]string{"dsn": text}}}}},
		Links: []telemetry.Link{{From: "web"}, {From: "db", Requests: &telemetry.Requests{
			Operations: []telemetry.Operation{{Name: text}}, Topics: []telemetry.Topic{{Name: text}},
		}}},
		Traffic:   []telemetry.Traffic{{Target: text, Targets: targets, Steady: &telemetry.Steady{Targets: targets}}},
		Faults:    []telemetry.Fault{{Detail: text, Refused: text}},
		Events:    []telemetry.Event{{Text: text}},
		Sources:   []telemetry.Source{{Text: text}},
		Exchanges: []telemetry.Exchange{{Operation: text, Name: text, Target: text}},
	}
}

func TestAFilteredSnapshotHasNoSecretAndTheOriginalStays(t *testing.T) {
	const text = "GET /hooks/nightingale"
	var secrets redact.Filter
	secrets.AddSecret("nightingale")
	original := snapshotWith(text)

	require.Equal(t, snapshotWith(strings.Replace(text, "nightingale", redact.Mask, 1)), original.Filtered(&secrets))
	require.Equal(t, snapshotWith(text), original)
	require.Equal(t, original, original.Filtered(nil))
}
