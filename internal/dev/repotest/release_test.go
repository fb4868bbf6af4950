package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/supply/program"
)

// releaseConfig is the part of .goreleaser.yaml that decides what lies beside the program in an archive.
type releaseConfig struct {
	Builds []struct {
		Goos   []string `yaml:"goos"`
		Goarch []string `yaml:"goarch"`
		Hooks  struct {
			Post string `yaml:"post"`
		} `yaml:"hooks"`
	} `yaml:"builds"`
	Archives []struct {
		Files []any `yaml:"files"`
	} `yaml:"archives"`
}

// fill fills in a template as goreleaser does for one platform.
func fill(t *testing.T, text string, values map[string]string) string {
	t.Helper()
	parsed, err := template.New("").Option("missingkey=error").Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	var filled strings.Builder
	if err := parsed.Execute(&filled, values); err != nil {
		t.Fatal(err)
	}
	return filled.String()
}

func TestArchivesForOtherSystemsHaveTheLinuxPrograms(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a Unix shell, which Windows and Wine lack")
	}
	t.Chdir(root)
	text, err := os.ReadFile(".goreleaser.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var config releaseConfig
	if err := yaml.Unmarshal(text, &config); err != nil {
		t.Fatal(err)
	}
	if len(config.Builds) != 1 || len(config.Archives) != 1 {
		t.Fatalf("%d builds and %d archives: this test knows one of each", len(config.Builds), len(config.Archives))
	}
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	build, work := config.Builds[0], t.TempDir()
	built := filepath.Join(work, "ddsctl")
	if err := os.WriteFile(built, []byte("a program"), 0o600); err != nil {
		t.Fatal(err)
	}
	var want []string
	for _, system := range build.Goos {
		for _, arch := range build.Goarch {
			if system == "linux" {
				want = append(want, program.BesideName(arch)+program.PackedSuffix)
			}
			hook := fill(t, build.Hooks.Post, map[string]string{"Os": system, "Arch": arch, "Path": built})
			cmd := exec.CommandContext(t.Context(), "bash", "-c", filepath.Join(here, hook))
			cmd.Dir = work
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Fatalf("%s: %v\n%s", hook, err, out)
			}
		}
	}
	for _, system := range build.Goos {
		var found []string
		for _, entry := range config.Archives[0].Files {
			file, ok := entry.(map[string]any)
			if !ok || file["dst"] != nil {
				continue // it is not beside the program
			}
			matches, err := filepath.Glob(filepath.Join(work, fill(t, file["src"].(string), map[string]string{"Os": system})))
			if err != nil {
				t.Fatal(err)
			}
			for _, match := range matches {
				found = append(found, filepath.Base(match))
			}
		}
		slices.Sort(found)
		if system == "linux" && len(found) > 0 || system != "linux" && !slices.Equal(found, want) {
			t.Errorf("the archives for %s have %v beside the program, want %v", system, found, want)
		}
	}
}

// apt and dnf install every stronger relation than a suggestion, and remove an engine that conflicts with it.
func TestPackagesOnlySuggestAnEngine(t *testing.T) {
	t.Chdir(root)
	var config struct {
		Packages []map[string]any `yaml:"nfpms"`
	}
	require.NoError(t, yaml.Unmarshal([]byte(read(t, ".goreleaser.yaml")), &config))
	require.Len(t, config.Packages, 1)
	formats := []any{config.Packages[0]}
	for _, override := range config.Packages[0]["overrides"].(map[string]any) {
		formats = append(formats, override)
	}
	for _, keys := range formats {
		require.Contains(t, keys, "suggests")
		for _, relation := range []string{"dependencies", "recommends", "conflicts", "replaces", "provides"} {
			require.NotContains(t, keys, relation)
		}
	}
}

func TestTheCaskLeavesItsPlaceholderToHomebrew(t *testing.T) {
	t.Chdir(root)
	var config struct {
		Casks []map[string]any `yaml:"homebrew_casks"`
	}
	require.NoError(t, yaml.Unmarshal([]byte(read(t, ".goreleaser.yaml")), &config))
	require.Len(t, config.Casks, 1)
	require.NotContains(t, config.Casks[0], "hooks", "they become stanzas that Homebrew has deprecated")
	require.Contains(t, fill(t, config.Casks[0]["custom_block"].(string), nil), `"{{staged_path}}/ddsctl"`)
}
