package export_test

import (
	"encoding/json"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// texts generates strings from any characters, and from the pieces that mean something in one of the formats.
func texts() *rapid.Generator[string] {
	pieces := append(strings.Fields(`$ $$ $(A) ${A} ( # : - ? , ' " \ \n \N | > [ ] { } & &amp; #35; * _ ~ % %% <b> <br/> ! @ = << --- ... a B
		yes No on y null true 1 0o7 0x1F 0b1 010 1_000 1e3 .5 .inf 12:30 2026-01-02 fa:fa-car 1.`),
		"`", "\n", "\n", "\n", " ", " ", "  ", "\t", "\r", "\r\n", "\x00", "\x1b", "\x7f", "\u0085", "\u00a0", "\u2028", "\ufeff", "\uffff", "😀")
	return rapid.Custom(func(t *rapid.T) string {
		return strings.Join(rapid.SliceOfN(rapid.OneOf(rapid.SampledFrom(pieces), rapid.SampledFrom(pieces), rapid.StringN(0, 3, -1)), 0, 6).Draw(t, "pieces"), "")
	})
}

func openCompose(t *testing.T, text string, variables map[string]string) *labs.Lab {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(text), 0o600))
	lab, err := labs.Open(t.Context(), dir, labs.Options{Environment: variables})
	require.NoError(t, err, text)
	return lab
}

func exported(t require.TestingT, lab *labs.Lab, as export.Format) string {
	text, err := textOf(lab, as)
	require.NoError(t, err)
	return string(text)
}

func TestAComposeExportLoadsWithTheSameTexts(t *testing.T) {
	lab := openCompose(t, `
services:
  app:
    image: nginx
    environment: {A: "\n  one\n    two\n", B: "\n    deep\n  less\n"}
    labels: {cost$: $$5}
    configs: [greeting]
configs:
  greeting: {environment: GREETING}`, map[string]string{"GREETING": "hello $USER"})
	again := openCompose(t, exported(t, lab, export.Compose), nil)
	app := again.Project.Services["app"]
	require.Equal(t, types.Mapping{"A": "\n  one\n    two\n", "B": "\n    deep\n  less\n"}, app.Environment.ToMapping())
	require.Equal(t, types.Labels{"cost$": "$5"}, app.Labels)
	require.Equal(t, "hello $USER", again.Project.Configs["greeting"].Content)
}

// expanded returns what a container gets for a word: Kubernetes reduces $$ to $, and replaces $(NAME).
func expanded(word string) string {
	return regexp.MustCompile(`\$\$|\$\([^)]*\)`).ReplaceAllStringFunc(word, func(found string) string {
		if found == "$$" {
			return "$"
		}
		return "a variable"
	})
}

// The exports are read with the parser of Kubernetes, which is another one than the export uses, and follows YAML 1.1.
func TestEveryStringSurvivesComposeAndKubernetes(t *testing.T) {
	lab := openCompose(t, "{services: {app: {image: a, configs: [c]}}, configs: {c: {content: x}}}", nil)
	property.Check(t, func(t *rapid.T) {
		words, key := rapid.SliceOfN(texts(), 20, 20).Draw(t, "words"), "K"+texts().Draw(t, "key")
		value, content := texts().Draw(t, "value"), texts().Filter(func(s string) bool { return s != "" }).Draw(t, "content")
		app := lab.Project.Services["app"]
		app.Command, app.Environment = words, types.MappingWithEquals{key: &value}
		lab.Project.Services["app"], lab.Title = app, texts().Draw(t, "title")
		lab.Contents = map[string][]byte{plan.ConfigKey("c"): []byte(content)}
		same := func(text string, read func(string) string, command []string, environment map[string]string) {
			for i := range command {
				command[i] = read(command[i])
			}
			require.Equal(t, words, command, text)
			require.Contains(t, environment, key, text)
			require.Equal(t, value, read(environment[key]), text)
		}

		text := exported(t, lab, export.Compose)
		var project struct {
			Services map[string]struct {
				Command     []string
				Environment map[string]string
			}
			Configs map[string]struct{ Content string }
		}
		decode(t, text, &project)
		interpolated := func(word string) string {
			word, err := template.Substitute(word, func(string) (string, bool) { return "a variable", true })
			require.NoError(t, err)
			return word
		}
		same(text, interpolated, project.Services["app"].Command, project.Services["app"].Environment)
		require.Equal(t, content, interpolated(project.Configs["c"].Content))

		text = exported(t, lab, export.Kubernetes)
		documents := regexp.MustCompile(`(?m)^---\n`).Split(text, -1)
		var config corev1.ConfigMap
		var deployment appsv1.Deployment
		decode(t, documents[0]+documents[1], &config)
		decode(t, documents[3], &deployment)
		c := deployment.Spec.Template.Spec.Containers[0]
		same(text, expanded, c.Args, map[string]string{c.Env[0].Name: c.Env[0].Value})
		require.Equal(t, content, config.Data["content"])
	})
}

