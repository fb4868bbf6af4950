package acceptance

import (
	"encoding/json"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// ok runs ddsctl as a user, and returns all output. The command must succeed.
func (p *classProcess) ok(state string, arguments ...string) string {
	p.t.Helper()
	text, words, code := p.call(state, arguments...)
	require.Zero(p.t, code, text+words)
	return text + words
}

// fails runs ddsctl as a user, and returns all output. The command must fail.
func (p *classProcess) fails(state string, arguments ...string) string {
	p.t.Helper()
	text, words, code := p.call(state, arguments...)
	require.Equal(p.t, exit.Failed, code, text+words)
	return text + words
}

func (p *classProcess) links() host.Links {
	p.t.Helper()
	links, err := host.LoadLinks(p.data)
	require.NoError(p.t, err)
	return links
}

func (p *classProcess) marks(state string) board.Export {
	p.t.Helper()
	var all board.Export
	text, words, code := p.call(state, "class", "export", "--data", p.data)
	require.Zero(p.t, code, words)
	require.NoError(p.t, json.Unmarshal([]byte(text), &all))
	return all
}

func TestTheRosterOfALecturerBecomesAClass(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t, "--name", "Autumn")
	teacher, ada, eve := t.TempDir(), t.TempDir(), t.TempDir()
	file := filepath.Join(t.TempDir(), "students.csv")
	const students = "Name;Vorname;Matrikelnummer\r\nLovelace;Ada;1815\r\nMüller;Hannah;7\r\nMüller;Hannah;8\r\n"
	require.NoError(t, os.WriteFile(file, []byte(students), 0o600))
	require.Contains(t, p.ok(teacher, "class", "roster", "--data", p.data, "--import", file, "--dry-run"), "add 3, change 0")
	require.Empty(t, p.marks(teacher).Students)
	require.Contains(t, p.ok(teacher, "class", "roster", "--data", p.data, "--import", file), "added 3")
	require.Contains(t, p.ok(teacher, "class", "roster", "--data", p.data, "--import", file), "added 0, changed 0, unchanged 3")
	require.Contains(t, p.fails(teacher, "class", "roster", "--data", p.data, "--reset", "Hannah Müller"), "2 students are called")

	text, words, code := p.call(teacher, "class", "link", "--data", p.data, "--students", "-o", "json")
	require.Zero(t, code, words)
	var personal []class.PersonalLink
	require.NoError(t, json.Unmarshal([]byte(text), &personal))
	require.Len(t, personal, 3)
	csv := p.ok(teacher, "class", "link", "--data", p.data, "--students", "-o", "csv")
	require.Equal(t, 4, strings.Count(csv, "\n"))
	require.Contains(t, csv, personal[0].Link)

	require.Contains(t, p.ok(teacher, "class", "link", "--data", p.data, "--close", "--students"), personal[0].Link)
	require.Contains(t, p.fails(eve, "class", "join", p.links().Join, "--name", "Eve"), "personal links")
	require.Contains(t, p.ok(ada, "class", "join", personal[0].Link), "joined Autumn as Ada Lovelace")
	require.Contains(t, p.fails(eve, "class", "join", personal[0].Link), "Ada Lovelace has already joined with this link on another machine")
	p.ok(teacher, "class", "link", "--data", p.data, "--open")
	require.Contains(t, p.ok(eve, "class", "join", p.links().Short, "--name", "Eve"), "joined Autumn as Eve")
	p.ok(teacher, "class", "roster", "--data", p.data, "--rename", "Eve", "Eva Adams")
	require.Contains(t, p.ok(eve, "class", "status"), "Eva Adams in Autumn")

	// The name of a student who was removed is in no file that people read.
	log := filepath.Join(p.data, "audit.jsonl")
	before, err := os.ReadFile(log)
	require.NoError(t, err)
	require.Contains(t, string(before), "Ada Lovelace")
	p.ok(teacher, "class", "roster", "--data", p.data, "--remove", "1815", "--yes")
	after, err := os.ReadFile(log)
	require.NoError(t, err)
	require.NotContains(t, string(after), "Ada Lovelace")
	require.Contains(t, string(after), personal[0].ID)
	require.Contains(t, p.fails(ada, "class", "submit"), "the class does not accept your secret", "although there is nothing new")
	p.ok(teacher, "class", "roster", "--data", p.data)
	now, err := os.ReadFile(log)
	require.NoError(t, err)
	require.Greater(t, len(now), len(after), "the log continues")

	// New tokens keep the name of the class.
	p.kill()
	p.start("--new-tokens")
	require.Contains(t, p.fails(t.TempDir(), "class", "join", personal[1].Link), "does not belong to this class")
	require.Contains(t, p.ok(eve, "class", "status"), "in Autumn")
}

