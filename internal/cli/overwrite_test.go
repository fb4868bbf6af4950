package cli

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// writers has command lines that end with an output, and the inputs that they must not take for it.
var writers = map[string]string{
	"traffic run URL -f w.yaml -n 1 --csv":               "w.yaml rows.csv ./data/../rows.csv",
	"traffic run URL -f w.yaml -n 1 --html":              "w.yaml rows.csv",
	"traffic run URL --body @body.json -n 1 --csv":       "body.json",
	"traffic run URL -f tls.yaml -n 1 --csv":             "ca.pem",
	"scenario report run.json --html":                    "run.json",
	"scenario measure s.yaml --out":                      "s.yaml",
	"dash --replay recording.txt --snapshot":             "recording.txt",
	"dash --replay recording.txt --record":               "recording.txt",
	"explore . --simulated --compare before.json --html": "before.json",
	"explore . --simulated --model m.yaml --html":        "m.yaml",
	"explore . --simulated --html":                       labFiles,
	"image export . --file":                              labFiles + " variant.yaml",
	"class export --data data --file":                    "data/links.json data/etcd/member/db",
	"class assign sharded-redis --data data --file":      "data/links.json data/etcd/member/db",
	"lab test . --record":                                labFiles,
	"class backup --data data":                           "data/links.json data/etcd/member/db data/tls/key.pem",
}

const labFiles = "compose.yaml included.yaml .env a.env a.conf mounted.conf lab.yaml answers.yaml guide.md rows.csv"

// inInputs makes a folder with the inputs of all writers the current one.
func inInputs(t *testing.T) {
	inLab(t, "")
	t.Setenv("DOCKER_HOST", "unix://"+filepath.Join(t.TempDir(), "no-engine.sock"))
	t.Setenv("DDSCTL_CLASS_LINK", "")
	var run strings.Builder
	require.NoError(t, record.Record{Version: record.Version, Scenario: "s"}.Encode(&run))
	files := map[string]string{
		"compose.yaml": "include: [included.yaml]\nconfigs: {c: {file: a.conf}}\n" +
			"services: {a: {image: a, env_file: a.env, configs: [c], volumes: ['./mounted.conf:/m', '.:/app']}}",
		"lab.yaml": "version: 1\ntitle: t\nanswers: answers.yaml\nvariants: {v: {compose: variant.yaml}}\n" +
			"workloads: [{target: 'http://a/{user}', csv: rows.csv}]",
		"included.yaml": "services: {b: {image: b}}", "rows.csv": "user\nada\n", "run.json": run.String(),
		"w.yaml":   "{csv: rows.csv, mix: [{path: '/{user}', expect_status: [404]}]}",
		"tls.yaml": "tls: {ca_file: ca.pem}",
		"s.yaml":   "version: 1\ntitle: t\nlab: .\nphases: [{name: a, for: 1s}]", "before.json": `{"outcomes": []}`,
	}
	for _, inputs := range writers {
		for name := range strings.FieldsSeq(inputs) {
			if _, err := os.Stat(name); err != nil && files[filepath.Base(name)] == "" {
				files[name] = "A=1\n"
			}
		}
	}
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
}

func requireRefused(t *testing.T, command, input string, stdin io.Reader) {
	t.Helper()
	before, err := os.ReadFile(input)
	require.NoError(t, err)
	var out strings.Builder
	code := Run(t.Context(), words(t, command), stdin, &out, &out)
	require.Contains(t, out.String(), "would overwrite", command)
	require.Equal(t, exit.Usage, code, command)
	after, err := os.ReadFile(input)
	require.NoError(t, err)
	require.Equal(t, string(before), string(after), command)
}

func TestNoCommandOverwritesOneOfItsInputs(t *testing.T) {
	inInputs(t)
	for command, inputs := range writers {
		for input := range strings.FieldsSeq(inputs) {
			requireRefused(t, command+" "+input, input, nil)
		}
	}
}

func TestAnInputIsRecognizedUnderAnotherName(t *testing.T) {
	inInputs(t)
	require.NoError(t, os.Link("recording.txt", "hard.txt"))
	requireRefused(t, "dash --replay recording.txt --snapshot hard.txt", "recording.txt", nil)
	ostest.Symlink(t, "recording.txt", "soft.txt")
	requireRefused(t, "dash --replay recording.txt --snapshot soft.txt", "recording.txt", nil)
	requireRefused(t, "dash --replay soft.txt --snapshot recording.txt", "recording.txt", nil)

	file, err := os.Open("w.yaml")
	require.NoError(t, err)
	defer file.Close()
	requireRefused(t, "traffic run URL -f - -n 1 --csv w.yaml", "w.yaml", file)
}

func TestAnEarlierOutputIsReplaced(t *testing.T) {
	inInputs(t)
	outputs := map[string]string{
		"traffic run URL -f w.yaml -n 1 --timeout 1m --csv": "out.csv",
		"scenario report run.json --html":                   "out.html",
	}
	if runtime.GOOS != "windows" { // which allows no colon in a name
		outputs["traffic run URL -f w.yaml -n 1 --timeout 1m --html"] = "12:00.html"
	}
	for command, output := range outputs {
		require.NoError(t, os.WriteFile(output, []byte("earlier"), 0o600))
		var out strings.Builder
		require.Zero(t, Run(t.Context(), words(t, command+" "+output), nil, &out, &out), out.String())
		text, err := os.ReadFile(output)
		require.NoError(t, err)
		require.NotEqual(t, "earlier", string(text), command)
	}
	// These go on until they need an engine or a class. The lab mounts the folder with the output.
	require.NoError(t, os.WriteFile("data/backup.db", nil, 0o600))
	for _, command := range []string{"image export . --file out.csv", "class backup --data data data/backup.db"} {
		require.NotContains(t, failure(t.Context(), t, command, nil), "overwrite")
	}
}

// A new flag that names an output needs a call of overwrite.Check, and a line in writers.
func TestEveryFlagForAnOutputIsAmongTheWriters(t *testing.T) {
	others := []string{
		"scenario run --out", "scenario simulate --out", // each run gets a new folder
		"class source --dir",         // refuses a folder that is not empty
		"explore --save",             // never replaces a file
		"class export --evidence",    // writes LAB/EXERCISE/STUDENT.json, and reads no such file
		"scenario report --pictures", // checks each picture
		"tap --diagram",              // needs a running lab: see the script lifecycle.txtar
		"class submit --file",        // needs a student who has joined a class
	}
	const verbFirst = `\b(write|save|record)\b.*\b(file|folder|diagram)\b`
	output := regexp.MustCompile(verbFirst + `|^(file|folder) (to write|to save|for scenarios)`)
	var walk func(cmd *cobra.Command)
	walk = func(cmd *cobra.Command) {
		name := strings.TrimPrefix(cmd.CommandPath(), "ddsctl ")
		if name == "node" {
			return
		}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			tested := slices.Contains(others, name+" --"+f.Name)
			for command := range writers {
				tested = tested || strings.HasPrefix(command, name+" ") && strings.HasSuffix(command, " --"+f.Name)
			}
			if f.Value.Type() == "string" {
				require.Equal(t, output.MatchString(f.Usage), tested, "%s --%s: %s", name, f.Name, f.Usage)
			}
		})
		for _, sub := range cmd.Commands() {
			walk(sub)
		}
	}
	walk(Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard))))
}