// decode reads YAML like kubectl, for which a number or a boolean is not a string.
func decode(t require.TestingT, text string, into any) {
	converted, err := yaml.YAMLToJSONStrict([]byte(text))
	require.NoError(t, err, text)
	require.NoError(t, json.Unmarshal(converted, into), text)
}

func TestTextStaysTextInDrawings(t *testing.T) {
	lab := openCompose(t, "services: {a: {image: a}, b: {image: b}}", nil)
	property.Check(t, func(t *rapid.T) {
		title, role, label := texts().Draw(t, "title"), "r"+texts().Draw(t, "role"), strings.TrimSpace(texts().Draw(t, "label")+"l")
		lab.Title, lab.Format = title, &format.Lab{Services: map[string]format.Service{"a": {Kind: "a", Role: role}},
			Links: []format.Link{{From: "a", To: "b", Label: label}}}

		text := exported(t, lab, export.Mermaid)
		parts := regexp.MustCompile(`^---\n(.*)\n---\nflowchart LR\n  n0\["a<br/><small>(.*)</small>"\]\n  n1.*\n  n0 -->\|"(.*)"\| n1\n$`).FindStringSubmatch(text)
		require.NotNil(t, parts, text)
		var head struct{ Title string }
		decode(t, parts[1], &head)
		require.Equal(t, []string{title, role, label}, []string{head.Title, readMermaid(t, parts[2]), readMermaid(t, parts[3])})

		var labels []string
		for _, found := range regexp.MustCompile(`(?s)(label=)?"((?:[^"\\]|\\.)*)"`).FindAllStringSubmatch(exported(t, lab, export.Dot), -1) {
			if found[1] != "" {
				labels = append(labels, html.UnescapeString(regexp.MustCompile(`(?s)\\.`).ReplaceAllStringFunc(found[2], func(escape string) string {
					return map[string]string{`\\`: `\`, `\"`: `"`, `\n`: "\n"}[escape]
				})))
			}
		}
		require.Equal(t, []string{title, "a\n" + role, "b", label}, labels)
	})
}

// readMermaid decodes the entity codes of a text that must not contain markup.
func readMermaid(t require.TestingT, text string) string {
	entity := regexp.MustCompile(`#\w+;`)
	require.NotRegexp(t, "[\"<>&#`*\\\\\r]|\\$\\$|%%|fa:fa-|(^| )_", entity.ReplaceAllString(text, "x"))
	return entity.ReplaceAllStringFunc(text, func(code string) string {
		if n, err := strconv.ParseInt(code[1:len(code)-1], 10, 32); err == nil {
			return string(rune(n))
		}
		return html.UnescapeString("&" + code[1:])
	})
}

func TestWhatAnExportCannotContainIsNamedInItsComment(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"compose.yaml": "{services: {app: {image: a, configs: [c], environment: [A]}}, configs: {c: {file: ./empty}}}", "empty": "",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	lab, err := labs.Open(t.Context(), dir, labs.Options{Environment: map[string]string{"A": "K\xe4se"}})
	require.NoError(t, err)
	text := exported(t, lab, export.Compose)
	require.Contains(t, text, "# - the config c is empty, so it remains the file empty\n")
	require.Contains(t, text, "A: !!binary S+RzZQ==")
	require.Contains(t, exported(t, lab, export.Kubernetes), "# - app: the value of A is not UTF-8")
}
