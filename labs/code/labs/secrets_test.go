package labs_test

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// secretCase is a project with the service web, and a text that it logs.
type secretCase struct {
	Name        string            `yaml:"name"`
	Dotenv      string            `yaml:"dotenv"`   // the text of .env
	EnvFile     string            `yaml:"env_file"` // the text of the service's env_file
	Secret      string            `yaml:"secret"`   // the text of a Compose secret
	Configs     map[string]string `yaml:"configs"`  // the texts of Compose configs, by the names of their files
	Mounted     map[string]string `yaml:"mounted"`  // the texts of files in a mounted folder, by their names
	Shell       map[string]string `yaml:"shell"`    // the user's own variables
	Environment map[string]string `yaml:"environment"`
	Command     []string          `yaml:"command"`
	Image       string            `yaml:"image"`
	Workload    map[string]any    `yaml:"workload"`

	Line string `yaml:"line"`
	// Want is the filtered Line. Instead, Hidden can list what it must not contain. Without both, Line must not change.
	Want   string   `yaml:"want"`
	Hidden []string `yaml:"hidden"`
	Kept   []string `yaml:"kept"` // with Hidden: what it must still contain
}

func (c secretCase) open(t *testing.T) *labs.Lab {
	t.Helper()
	encoded := func(value any) string {
		text, err := yaml.MarshalWithOptions(value, yaml.JSON())
		require.NoError(t, err)
		return string(text)
	}

	web := map[string]any{
		"image": cmp.Or(c.Image, "ddsctl/python"), "environment": c.Environment, "command": c.Command,
		"env_file": "web.env", "secrets": []string{"s"}, "volumes": []string{"./app:/app"},
	}
	files := map[string]string{".env": c.Dotenv, "web.env": c.EnvFile, "secret.txt": c.Secret}
	for name, text := range c.Mounted {
		files[filepath.Join("app", name)] = text
	}
	configs := map[string]any{}
	for name, text := range c.Configs {
		files[name], configs[name] = text, map[string]string{"file": name}
	}
	web["configs"] = append([]string{}, slices.Sorted(maps.Keys(configs))...)

	files["compose.yaml"] = encoded(map[string]any{
		"name": "shop", "services": map[string]any{"web": web}, "configs": configs,
		"secrets": map[string]any{"s": map[string]string{"file": "secret.txt"}},
	})
	if c.Workload != nil {
		c.Workload["name"] = "users"
		files["lab.yaml"] = encoded(map[string]any{"version": 1, "title": "shop", "workloads": []any{c.Workload}})
	}

	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "app"), 0o700))
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	for name, value := range c.Shell {
		t.Setenv(name, value)
	}

	lab, err := labs.Open(t.Context(), dir, labs.Options{Environment: c.Shell})
	require.NoError(t, err)
	return lab
}

func TestTheFilterHidesAProjectsSecretsAndNothingElse(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "secrets*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)

	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		var cases []secretCase
		require.NoError(t, yaml.UnmarshalWithOptions(text, &cases, yaml.Strict()))

		for _, c := range cases {
			t.Run(c.Name, func(t *testing.T) {
				secrets := c.open(t).Secrets()
				got := secrets.Text(c.Line)

				if c.Hidden == nil {
					require.Equal(t, cmp.Or(c.Want, c.Line), got)
				}
				for _, secret := range c.Hidden {
					require.Contains(t, c.Line, secret)
					require.NotContains(t, got, secret)
				}
				for _, text := range c.Kept {
					require.Contains(t, got, text)
				}
				require.Equal(t, got, secrets.Text(got), "a text may pass the filter twice")
			})
		}
	}
}

func TestTheFilterChangesNothingThatTheCatalogueShows(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)

	for _, e := range entries {
		lab, err := labs.Open(t.Context(), e.Slug, labs.Options{})
		require.NoError(t, err)
		recording, err := os.ReadFile(filepath.Join("../../../testdata/recordings", e.Slug+".txt"))
		require.NoError(t, err)

		secrets := lab.Secrets()
		for line := range strings.Lines(lab.Guide() + string(recording)) {
			require.Equal(t, line, secrets.Values(line), e.Slug)
		}
	}
}
