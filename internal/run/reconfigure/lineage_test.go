package reconfigure

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// running returns a lab as a dashboard opens it.
func running(t *testing.T, ref, variant string) Lab {
	lab := open(t, ref, variant)
	lab.Running = workspace.Lab{Name: lab.Definition.Slug, Slug: lab.Definition.Slug, Source: lab.Definition.Source}
	lab.Running.State.Containers = []engine.Container{
		{Labels: map[string]string{engine.LabelOptions: fmt.Sprintf(`{"variant":%q}`, variant)}},
	}
	return lab.Traced(t.Context())
}

// save edits a file as the dashboard does. It returns the lab that would then run, and why the edit has no effect.
func save(t *testing.T, lab Lab, file, old, text string) (edited Lab, noEffect string) {
	opened, err := lab.Edit(t.Context(), "", file)
	require.NoError(t, err)
	require.Contains(t, string(opened.Text), old)
	require.NoError(t, os.WriteFile(opened.Path, []byte(strings.ReplaceAll(string(opened.Text), old, text)), 0o600))

	d := &draft{lab: lab, File: file, text: opened.Text}
	d.Copy.Absolute = opened.Absolute
	d.remember()()
	return running(t, opened.Absolute, lab.Definition.Variant), d.whyNoEffect(t.Context())
}

func TestAVariantsOverlayComesFirstAndAnEditBelowItHasNoEffect(t *testing.T) {
	atHome(t)
	lab := running(t, "etcd-cluster", "fast")
	overlay := lab.variant().Compose
	require.Equal(t, []string{overlay, "compose.yaml"}, lab.Files(""))
	require.Equal(t, overlay, lab.Files("etcd-2")[0])

	hidden, why := save(t, lab, "compose.yaml", `--election-timeout, "3000"`, `--election-timeout, "500"`)
	require.Equal(t, overlay+" overrides it, so edit that file", why)
	require.Empty(t, hidden.Setup().Edit)
	require.Contains(t, hidden.Setup().Code.Excerpts, "unless `"+overlay+"` overrides them")
	require.NotEmpty(t, running(t, hidden.Definition.Source, "").Setup().Edit, "it runs without the variant")

	edited, why := save(t, hidden, overlay, `"1000"`, `"500"`)
	require.Empty(t, why)
	e := format.Experiment{Designs: []format.Candidate{{Label: "shorten the timeout", Variant: "fast"}}}
	row := experiment.Log{}.Next(e, edited.Setup(), false)
	require.Equal(t, `--election-timeout 1000 → 500 of shorten the timeout`, row.Design+" of "+row.Base)
	require.Equal(t, lab.Setup().Version, row.Version)
}

func TestOnlyAnEditOfItsOwnFilesChangesTheControl(t *testing.T) {
	atHome(t)
	lab, _ := save(t, running(t, "sharded-redis", "eject"), "twemproxy-eject.yml", "timeout: 100", "timeout: 50")
	require.NotEmpty(t, lab.Setup().Edit)
	require.Equal(t, "twemproxy-eject.yml", lab.Setup().EditLines[0].Where)
	require.NotContains(t, lab.Setup().EditedControls, "dead-shard")

	lab, _ = save(t, running(t, lab.Definition.Source, ""), "twemproxy.yml", "timeout: 100", "timeout: 50")
	require.Contains(t, running(t, lab.Definition.Source, "eject").Setup().EditedControls, "dead-shard")
}

func TestACommentIsNoEdit(t *testing.T) {
	atHome(t)
	lab := running(t, "sharded-redis", "")
	for _, comment := range []string{" # a note", "\n\n  # a line"} {
		var why string
		lab, why = save(t, lab, "twemproxy.yml", "auto_eject_hosts: false", "auto_eject_hosts: false"+comment)
		require.Contains(t, why, "only changes comments")
		require.Empty(t, lab.Setup().Edit)
	}
	lab, _ = save(t, lab, "twemproxy.yml", "timeout: 100", "timeout: 50")
	require.Len(t, lab.Setup().EditLines, 2, "only the old and the new timeout")

	for _, changed := range []string{"  x = 1", `x = "a # c"`, "#!/bin/sh\nx = 1"} {
		require.NotContains(t, []string{"x = 1\n", withoutComments(`x = "a # b"`)}, withoutComments(changed))
	}
}

