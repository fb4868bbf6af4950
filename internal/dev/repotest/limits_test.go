package repotest

import (
	"go/token"
	"go/types"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// TestTheReferenceListsTheLimitsOfTheCode compares the tables of the manual with the code, in both directions.
func TestTheReferenceListsTheLimitsOfTheCode(t *testing.T) {
	t.Chdir(root)
	shared := map[userfile.Limit]string{ // by the first words of the row
		userfile.Text: "`lab.yaml`", userfile.Compose: "a Compose file", userfile.Workload: "a workload",
		userfile.Data: "a request body", userfile.Recording: "a recording", userfile.Line: "a line of a recording",
		userfile.Depth: "levels", userfile.Keys: "keys of", userfile.Path: "bytes of all keys",
		userfile.Documents: "documents", userfile.Entries: "entries, with", userfile.ComposeEntries: "entries of a Compose",
		userfile.Symbols: "symbols such as", userfile.Expansion: "text of",
		userfile.Defaults: "variables with a default", userfile.Variables: "lines and `$`",
		userfile.Rows: "lines of a workload", userfile.RowSize: "length of a line", userfile.Columns: "cells of a line",
		userfile.Services: "services of", userfile.Replicas: "replicas of", userfile.Nodes: "nodes of",
		userfile.Links: "links between",
	}
	require.Panics(t, func() { userfile.Limit(len(shared)).Max() }, "a limit of package userfile is missing above")
	want := map[string]int64{
		"a lab that `lab init`":          constant(t, "labs/code/internal/labfile", "maxCopied"),
		"the source files of a program":  constant(t, "internal/learn/implement", "maxSource"),
		"submitted source of a task":     constant(t, "scenarios/exercise", "MaxSource"),
		"ports in one range":             constant(t, "labs/code/compose", "maxRange"),
		"submitted evidence, compressed": constant(t, "internal/class", "MaxEvidenceBytes"),
		"submitted evidence, unpacked":   constant(t, "internal/class", "maxUnpacked"),
		"a student list":                 constant(t, "internal/class/roster", "MaxFile"),
		"size of a workbook":             constant(t, "internal/class/roster", "maxUnpacked"),
		"lines or rows":                  constant(t, "internal/class/roster", "maxRows"),
		"columns":                        constant(t, "internal/class/roster", "maxColumns"),
		"sheets":                         constant(t, "internal/class/roster", "maxSheets"),
		"students":                       constant(t, "internal/class", "MaxListed"),
		"a student's work file":          constant(t, "internal/class/classfile", "maxWork"),
		"submissions in a work file":     constant(t, "internal/class/classfile", "maxSubmissions"),
		"the class file":                 constant(t, "internal/class/classfile", "maxClass"),
		"a ZIP archive":                  constant(t, "internal/class/intake", "maxArchive"),
		"files and folders":              constant(t, "internal/class/intake", "maxEntries"),
		"an archive inside it":           constant(t, "internal/class/intake", "maxNested"),
	}
	for limit, start := range shared {
		want[start] = limit.Max()
	}

	_, sizes, _ := strings.Cut(read(t, "docs/reference.md"), "## Limits for files")
	_, structure, _ := strings.Cut(read(t, "SECURITY.md"), "## Limits for hostile files")
	section := sizes + structure
	units := map[string]int64{"": 1, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30}
	listed := map[string]int64{}
	for _, row := range regexp.MustCompile(`(?m)^\| (.*) \| ([\d,]+) ?(\w*) \|`).FindAllStringSubmatch(section, -1) {
		n, err := strconv.ParseInt(strings.ReplaceAll(row[2], ",", ""), 10, 64)
		require.NoError(t, err)
		name := row[1]
		for start := range want {
			if strings.HasPrefix(row[1], start) {
				name = start
			}
		}
		listed[name] = n * units[row[3]]
	}
	require.Equal(t, want, listed)
}

// constant returns the value of a constant in a package's source, where it need not be exported.
func constant(t *testing.T, dir, name string) int64 {
	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	declaration := regexp.MustCompile(`(?m)^(?:const |\t)` + name + ` += ([\d_ <]+)`)
	for _, file := range files {
		if !strings.HasSuffix(file.Name(), ".go") || strings.HasSuffix(file.Name(), "_test.go") {
			continue
		}
		text, err := os.ReadFile(dir + "/" + file.Name())
		require.NoError(t, err)
		if found := declaration.FindSubmatch(text); found != nil {
			value, err := types.Eval(token.NewFileSet(), nil, token.NoPos, string(found[1]))
			require.NoError(t, err)
			n, err := strconv.ParseInt(value.Value.ExactString(), 10, 64)
			require.NoError(t, err)
			return n
		}
	}
	t.Fatalf("%s has no constant %s", dir, name)
	return 0
}
