package host

import (
	"bytes"
	"crypto/rand"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestAStudentFetchesOnlyAnAssignedLab(t *testing.T) {
	c := Config{Data: t.TempDir(), Labs: t.TempDir(), Listen: free(t), Plain: true, Errors: t.Output()}
	_, err := labs.Init(t.Context(), "etcd-locks", filepath.Join(c.Labs, "week-1", "locks"))
	require.NoError(t, err)
	large := make([]byte, 2<<20) // more than etcd stores in one key
	_, _ = rand.Read(large)
	const name = "implement/starter/data"
	require.NoError(t, os.WriteFile(filepath.Join(c.Labs, "week-1", "locks", name), large, 0o600))
	links, stop := serving(t, c)
	defer stop()
	link, err := client.ParseLink(links.Join)
	require.NoError(t, err)
	stranger, err := client.New(link, "")
	require.NoError(t, err)
	defer stranger.Close()
	joined, err := stranger.Join(t.Context(), link.Token, "Ada")
	require.NoError(t, err)
	_, ada, contact, err := client.Member{Joined: joined, Server: link.Server}.Reach(t.Context(), "")
	require.NoError(t, err)
	defer ada.Close()
	require.Empty(t, contact.Labs, "it is not assigned")
	instructorLink, err := client.ParseLink(links.Instructor)
	require.NoError(t, err)
	instructor, err := client.New(instructorLink, instructorLink.Token)
	require.NoError(t, err)
	defer instructor.Close()
	overview, err := instructor.Overview(t.Context())
	require.NoError(t, err)
	_, err = ada.Lab(t.Context(), joined.ID, overview.Labs[0])
	require.ErrorContains(t, err, "does not offer", "knowing its version is not enough")
	_, err = ada.LabArchive(t.Context(), overview.Labs[0])
	require.Error(t, err, "the instructor's route")

	_, err = instructor.Assign(t.Context(), class.Assignment{Name: "week-1", Exercises: []string{"etcd-locks"}})
	require.NoError(t, err)
	_, again, contact, err := client.Member{Joined: joined, Server: link.Server}.Reach(t.Context(), "")
	require.NoError(t, err)
	defer again.Close()
	require.Len(t, contact.Labs, 1)
	files, err := ada.Lab(t.Context(), joined.ID, contact.Labs[0])
	require.NoError(t, err)
	data, err := fs.ReadFile(files, name)
	require.NoError(t, err)
	require.True(t, bytes.Equal(large, data))
	_, err = stranger.Lab(t.Context(), joined.ID, contact.Labs[0])
	require.ErrorContains(t, err, "join the class first")

	require.NoError(t, instructor.Unassign(t.Context(), "week-1"))
	_, err = ada.Lab(t.Context(), joined.ID, contact.Labs[0])
	require.ErrorContains(t, err, "does not offer")
}

func TestAMistakeInTheLecturersFolderIsNamed(t *testing.T) {
	const lab, compose = "version: 1\ntitle: Quiz\n", "name: quiz\nservices:\n  web: {image: ddsctl/nginx}\n"
	for want, files := range map[string]map[string]string{
		"contains no lab":              {"notes.txt": ""},
		"both called quiz":             {"a/lab.yaml": lab, "a/compose.yaml": compose, "b/lab.yaml": lab, "b/compose.yaml": compose},
		"lab.yaml:3":                   {"a/lab.yaml": lab + "titel: x\n", "a/compose.yaml": compose},
		"students would get its token": {"lab.yaml": lab, "compose.yaml": compose},
		"is called quiz":               {"a/lab.yaml": lab, "a/compose.yaml": compose, "a/implement/lab.yaml": lab, "a/implement/compose.yaml": compose},
		"students' copy does not work": {"a/lab.yaml": lab, "a/compose.yaml": compose + "configs:\n  c: {file: ../shared.conf}\n", "shared.conf": ""},
		"larger than 8 MiB": {
			"a/lab.yaml": lab, "a/compose.yaml": compose, "a/guide.md": "Load the data.",
			"a/data": string(make([]byte, class.MaxLabBytes)),
		},
	} {
		c := Config{Labs: t.TempDir()}
		c.Data = filepath.Join(c.Labs, "data")
		require.NoError(t, os.Mkdir(c.Data, 0o700))
		for name, text := range files {
			require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(c.Labs, name)), 0o700))
			require.NoError(t, os.WriteFile(filepath.Join(c.Labs, name), []byte(text), 0o600))
		}
		_, err := c.handouts(t.Context())
		require.ErrorContains(t, err, want)
	}
}