func TestTheCPULimitOfALearnersProgramIsNoPartOfTheirEdit(t *testing.T) {
	atHome(t)
	lab, _ := save(t, running(t, "retry-storm", ""), "retry.py", "our own caller", "the caller")
	require.Empty(t, lab.Setup().Edit, "only a comment has changed")

	lab, _ = save(t, lab, "retry.py", "raise  # the caller gets an error", "return")
	require.NotZero(t, lab.Definition.Project.Services["gateway"].CPUS)
	row := experiment.Log{}.Next(lab.Setup().Experiments[0], lab.Setup(), false)
	require.Equal(t, "raise → return", row.Design)
	for _, line := range slices.Concat(row.EditLines, row.Diff) {
		require.Equal(t, "retry.py", line.Where)
	}
}

func TestTheLinesOfADesignAreRelativeToTheControl(t *testing.T) {
	atHome(t)
	lab := running(t, "model-serving", "canary")
	isPlain := func(e format.Experiment) bool { return experiment.Designs(e)[0].Variant == "" }
	experiments := lab.Setup().Experiments
	lines := lab.Setup().FromControl[experiments[slices.IndexFunc(experiments, isPlain)].Name]
	require.NotEmpty(t, lines)
	for _, line := range lines {
		require.Equal(t, "model-2", line.Where)
	}
}

func TestEachDesignOfAnUntouchedCopyIsTheAuthorsOwn(t *testing.T) {
	atHome(t)
	versions := map[string]bool{}
	// Their variants replace a file, add an overlay, and replace the workloads.
	for _, slug := range []string{"sharded-redis", "etcd-cluster", "kafka-pubsub"} {
		given := running(t, slug, "").Setup()
		require.False(t, versions[given.Version], slug)
		versions[given.Version] = true

		own, err := labcopy.Ensure(t.Context(), open(t, slug, "").Definition)
		require.NoError(t, err)
		designs := experiment.Designs(given.Experiments[0])
		copied := running(t, own.Absolute, designs[len(designs)-1].Variant).Setup()
		assert.Equal(t, given.Version, copied.Version, slug)
		assert.Empty(t, copied.Edit, "%s: %v", slug, copied.EditLines)
	}
}

func TestAnAuthorsFolderKeepsItsVersionOnlyThroughEditsInTheDashboard(t *testing.T) {
	atHome(t)
	_, err := labs.Init(t.Context(), "sharded-redis", "mine")
	require.NoError(t, err)
	lab := running(t, "./mine", "")

	edited, _ := save(t, lab, "twemproxy.yml", "auto_eject_hosts: false", "auto_eject_hosts: true")
	require.Equal(t, lab.Setup().Version, edited.Setup().Version)
	require.Len(t, edited.Setup().EditLines, 2)

	require.NoError(t, os.WriteFile("mine/twemproxy-eject.yml", []byte("rewritten: true"), 0o600))
	require.NotEqual(t, lab.Setup().Version, running(t, "./mine", "").Setup().Version)
}

func TestACopyWithAnotherFailureIsAnotherVersion(t *testing.T) {
	atHome(t)
	given := running(t, "sharded-redis", "")
	own, err := labcopy.Ensure(t.Context(), given.Definition)
	require.NoError(t, err)

	file := filepath.Join(own.Dir, labs.FormatFile)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, []byte(strings.ReplaceAll(string(text), "[kill, ", "[pause, ")), 0o600))
	require.NotEqual(t, given.Setup().Version, running(t, own.Absolute, "").Setup().Version)
}
