package ddstest

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFaultCanBeCopiedFromACommandLine(t *testing.T) {
	for _, text := range []string{"delay api->db --delay 200ms", "delay  'api->db' --delay=200ms"} {
		spec, err := parseFault(text)
		require.NoError(t, err)
		require.Equal(t, []string{"api->db"}, spec.Targets)
		require.Equal(t, "200ms", spec.Params["delay"])
	}
	spec, err := parseFault(`request api->db --action error --operation 'POST /charge' --body='{"why": "full"}'`)
	require.NoError(t, err)
	require.Equal(t, "POST /charge", spec.Params["operation"])
	require.JSONEq(t, `{"why": "full"}`, spec.Params["body"])
	_, err = parseFault("")
	require.Error(t, err)
	_, err = parseFault("request api->db --action error --operation 'POST /charge")
	require.ErrorContains(t, err, "missing closing quote")
}