func TestAClassMovesAndIsRestoredAndLosesNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t, "--name", "Autumn")
	rosa, teacher := t.TempDir(), t.TempDir()
	p.ok(rosa, "class", "join", p.links().Join, "--name", "Rosa Parks")
	p.ok(rosa, "exercise", "answer", "when-it-dies", "b", "--lab", "sharded-redis")
	file := filepath.Join(t.TempDir(), "day1.db")
	p.ok(teacher, "class", "backup", "--data", p.data, file)
	p.ok(rosa, "exercise", "answer", "keys-that-move", "a", "--lab", "sharded-redis")
	p.ok(rosa, "exercise", "answer", "last-orders", "b", "--lab", "service-broker")
	require.Len(t, p.marks(teacher).Marks, 3)
	p.kill()

	// The next week: an older backup, at another address.
	old := p.data
	p.data = t.TempDir()
	p.ok(teacher, "class", "restore", "--data", p.data, file)
	require.NoError(t, os.CopyFS(filepath.Join(p.data, "tls"), os.DirFS(filepath.Join(old, "tls"))))
	links, err := os.ReadFile(host.LinksFile(old))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(host.LinksFile(p.data), links, 0o600))
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p.listen = free.Addr().String()
	require.NoError(t, free.Close())
	p.start()
	require.Len(t, p.marks(teacher).Marks, 1)

	require.Contains(t, p.fails(rosa, "class", "status"), "reach the class")
	require.Contains(t, p.ok(rosa, "class", "join", p.links().Join), "you are still Rosa Parks in Autumn, which is now at https://"+p.listen)
	require.Contains(t, p.fails(rosa, "class", "join", p.links().Join), "you have already joined Autumn")
	require.Contains(t, p.ok(rosa, "class", "submit"), "lacks some of your earlier work")
	require.Contains(t, p.ok(rosa, "class", "submit"), "nothing new to submit")
	require.Eventually(t, func() bool {
		marks := p.marks(teacher).Marks
		for _, m := range marks {
			if m.Judged != class.Confirmed {
				return false
			}
		}
		return len(marks) == 3
	}, time.Minute, 100*time.Millisecond, "all marks are back, and none is doubtful")
	require.Contains(t, p.ok(rosa, "class", "submit", "--all"), "service-broker")

	// A new machine, with the secret of the old one.
	secret, words, code := p.call(rosa, "class", "status", "--secret")
	require.Zero(t, code, words)
	require.Contains(t, p.ok(rosa, "class", "status", "--secret", "-o", "json"), `"secret": "`+strings.TrimSpace(secret)+`"`)
	laptop := t.TempDir()
	join := exec.Command(p.program, "class", "join", p.links().Join, "--as", p.marks(teacher).Students[0].ID)
	join.Env = append(os.Environ(), "XDG_STATE_HOME="+laptop)
	join.Stdin = strings.NewReader(secret)
	text, err := join.CombinedOutput()
	require.NoError(t, err, string(text))
	require.Contains(t, string(text), "restored your progress in 3 exercises")
	require.Contains(t, p.ok(laptop, "exercise", "progress"), "service-broker")
	require.Equal(t, "on\n", p.ok(laptop, "class", "auto"))
}
