package class

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"mvdan.cc/sh/v3/shell"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

const (
	ada, bob, cy = "Ada Lovelace", "Bob Stone", "Cy Young"
	lab          = "sharded-redis"
	// Two questions with choices, each worth one point.
	first, second = "when-it-dies", "keys-that-move"
	nobody        = "nobody needs your attention"
)

// lecturer types commands for a class with Ada, Bob and Cy. Its server runs, so that a command need not start etcd.
type lecturer struct {
	t     *testing.T
	data  string
	links host.Links
	ids   map[string]string // by name
}

func newLecturer(t *testing.T) *lecturer {
	l := withoutClass(t)
	l.serve()
	l.enrol(ada, bob, cy)
	return l
}

func withoutClass(t *testing.T) *lecturer {
	if runtime.GOOS == "windows" {
		t.Skip("reads the suggested commands as a Unix shell does")
	}
	t.Parallel()
	return &lecturer{t: t, data: t.TempDir(), ids: map[string]string{}}
}

// serve starts the server until the test ends.
func (l *lecturer) serve() {
	t := l.t
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, free.Close())
	address := free.Addr().String()
	config := host.Config{Name: "Autumn", Data: l.data, Listen: address, URL: "http://" + address, Plain: true}
	ctx, stop := context.WithCancel(t.Context())
	started, ended := make(chan host.Links, 1), make(chan error, 1)
	go func() { ended <- host.Serve(ctx, config, func(links host.Links) { started <- links }) }()
	select {
	case l.links = <-started:
	case err := <-ended:
		stop()
		t.Fatal(err)
	}
	t.Cleanup(func() {
		stop()
		require.NoError(t, <-ended)
	})
}

// enrol adds students, whose addresses are made of their first names. It creates the class if there is none.
func (l *lecturer) enrol(names ...string) {
	list := "Name,E-mail\n"
	for _, name := range names {
		list += name + "," + strings.ToLower(strings.Fields(name)[0]) + "@example.org\n"
	}
	l.ok("roster", "--import", l.write("students.csv", []byte(list)), "--class", "Autumn")
	for _, row := range l.grades().Students {
		l.ids[row.Name] = row.ID
	}
}

// run runs a class command, and returns its output and its exit code.
func (l *lecturer) run(arguments ...string) (stdout, stderr string, code int) {
	var out, words bytes.Buffer
	cmd := NewCommand(console.New(nil, &out, &words))
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	if !slices.Contains(arguments, "--data") {
		arguments = append(arguments, "--data", l.data)
	}
	cmd.SetArgs(arguments)
	err := cmd.ExecuteContext(l.t.Context())
	if status, is := errors.AsType[exit.Status](err); is {
		return out.String(), words.String(), int(status)
	}
	if err != nil {
		words.WriteString(err.Error())
	}
	return out.String(), words.String(), exit.Code(err)
}

// ok runs a command that must succeed, and returns what it says on stderr.
func (l *lecturer) ok(arguments ...string) string {
	l.t.Helper()
	_, said, code := l.run(arguments...)
	require.Zero(l.t, code, said)
	return said
}

// choose types the commands that a list offers under a student's name, after the words.
func (l *lecturer) choose(list, name, words string) (said string) {
	l.t.Helper()
	_, rest, found := strings.Cut(list, "\n\n"+name+": ")
	require.True(l.t, found, "%s is not listed:\n%s", name, list)
	_, rest, found = strings.Cut(rest, "\n  "+words)
	require.True(l.t, found, "%s is not offered:\n%s", words, list)
	for _, line := range strings.Split(rest, "\n")[1:] {
		if !strings.HasPrefix(line, "    ") {
			break
		}
		arguments, err := shell.Fields(line, nil)
		require.NoError(l.t, err)
		if arguments[2] == "regrade" {
			arguments = append(arguments, "--yes") // in a terminal, the lecturer would answer its question
		}
		said += l.ok(arguments[2:]...)
	}
	return said
}

func (l *lecturer) grades() (all board.Export) {
	text, said, code := l.run("export")
	require.Zero(l.t, code, said)
	require.NoError(l.t, json.Unmarshal([]byte(text), &all))
	return all
}

