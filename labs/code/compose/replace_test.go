package compose_test

import (
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// replacing loads a project in which the file new replaces another one, and returns its service web.
func replacing(t *testing.T, text, file string) (types.ServiceConfig, error) {
	dir := folder(t, map[string]string{
		"compose.yaml": text, "new": "MODE=new\n", ".env": "MODE=old\n", "site/version": "MODE=old\n",
		"site/Dockerfile": "FROM scratch\n", "base.yaml": "services: {web: {image: a}}",
	})
	in := compose.Input{Dir: dir, Replace: map[string]string{file: "new"}}
	loaded, err := compose.Load(t.Context(), in, compose.Options{})
	if err != nil {
		return types.ServiceConfig{}, err
	}
	return loaded.Project.Services["web"], nil
}

func TestAReplacementReachesTheVariablesOfAService(t *testing.T) {
	for file, text := range map[string]string{
		".env":         `services: {web: {image: a, environment: {MODE: "${MODE}"}}}`,
		"site/version": `services: {web: {image: a, env_file: site/version}}`,
	} {
		web, err := replacing(t, text, file)
		require.NoError(t, err, file)
		require.Equal(t, "new", *web.Environment["MODE"], file)
	}
}

func TestAReplacementIsMountedInPlaceOfItsOriginal(t *testing.T) {
	for _, mount := range []string{"./site/version:/app/version:ro", "./site:/app:ro"} {
		web, err := replacing(t, "services: {web: {image: a, volumes: ['"+mount+"']}}", "site/version")
		require.NoError(t, err, mount)

		last := web.Volumes[len(web.Volumes)-1]
		require.Equal(t, "new:/app/version", filepath.Base(last.Source)+":"+last.Target)
		require.True(t, last.ReadOnly)
	}
}

func TestAReplacementReachesABuild(t *testing.T) {
	web, err := replacing(t, "services: {web: {build: site}}", "site/version")
	require.NoError(t, err)
	original := filepath.Join(web.Build.Context, "version")
	require.Equal(t, "new", filepath.Base(extension.Replacements(web.Build)[original]))
}

func TestAReplacementWithoutEffectIsRefused(t *testing.T) {
	for _, c := range []struct{ text, file, want string }{
		{"services: {web: {image: a}}", "site/version", "cannot replace site/version: no service would get new"},
		{"services: {web: {build: site}}", "site/misspelt", "cannot replace site/misspelt"},
		{"services: {web: {image: a, volumes: ['./site:/app']}}", "site/misspelt", "cannot replace site/misspelt"},
		{"services: {web: {image: a, volumes: ['.:/app', /app/site]}}", "site/version", "cannot replace site/version"},
		{"include: [base.yaml]", "base.yaml", "put the change into the variant's `compose` file"},
		{"services: {web: {extends: {file: base.yaml, service: web}}}", "base.yaml", "a variant cannot replace"},
	} {
		_, err := replacing(t, c.text, c.file)
		require.ErrorContains(t, err, c.want, c.text)
	}
}
