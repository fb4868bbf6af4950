package acceptance

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/library"
)

// exampleProject is the Compose project that the manual uses in place of the reader's own.
const exampleProject = repository + "docs/shop"

// exampleLab is the lab that `ddsctl lab init DIR` writes, and exampleName is the name that it has in the manual.
const (
	exampleLab  = repository + "internal/cli/lab/example"
	exampleName = "replication-lag"
)

// labNames contains the names in each lab, with their kind: "node redis-1", "workload shop".
type labNames map[string][]string

// knownLabNames is the result of readLabNames, which opens every lab.
var knownLabNames labNames

func readLabNames(t *testing.T) labNames {
	t.Helper()
	if knownLabNames != nil {
		return knownLabNames
	}

	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, slug := range labs.Briefs() {
		entries = append(entries, labs.Entry{Slug: slug})
	}
	all := labNames{}
	for _, e := range append(entries, labs.Entry{Slug: exampleProject}) {
		lab, err := labs.Open(t.Context(), e.Slug, labs.Options{Inspect: true})
		require.NoError(t, err)
		all[lab.Slug] = namesOf(lab)
	}
	example, err := labs.Open(t.Context(), exampleLab, labs.Options{})
	require.NoError(t, err)
	example.Slug = exampleName
	all[exampleName] = namesOf(example)
	knownLabNames = all
	return all
}

func namesOf(lab *labs.Lab) []string {
	names := []string{"lab " + lab.Slug, "node client", "node host", "node outside"}
	for name, service := range lab.Project.Services {
		names = append(names, "node "+name)
		for i := range service.GetScale() {
			names = append(names, fmt.Sprintf("node %s-%d", name, i+1))
		}
	}
	if lab.Format == nil {
		return names
	}
	if lab.Implementation() != "" {
		names = append(names, "program "+lab.Slug, "lab implement-"+lab.Slug)
	}
	for _, w := range lab.Format.Workloads {
		names = append(names, "workload "+w.Name)
	}
	for variant := range lab.Format.Variants {
		names = append(names, "variant "+variant)
	}
	for _, ex := range lab.Format.Exercises {
		kind := "task "
		if ex.Predict != nil {
			kind = "question "
		}
		names = append(names, kind+ex.ID, "exercise "+ex.ID)
	}
	return names
}

// argumentKinds lists what the arguments of a command name, after an optional lab. The last kind repeats, and "-" is
// any text.
var argumentKinds = map[string]string{
	"lab exec": "node -", "lab shell": "node", "lab logs": "node", "lab restart": "node", "lab scale": "node",
	"lab url": "node", "tap": "node", "fault inject": "node", "fault heal": "-",
	"traffic start": "workload", "traffic stop": "workload", "traffic show": "workload", "traffic set": "workload",
	"exercise show": "exercise", "exercise hint": "exercise", "exercise answer": "question answer",
	"exercise check": "task", "exercise watch": "task", "implement": "program -", "image export": "assigned",
	"scenario run": "scenario", "scenario show": "scenario", "scenario simulate": "scenario",
	"scenario measure": "scenario", "class assign": "assigned", "class regrade": "assigned",
	"class accept": "graded", "class mark": "graded", "class source": "- assigned -",
}

var (
	labFirst = regexp.MustCompile(`^\S+ \[?LAB\b`)
	// betweenNodes matches the rest of arguments such as a->b, a,b and a=3.
	betweenNodes = regexp.MustCompile(`<?->|,|=\d+`)
)

// check returns an error unless a single lab has everything that a parsed command line names.
func (all labNames) check(cmd *cobra.Command) error {
	words, args := strings.Fields(cmd.CommandPath())[1:], cmd.Flags().Args()
	kinds := strings.Fields(argumentKinds[strings.Join(words[:min(2, len(words))], " ")])
	if strings.Join(words, " ") == "lab shell" { // a command may follow the dashes
		if at := cmd.ArgsLenAtDash(); at >= 0 {
			args = args[:at]
		} else if at := slices.Index(args, "--"); at >= 0 {
			args = args[:at]
		}
	}
	var wanted []string
	switch {
	case len(kinds) == 0 && labFirst.MatchString(cmd.Use):
		kinds = []string{"lab", "-"}
	case len(kinds) == 0:
		return nil
	case len(args) > 0 && all[args[0]] != nil && strings.Contains(cmd.Use, "[LAB]") && kinds[0] != "program":
		kinds = slices.Insert(kinds, 0, "lab")
	}
	for i, arg := range args {
		switch kind := kinds[min(i, len(kinds)-1)]; {
		case kind == "-", placeholder.MatchString(arg), strings.HasPrefix(arg, "."), strings.Contains(arg, "$"):
		case kind == "answer":
			return fmt.Errorf("the answer %s spoils the question or costs points; write NUMBER or LETTER", arg)
		case kind == "graded" && !strings.Contains(arg, "/"): // a student, or points
		case kind == "assigned", kind == "graded":
			if err := all.find(strings.Split("lab "+strings.Replace(arg, "/", "/exercise ", 1), "/")); err != nil {
				return err
			}
		case workspace.LooksLikePath(arg), strings.HasSuffix(arg, ".yaml"):
		case kind == "scenario":
			if _, err := library.Open(arg); err != nil {
				return err
			}
		default:
			for name := range strings.FieldsSeq(betweenNodes.ReplaceAllString(arg, " ")) {
				wanted = append(wanted, kind+" "+name)
			}
		}
	}
	for _, flag := range []string{"lab", "variant"} {
		value, _ := cmd.Flags().GetString(flag)
		if value != "" && !placeholder.MatchString(value) && !workspace.LooksLikePath(value) {
			wanted = append(wanted, flag+" "+value)
		}
	}
	return all.find(wanted)
}

func (all labNames) find(patterns []string) error {
	for _, names := range all {
		lacks := func(pattern string) bool {
			return !slices.ContainsFunc(names, func(name string) bool {
				matches, _ := path.Match(pattern, name)
				return matches
			})
		}
		if !slices.ContainsFunc(patterns, lacks) {
			return nil
		}
	}
	return fmt.Errorf("no lab matches: %s", strings.Join(patterns, ", "))
}

func TestAWrongNameInADocumentIsFound(t *testing.T) {
	names := readLabNames(t)
	for line, want := range map[string]string{
		"exercise show lost-keys":                 "exercise lost-keys",
		"exercise answer which-shard LETTER":      "question which-shard",
		"exercise answer failing-requests 33":     "spoils",
		"traffic show sharded-redis steady":       "workload steady",
		"lab scale replicated-service web=1":      "node web",
		"fault inject cut 'twemproxy->etcd-*'":    "node etcd-*",
		"lab up sharded-redis --variant reject":   "variant reject",
		"learn sharded-reds":                      "lab sharded-reds",
		"implement topz":                          "program topz",
		"class assign topz sharded-redis/nothing": "exercise nothing",
		"scenario run shard-lost":                 "shard-lost",
	} {
		cmd, err := resolve(callsIn(t, "ddsctl "+line, true)[0])
		require.NoError(t, err, line)
		assert.ErrorContains(t, names.check(cmd), want, line)
	}
}
