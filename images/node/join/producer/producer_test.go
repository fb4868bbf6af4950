package producer

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTheFieldRecordedTellsANewPartFromAKnownOne(t *testing.T) {
	ok := &http.Response{StatusCode: http.StatusOK}
	for body, want := range map[string]string{
		`{"recorded":true}`:                  "recorded",
		`{"recorded":true,"complete":false}`: "recorded",
		`{"recorded":false}`:                 "known",
	} {
		outcome, err := outcomeOf(ok, []byte(body))
		require.NoError(t, err)
		require.Equal(t, want, outcome, body)
	}

	_, err := outcomeOf(ok, []byte("<html>"))
	require.ErrorContains(t, err, "no receipt")
}
