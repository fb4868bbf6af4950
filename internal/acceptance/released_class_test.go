package acceptance

import (
	"context"
	"encoding/json"
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// releasedMarks returns the marks that were exported from the class of the release that has this file.
func releasedMarks(t *testing.T, file string) (marks board.Export) {
	read(t, filepath.Join(filepath.Dir(file), "class-export.json"), &marks)
	return marks
}

// serveReleased serves a class from a data folder until the test ends, and returns its URL and the instructor's client.
func serveReleased(t *testing.T, data string, newTokens bool) (server string, instructor *client.Client) {
	t.Helper()
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	address := free.Addr().String()
	require.NoError(t, free.Close())
	ctx, stop := context.WithCancel(t.Context())
	started, ended := make(chan host.Links, 1), make(chan error, 1)
	config := host.Config{Name: "Released class", Data: data, Listen: address, URL: "https://" + address, NewTokens: newTokens, Errors: t.Output()}
	go func() { ended <- host.Serve(ctx, config, func(l host.Links) { started <- l }) }()
	t.Cleanup(func() {
		stop()
		require.NoError(t, <-ended)
	})
	var links host.Links
	select {
	case links = <-started:
	case err := <-ended:
		ended <- nil
		require.NoError(t, err)
		t.Fatal("the server ended")
	}
	link, err := client.ParseLink(links.Instructor)
	require.NoError(t, err)
	instructor, err = client.New(link, link.Token)
	require.NoError(t, err)
	t.Cleanup(instructor.Close)
	return config.URL, instructor
}

// requireReleasedMarks compares a class with the marks that were exported from it when it was released. How many exercises a lab has, and what
// they are worth, is the catalogue's matter.
func requireReleasedMarks(t *testing.T, instructor *client.Client, released board.Export) {
	t.Helper()
	marks, err := instructor.Export(t.Context())
	require.NoError(t, err)
	require.Equal(t, released.Submissions, marks.Submissions)
	require.Len(t, marks.Students, len(released.Students))
	for i, then := range released.Students {
		now := marks.Students[i]
		require.Equal(t, []any{then.ID, then.Name, then.Joined, then.Last, then.Passed, then.Points}, []any{now.ID, now.Name, now.Joined, now.Last, now.Passed, now.Points})
	}
	require.Len(t, marks.Marks, len(released.Marks))
	for i, then := range released.Marks {
		require.True(t, marks.Marks[i].Counts)
		if then.Set {
			exported, err := json.Marshal(then)
			require.NoError(t, err)
			requireKept(t, exported, marks.Marks[i])
			continue
		}
		requireEarnedMark(t, instructor, then, marks.Marks[i])
	}
}

// requireEarnedMark compares a mark that has evidence with its released export.
func requireEarnedMark(t *testing.T, instructor *client.Client, then, now board.Mark) {
	t.Helper()
	require.WithinDuration(t, *now.Passed, *now.Received, time.Second)
	now.Judged, now.Why = then.Judged, then.Why // the server grades it again
	exported, err := json.Marshal(then)
	require.NoError(t, err)
	if then.Received == nil { // the first release did not export these
		now.Counts, now.Received = false, nil
	}
	again, err := json.Marshal(now)
	require.NoError(t, err)
	require.JSONEq(t, string(exported), string(again))
	evidence, err := instructor.Evidence(t.Context(), now)
	require.NoError(t, err)
	require.Equal(t, then.Evidence, class.Digest(evidence))
}

func TestAReleasedClassIsServedToItsStudents(t *testing.T) {
	eachRelease(t, "class-data.tar.gz", func(t *testing.T, path string) {
		server, instructor := serveReleased(t, filepath.Join(unpack(t, path), "class"), false)
		requireReleasedMarks(t, instructor, releasedMarks(t, path))

		state := filepath.Join(unpack(t, filepath.Join(filepath.Dir(path), "student-home.tar.gz")), ".local", "state", "ddsctl", "class")
		member, err := client.LoadMember(filepath.Join(state, "member.json"))
		require.NoError(t, err)
		name := "Class"
		if filepath.Base(filepath.Dir(path)) == filepath.Base(first) {
			name = "Released class"
		}
		require.Equal(t, name, member.Class)
		member.Server = server // the port differs; the secret and the certificate authority are the released ones
		student, err := member.Open()
		require.NoError(t, err)
		defer student.Close()
		row, err := student.Student(t.Context(), member.ID)
		require.NoError(t, err)
		require.Equal(t, 3.0, row.Points)

		waiting, err := outbox.OpenQueue(filepath.Join(state, "queue", member.ID))
		require.NoError(t, err)
		require.Equal(t, releasedMarks(t, path).Marks[0].Evidence, waiting.Memory()["sharded-redis"].Evidence["failing-requests"])
	})
}

func TestAReleasedBackupMakesTheClassAgain(t *testing.T) {
	eachRelease(t, "class.db", func(t *testing.T, path string) {
		data := filepath.Join(t.TempDir(), "class")
		require.NoError(t, store.Restore(data, path))
		_, instructor := serveReleased(t, data, true) // a backup has no tokens
		requireReleasedMarks(t, instructor, releasedMarks(t, path))
	})
}

func TestAReleasedClassWithOwnLabsKeepsItsGrades(t *testing.T) {
	eachRelease(t, "class-with-own-labs.tar.gz", func(t *testing.T, path string) {
		_, instructor := serveReleased(t, filepath.Join(unpack(t, path), "class"), false)
		marks, err := instructor.Export(t.Context())
		require.NoError(t, err)
		require.NotEmpty(t, marks.Marks)
		for _, mark := range marks.Marks {
			if mark.Lab == "lect-stale" && mark.Passed != nil {
				require.True(t, mark.Counts, "%s: %s/%s: %s", mark.Name, mark.Lab, mark.Exercise, mark.Why)
			}
		}
		for i := range marks.Columns {
			marks.Columns[i].NotDue = nil // as after the due time; the release graded all work at once
		}
		moodle, _ := gradebook.Find("moodle")
		var grades strings.Builder
		_, err = moodle.Write(&grades, marks)
		require.NoError(t, err)
		released := contents(t, strings.TrimSuffix(path, ".tar.gz")+".moodle.csv")
		require.Equal(t, string(released), grades.String())
	})
}

func TestAReleasedClassStoresItsJudgementsAtItsFirstCommand(t *testing.T) {
	eachRelease(t, "class-data.tar.gz", func(t *testing.T, path string) {
		data := filepath.Join(unpack(t, path), "class")
		code, _, words := called(t.Context(), "", "class", "roster", "--data", data)
		require.Zero(t, code, words)
		kept, err := store.Embedded(t.Context(), data)
		require.NoError(t, err)
		verdicts := map[string]class.Verdict{}
		require.NoError(t, kept.Read(t.Context(), func(c store.Change) {
			if c.Judged != nil {
				verdicts[c.Judged.Digest] = c.Judged.Judgement.Verdict
			}
		}))
		require.NoError(t, kept.Close())
		require.Equal(t, class.Confirmed, verdicts[releasedMarks(t, path).Marks[0].Evidence])
		_, instructor := serveReleased(t, data, false)
		requireReleasedMarks(t, instructor, releasedMarks(t, path))
	})
}

func TestAReleasedClassSaysThatItHasNoSource(t *testing.T) {
	eachRelease(t, "class-data.tar.gz", func(t *testing.T, path string) {
		data := filepath.Join(unpack(t, path), "class")
		code, _, words := called(t.Context(), "", "class", "source", "Ada Lovelace", "sharded-redis", "--data", data)
		require.Equal(t, exit.Failed, code, words)
		require.Contains(t, words, "Ada Lovelace has submitted no source for sharded-redis")
	})
}
