//go:build unix

package acceptance

import (
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestAProgramIsAssignedGradedAndRead(t *testing.T) {
	if os.Getenv("DDSCTL_PATTERNS") == "" {
		t.Skip("runs all stages of a pattern; run it with make patterns-test")
	}
	const slug = "implement-sharding-proxy"
	u := newShopkeeper(t, "source")
	p := startClass(t, "--name", "Autumn", "--plain")
	links, err := host.LoadLinks(p.data)
	require.NoError(t, err)
	u.run("class", "assign", slug, "--data", p.data)
	u.run("class", "join", links.Join, "--name", "Ada")
	due, words := u.run("class", "assignments")
	require.Contains(t, due, slug)
	require.Contains(t, words, "ddsctl implement sharding-proxy")

	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	solution, err := lab.Solution("main.py")
	require.NoError(t, err)
	dir := folderWith(t, "main.py", string(solution)+"# </pre><script>alert(1)</script> \x1b[2J\n")
	require.NoError(t, writeFile(filepath.Join(dir, ".private.py"), "# my password"))
	_, words = u.run("implement", "sharding-proxy", dir, "--once", "-o", "json")
	require.Contains(t, words, "is submitted to Autumn with each stage")
	u.run("class", "submit") // in case that the machine was too busy for the automatic submission

	var marks board.Export
	require.Eventually(t, func() bool {
		out, _, _ := u.try("class", "export", "--data", p.data)
		return json.Unmarshal([]byte(out), &marks) == nil && !strings.Contains(out, `"pending"`)
	}, time.Minute, 200*time.Millisecond)
	require.Len(t, marks.Marks, len(lab.Format.Exercises))
	for _, m := range marks.Marks {
		require.Equal(t, class.Confirmed, m.Judged, "%s: %s", m.Exercise, m.Why)
		require.True(t, m.Counts && m.Points == float64(m.Worth) && m.Assignment == slug, "%+v", m)
	}

	out, _ := u.run("class", "source", "Ada", "sharding-proxy", "--data", p.data)
	require.Equal(t, "==> main.py <==\n"+string(solution)+"# </pre><script>alert(1)</script> \uFFFD[2J\n", out)
	_, words, code := u.try("class", "source", "Ada", "topz", "--data", p.data)
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "Ada has submitted no source for topz")

	link, err := client.ParseLink(links.Instructor)
	require.NoError(t, err)
	page := func(path, token string) string {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+p.listen+path, nil)
		require.NoError(t, err)
		request.Header.Set("Authorization", "Bearer "+token)
		response, err := http.DefaultTransport.RoundTrip(request)
		require.NoError(t, err)
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		return string(text)
	}
	paths := regexp.MustCompile(`/student/\w+/source/[^"]+`).FindAllString(page("/student/"+marks.Marks[0].Student, link.Token), -1)
	require.Len(t, paths, len(marks.Marks))
	require.Contains(t, page(paths[0], link.Token), "&lt;/pre&gt;&lt;script&gt;")
	require.NotContains(t, page(paths[0], "a-student"), "main.py")
}
