package manifesttest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// withManifests are the labs whose exercises in the book use Kubernetes.
var withManifests = []string{
	"sharded-redis", "ten-percent-experiment", "prometheus-adapter", "mysql-health", "replicated-service",
	"caching-layer", "ssl-termination", "sharded-memcache", "sharding-proxy", "etcd-cluster",
}

func open(t *testing.T, slug string) *labs.Lab {
	t.Helper()
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	return lab
}

// learnersCopy returns the folder that `lab init` writes, which lacks the files of variants.
func learnersCopy(t *testing.T, slug string) string {
	t.Helper()
	dir := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), slug, dir)
	require.NoError(t, err)
	return dir
}

// sectionOf returns the text of a guide's section "In Kubernetes", or "".
func sectionOf(lab *labs.Lab) string {
	for _, s := range guidetext.Sections(lab.Guide()) {
		if s.Kind == guidetext.Cluster {
			return s.Text
		}
	}
	return ""
}

func TestNoOtherLabHasManifestsOrASectionForThem(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)

	var manifests, sections []string
	for _, e := range entries {
		lab := open(t, e.Slug)
		if len(lab.Manifests()) > 0 {
			manifests = append(manifests, e.Slug)
		}
		if sectionOf(lab) != "" {
			sections = append(sections, e.Slug)
		}
	}
	assert.ElementsMatch(t, withManifests, manifests)
	assert.ElementsMatch(t, withManifests, sections)
}

func TestTheManifestsInACopyAreValidAndImageLoadFindsTheirImages(t *testing.T) {
	for _, slug := range withManifests {
		t.Run(slug, func(t *testing.T) {
			named, err := validate(os.DirFS(learnersCopy(t, slug)))
			require.NoError(t, err)

			loaded, err := open(t, slug).ManifestImages()
			require.NoError(t, err)
			assert.Equal(t, named, loaded)
		})
	}
}

func TestTheGuideNamesEachManifestAndAClassHandsItOut(t *testing.T) {
	for _, slug := range withManifests {
		t.Run(slug, func(t *testing.T) {
			lab, lecturers := open(t, slug), t.TempDir()
			assert.Subset(t, lab.GuideFiles(), lab.Manifests(), "`lab show` prints these")

			_, err := labs.Init(t.Context(), slug, lecturers)
			require.NoError(t, err)
			students := t.TempDir()
			_, _, err = labs.InitForClass(t.Context(), lecturers, students)
			require.NoError(t, err)
			_, err = validate(os.DirFS(students))
			assert.NoError(t, err)
		})
	}
}

func TestAskingForTheFolderListsTheManifests(t *testing.T) {
	_, err := open(t, "sharded-redis").ReadNamed("kubernetes")
	assert.Contains(t, hint.Of(err), "kustomization.yaml, kubernetes/redis.yaml, kubernetes/shop.yaml")
}

func TestALessonLeavesTheSectionOut(t *testing.T) {
	for _, slug := range withManifests {
		lab := open(t, slug)
		without := guidetext.Without(lab.Guide(), guidetext.Cluster)
		require.NotContains(t, without, "$ kubectl", slug)
		assert.Equal(t, lesson.Of(without, lab.Format), lesson.Of(lab.Guide(), lab.Format), slug)
	}
}

func TestAMistakeInAManifestIsFound(t *testing.T) {
	const kustomization, mysql = "kustomization.yaml", "kubernetes/mysql.yaml"
	for _, c := range []struct{ file, old, new, want string }{
		{mysql, "ddsctl/mariadb", "ddsctl/mysql", `there is no image "ddsctl/mysql"`},
		{mysql, "ddsctl/mariadb", "ddsctl/mariadb:11", `there is no image "ddsctl/mariadb:11"`},
		{mysql, "ddsctl/mariadb", "mariadb", `there is no image "mariadb"`},
		{mysql, "imagePullPolicy: Never", "imagePullPolicy: Always", "would be pulled"},

		{kustomization, "health.sql", "heath.sql", "the lab has no file heath.sql"},
		{kustomization, "health.sql", "health.sql=health-shallow.sql", "the lab has no file health-shallow.sql"},
		{kustomization, "health.sql", "../health.sql", "the lab has no file ../health.sql"},
		{kustomization, "kubernetes/mysql.yaml", "kubernetes/db.yaml", "the lab has no file kubernetes/db.yaml"},
		{kustomization, "  - kubernetes/client.yaml\n", "", "does not list kubernetes/client.yaml"},
		{kustomization, "resources:", "resource:", `unknown field "resource"`},
		{mysql, "subPath: shop.sql", "subPath: tidy.sql", "has no file tidy.sql"},
		{mysql, "/etc/lab/health.sql", "/etc/lab/deep.sql", "has no file deep.sql"},
		{mysql, "configMap: {name: health}", "configMap: {name: deep}", "there is no ConfigMap deep"},
		{mysql, "{name: tmp, emptyDir", "{name: temp, emptyDir", "there is no volume tmp"},

		{mysql, "readinessProbe:", "readynessProbe:", "unknown field"},
		{mysql, "failureThreshold: 3", "failureThreshold: three", "cannot unmarshal string"},
		{mysql, "failureThreshold: 3", "periodSeconds: 3", "already set"},
		{mysql, "apps/v1", "apps/v1beta1", "no kind"},
		{mysql, "matchLabels: {app: mysql}", "matchLabels: {app: db}", "does not select its own Pods"},

		{mysql, "runAsUser: 65534", "runAsUser: 0", "may run as root"},
		{mysql, "  ports: [{port: 3306}]", "  ports: [{port: 3306}]\n  type: NodePort", "open to the network"},
		{mysql, "      containers:", "      hostNetwork: true\n      containers:", "open to the network"},
	} {
		t.Run(c.want, func(t *testing.T) {
			dir := learnersCopy(t, "mysql-health")
			text, err := os.ReadFile(filepath.Join(dir, c.file))
			require.NoError(t, err)
			require.Contains(t, string(text), c.old)
			edited := strings.Replace(string(text), c.old, c.new, 1)
			require.NoError(t, os.WriteFile(filepath.Join(dir, c.file), []byte(edited), 0o600))

			_, err = validate(os.DirFS(dir))
			assert.ErrorContains(t, err, c.want)
		})
	}
}