// points returns the totals of Ada, Bob and Cy.
func (l *lecturer) points() string {
	var all []string
	for _, row := range l.grades().Students {
		all = append(all, fmt.Sprint(row.Points))
	}
	return strings.Join(all, " ")
}

// listed returns the list with which an export for Moodle ends. The file on stdout must not have it.
func (l *lecturer) listed() string {
	l.t.Helper()
	file, said, code := l.run("export", "-o", "moodle")
	require.Zero(l.t, code, said)
	require.Equal(l.t, 1+len(l.ids), strings.Count(file, "\n"), file)
	return said
}

// page returns the instructor's page.
func (l *lecturer) page() string { return l.get("") }

func (l *lecturer) get(path string) string {
	link, err := client.ParseLink(l.links.Instructor)
	require.NoError(l.t, err)
	request, err := http.NewRequestWithContext(l.t.Context(), http.MethodGet, link.Server+path, nil)
	require.NoError(l.t, err)
	request.Close = true
	request.Header.Set("Authorization", "Bearer "+link.Token)
	answer, err := http.DefaultClient.Do(request)
	require.NoError(l.t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	require.NoError(l.t, err)
	return html.UnescapeString(string(text))
}

// requireSameListOnPage waits until the page has the list of the export, and no other line.
func (l *lecturer) requireSameListOnPage() {
	l.t.Helper()
	lines := l.grades().ByReason
	require.Eventually(l.t, func() bool {
		page := l.page()
		isMissing := func(a class.Attention) bool {
			return !strings.Contains(page, a.What+"\n<p>"+a.Why) || !strings.Contains(page, a.Choices[0].Command)
		}
		return strings.Count(page, "<dl>") == len(lines) && !slices.ContainsFunc(lines, isMissing)
	}, time.Minute, 50*time.Millisecond)
}

// assign assigns a question. Late work earns half of the points.
func (l *lecturer) assign(name, question string) {
	l.ok("assign", lab+"/"+question, "--name", name, "--late", "50%")
}

// dueNow ends the time for an assignment.
func (l *lecturer) dueNow(name string) {
	l.ok("assign", "--name", name, "--due", time.Now().Format(time.RFC3339Nano))
}

// answer returns the submission of a student who answers a question rightly now.
func (l *lecturer) answer(question string) class.Submission {
	now := time.Now().UTC()
	key := map[string]string{first: "b", second: "a"}[question]
	text, err := json.Marshal(exercise.Evidence{Version: 1, Lab: lab, Exercise: question, Time: now, Answer: key})
	require.NoError(l.t, err)
	packed, err := class.Pack(text)
	require.NoError(l.t, err)
	state := class.Exercise{Attempts: 1, Points: 1, Worth: 1, Passed: &now, Evidence: packed.Digest, Wrong: new(0)}
	s := claim(map[string]class.Exercise{question: state})
	s.Evidence = map[string]class.Evidence{question: packed}
	return s
}

func claim(exercises map[string]class.Exercise) class.Submission {
	return class.Submission{Version: 1, Key: secret.Key(), Lab: lab, Time: time.Now().UTC(), Exercises: exercises}
}

func dated(s class.Submission, at time.Time) class.Submission {
	s.Time = at
	return s
}

// work returns a student's work file.
func (l *lecturer) work(name string, submissions ...class.Submission) []byte {
	text, err := classfile.Work{Class: "Autumn", Student: l.ids[name], Name: name, Submissions: submissions}.Encode()
	require.NoError(l.t, err)
	return text
}

// files are the contents of an archive, by name.
type files map[string][]byte

func inMoodle(name string) string { return name + "_7_assignsubmission_file/work.ddsctl" }

func (l *lecturer) zipped(all files) []byte {
	var text bytes.Buffer
	w := zip.NewWriter(&text)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		entry, err := w.Create(name)
		require.NoError(l.t, err)
		_, err = entry.Write(all[name])
		require.NoError(l.t, err)
	}
	require.NoError(l.t, w.Close())
	return text.Bytes()
}

// archive returns the path of a new archive.
func (l *lecturer) archive(all files) string { return l.write("all submissions.zip", l.zipped(all)) }

func (l *lecturer) write(name string, text []byte) string {
	path := filepath.Join(l.t.TempDir(), name)
	require.NoError(l.t, os.WriteFile(path, text, 0o600))
	return path
}
