package labs_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

func TestTheNamesOfALabArePrivateButNotThoseOfAPlainProject(t *testing.T) {
	lab, err := labs.Open(t.Context(), "retry-storm", labs.Options{})
	require.NoError(t, err)
	nodes := []string{"database", "gateway", "shop", "stock"}
	for _, name := range nodes {
		require.Equal(t, nodes, extension.PrivateNames(lab.Spec().Project.Services[name]))
	}
	plain, err := labs.FromProject(lab.Project, "")
	require.NoError(t, err)
	require.Empty(t, extension.PrivateNames(plain.Spec().Project.Services["shop"]))
}

func TestAProjectKeepsItsDNSItsLogsAndItsDataUnlessLabYAMLSaysOtherwise(t *testing.T) {
	const exercises = `exercises:
  - {id: a, title: A, text: "Which?", predict: {choices: [{key: a, text: A}, {key: b, text: B}], answer: a}}
`
	for name, test := range map[string]struct {
		keys             string
		inClass, teaches bool
	}{
		"only a guide":     {},
		"workloads":        {keys: "workloads: [{target: 'http://web/', arrival: {rate: 5}}]"},
		"the key":          {keys: "disposable: true", teaches: true},
		"exercises":        {keys: exercises},
		"a learner's copy": {keys: exercises + "copy_of: sharded-redis", teaches: true},
		"a copy, but not":  {keys: "copy_of: sharded-redis\ndisposable: false"},
		"from a class":     {inClass: true, teaches: true},
	} {
		dir := t.TempDir()
		for file, text := range map[string]string{
			"compose.yaml": "name: shop\nservices: {web: {image: nginx}}",
			"lab.yaml":     "version: 1\ntitle: Shop\n" + test.keys,
			"guide.md":     "# Shop\n",
		} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600))
		}
		if test.inClass {
			require.NoError(t, labs.MarkFromClass(dir, "1"))
		}
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err, name)

		web := lab.Spec().Project.Services["web"]
		require.Equal(t, test.teaches, len(extension.PrivateNames(web)) > 0, name)
		require.Equal(t, test.teaches, extension.Has(web, extension.RotateLogs), name)
		require.Equal(t, test.teaches, userdata.DisposableProject(lab.Spec().Project), name)
	}
}

func TestOnlyTheExercisesOfTheCataloguesLabMakeItsNamesakeACopy(t *testing.T) {
	for _, slug := range []string{"alerting", "implement-etcd-locks", "design-shop"} {
		dir := filepath.Join(t.TempDir(), "mine")
		_, err := labs.Init(t.Context(), slug, dir)
		require.NoError(t, err)
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		require.True(t, lab.Disposable(), slug)
		if slug == "alerting" {
			lab.Slug = "renamed"
			require.True(t, lab.Disposable())
		}

		lab.Format.Implement, lab.Format.Design = nil, nil
		lab.Format.Exercises = []format.Exercise{{ID: "on-call-drill"}}
		require.False(t, lab.Disposable(), slug)
	}
}

func TestACopyOfEachLabOfTheCatalogueIsDisposable(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)

		lab.Source = t.TempDir()
		require.True(t, userdata.DisposableProject(lab.Spec().Project), entry.Slug)
	}
}
