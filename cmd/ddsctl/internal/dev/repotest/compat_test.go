package repotest

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/base/system/ostest"
)

const (
	publicSource = `package pub
import hidden "example.org/m/internal/PLACE"
type Canvas = hidden.TYPE
type Options struct{ Sizes map[string]*hidden.Size }
const Most = hidden.Most
func Draw(hidden.Writer) Canvas { return Canvas{} }
`
	privateSource = `package hidden
type TYPE struct{ Width int; Inks []Ink; cells int }
func (c TYPE) Copy() TYPE { return c }
type Ink struct{ Red int }
type Size struct{ Bytes int }
type Writer interface{ Write() }
type Unreached struct{ Any int }
const Most = 3
`
)

// smallModule writes a module whose public package uses a private one, and returns its folder.
func smallModule(t *testing.T, place, typeName string, edit ...string) string {
	dir := t.TempDir()
	names := strings.NewReplacer("PLACE", place, "TYPE", typeName)
	for name, text := range map[string]string{
		"go.mod":                   "module example.org/m\n\ngo 1.24\n",
		"pub/pub.go":               publicSource,
		"internal/PLACE/hidden.go": strings.NewReplacer(edit...).Replace(privateSource),
	} {
		name = filepath.Join(dir, names.Replace(name))
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(names.Replace(text)), 0o600))
	}
	return dir
}

// compatTool returns the path of the program behind make compat.
func compatTool(t *testing.T) string {
	if os.Getenv("DDSCTL_COMPAT_TEST") == "" {
		t.Skip("builds a maintainers' tool: make compat")
	}
	ostest.NeedsUnix(t, "a Unix shell")
	tool, err := exec.CommandContext(t.Context(), root+"/.ci/tool", "compat").Output()
	require.NoError(t, err)
	return strings.TrimSpace(string(tool))
}

func TestCompatFollowsPublicNamesIntoPrivatePackages(t *testing.T) {
	tool := compatTool(t)
	released := smallModule(t, "cell", "Canvas")
	for _, c := range []struct{ old, edited, want string }{
		{"cells int", "Height int", "1 packages keep every exported name"},
		{"Any int", "", "1 packages keep every exported name"},
		{"Width int;", "", "Canvas.Width: removed"},
		{"Red int", "Red string", "Ink.Red: changed from int to string"},
		{"Bytes int", "", "Size.Bytes: removed"},
		{"Copy()", "Copy(int)", "Canvas.Copy: changed"},
		{"(c TYPE) Copy() TYPE { return c", "(c *TYPE) Copy() TYPE { return *c", "no longer a method of a value"},
		{"Write()", "Write(); Close()", "Writer.Close: added"},
		{"Most = 3", "Most = 4", "Most: value changed"},
	} {
		for place, typeName := range map[string]string{"cell": "Canvas", "draw/cell": "Canvas", "draw": "Surface"} {
			cmd := exec.CommandContext(t.Context(), tool, released)
			cmd.Dir = smallModule(t, place, typeName, c.old, c.edited)
			out, err := cmd.CombinedOutput()
			require.Contains(t, string(out), c.want, "in internal/%s", place)
			require.Equal(t, strings.Contains(c.want, "keep every"), err == nil, "%s", out)
		}
	}
}

func TestCompatRefusesNewNamesExceptInFormatsAndInItsList(t *testing.T) {
	tool := compatTool(t)
	released := smallModule(t, "cell", "Canvas")
	const format = "type Page struct{ Kinds []Kind `json:\"kinds\"` }; type Kind string; const Plain Kind = \"plain\";"
	for name, c := range map[string]struct {
		file, source string   // of a new file
		edit         []string // of the private package
		list         string
		want         string // "" if the change is accepted
	}{
		"function":          {source: "func Fill() {}", want: "pub: Fill: is a new exported name"},
		"constant":          {source: "const Least = 1", want: "pub: Least: is a new"},
		"interface":         {source: "type Copier interface{ Copy() }", want: "pub: Copier: is a new"},
		"method":            {source: "func (Options) Check() {}", want: "pub: Options.Check: is a new"},
		"package":           {file: "other/new.go", source: "var Any int", want: "other: Any: is a new"},
		"private package":   {file: "pub/internal/new.go", source: "var Any int"},
		"private name":      {source: "func (Options) check() {}"},
		"reached field":     {edit: []string{"Red int", "Red, Blue int"}, want: "pub: Ink.Blue: is a new"},
		"unreached field":   {edit: []string{"Any int", "Any, More int"}},
		"key":               {edit: []string{"Red int", "Red int; Blue int `yaml:\"blue\"`"}},
		"field without key": {edit: []string{"Red int", "Red int; Blue int `json:\"-\"`"}, want: "Ink.Blue: is a new"},
		"format":            {source: format + "func (Options) MarshalText() ([]byte, error) { return nil, nil }"},
		"beside a format":   {source: format + "func Read() Page { return Page{} }", want: "pub: Read: is a new"},
		"listed name":       {source: "func Fill() {}", list: "pub.Fill users need it"},
		"listed package":    {source: "func Fill() {}", list: "pub users import it"},
		"another is listed": {source: "func Fill() {}", list: "pub.Fil users need it", want: "pub: Fill: is a new"},
		"no reason":         {source: "func Fill() {}", list: "pub.Fill", want: "write the reason after pub.Fill"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := smallModule(t, "cell", "Canvas", c.edit...)
			file := filepath.Join(dir, cmp.Or(c.file, "pub/new.go"))
			require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o700))
			require.NoError(t, os.WriteFile(file, []byte("package pub\n"+c.source), 0o600))
			require.NoError(t, os.WriteFile(filepath.Join(dir, "additions"), []byte(c.list), 0o600))
			cmd := exec.CommandContext(t.Context(), tool, "-additions", "additions", released)
			cmd.Dir = dir
			out, err := cmd.CombinedOutput()
			require.Contains(t, string(out), cmp.Or(c.want, "keep every exported name"))
			require.Equal(t, c.want == "", err == nil, "%s", out)
		})
	}
}
