package cli

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheHelpOpensWithTheDescriptionOfTheReadme(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	require.NoError(t, err)
	_, body, _ := strings.Cut(strings.ReplaceAll(string(readme), "\r\n", "\n"), "# ddsctl\n\n")
	description, _, _ := strings.Cut(body, "\n\n")
	require.NotEmpty(t, description)

	var help strings.Builder
	require.Zero(t, Run(t.Context(), []string{"--help"}, strings.NewReader(""), &help, io.Discard))
	opening, _, _ := strings.Cut(help.String(), "\n\n")
	require.Equal(t, strings.Fields(description), strings.Fields(opening))
}
