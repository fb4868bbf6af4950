package outbox_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"iter"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestMain(m *testing.M) { os.Exit(ostest.RunIsolated(m)) }

const catalogue = "../../../labs"

var marker = regexp.MustCompile(`PRIVATE:(\S+?):`)

// markedCopy copies a lab's folder, and adds a marker with the name of each file to all of its lines.
func markedCopy(t *testing.T, folder string) string {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(folder)))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "notes.txt"), []byte("mine\n"), 0o600))
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		marked := strings.ReplaceAll(string(text)+"\n", "\n", " # PRIVATE:"+name+":\n")
		return os.WriteFile(filepath.Join(dir, name), []byte(marked), 0o600)
	}))
	return dir
}

// idleLab is a lab for checks that only read files.
type idleLab struct{ exercise.Lab }

func (idleLab) HealAll(context.Context) error        { return nil }
func (idleLab) RestoreTraffic(context.Context) error { return nil }

func (idleLab) Reserve(context.Context) (func(), error)           { return func() {}, nil }
func (idleLab) TrafficRevision(context.Context) (int64, error)    { return 0, nil }
func (idleLab) Faults(context.Context) ([]telemetry.Fault, error) { return nil, nil }

func (idleLab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		if yield(telemetry.Snapshot{Time: time.Now()}, nil) {
			<-ctx.Done()
		}
	}
}

// evidenceOf takes the samples of a task's checks on files. The other checks need containers, and stay empty.
func evidenceOf(t *testing.T, ex format.Exercise, dir string) (e exercise.Evidence) {
	for _, check := range ex.Checks() {
		var sample exercise.Sample
		if check.File != nil {
			single := format.Exercise{Do: &format.Do{Checks: []format.Check{{File: check.File}}}}
			read, err := exercise.Collect(t.Context(), idleLab{}, single, "", exercise.Options{Folder: os.DirFS(dir)})
			require.NoError(t, err)
			sample = read.Checks[0]
			require.Regexp(t, marker, sample.File)
		}
		e.Checks = append(e.Checks, sample)
	}

	e.Time = time.Now()
	e.Source = workbench.Files{Absolute: dir}.SourceOf(ex.Edit.Files)
	return e
}

// student is a member of a class whose server keeps all that it gets.
type student struct {
	client.Member
	t    *testing.T
	con  *console.Console
	said bytes.Buffer

	mu       sync.Mutex
	requests [][]byte
	protocol int
}

func newStudent(t *testing.T) *student {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()

	s := &student{t: t, protocol: class.Protocol}
	s.con = console.New(nil, &s.said, &s.said)
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	s.Member = client.Member{Class: "Autumn", ID: "0123456789abcdef", Server: server.URL}
	require.NoError(t, s.Save(member.File()))
	return s
}

func (s *student) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	var submission class.Submission
	_ = json.Unmarshal(body, &submission)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests = append(s.requests, body)

	var response any = []int{}
	switch {
	case path.Base(r.URL.Path) == "contact":
		response = class.Contact{Class: "Autumn", Known: true}
	case r.URL.Path == "/api/class":
		response = class.Info{Protocol: s.protocol}
	case r.Method == http.MethodPut:
		response = class.Receipt{Attempts: len(submission.Attempts)}
	}
	_ = json.NewEncoder(w).Encode(response)
}

// byServer submits all work, and returns the bodies of all requests since the last call.
func (s *student) byServer() (bodies [][]byte) {
	q, err := member.OpenQueue(s.Member)
	require.NoError(s.t, err)
	_, err = member.SubmitChanges(s.t.Context(), s.con, s.Member, q, nil, time.Minute, 0)
	require.NoError(s.t, err)

	s.mu.Lock()
	defer s.mu.Unlock()
	bodies, s.requests = s.requests, nil
	return bodies
}

// byFile returns the submissions in the work file.
func (s *student) byFile() (bodies [][]byte) {
	require.NoError(s.t, member.Record(s.t.Context(), s.con, s.Member, nil))
	work, err := member.Work(s.t.Context(), s.con, s.Member, nil)
	require.NoError(s.t, err)
	file, err := work.Encode()
	require.NoError(s.t, err)
	work, err = classfile.ReadWork(bytes.NewReader(file))
	require.NoError(s.t, err)

	for _, submission := range work.Submissions {
		body, err := json.Marshal(submission)
		require.NoError(s.t, err)
		bodies = append(bodies, body)
	}
	return bodies
}

var compressed = regexp.MustCompile(`\{"digest":"\w+","gzip":"[^"]+"\}`)

// unpacked returns some bodies as one text, with everything that is compressed in any of their fields.
func unpacked(t *testing.T, bodies [][]byte) string {
	return string(compressed.ReplaceAllFunc(bytes.Join(bodies, nil), func(piece []byte) []byte {
		var packed class.Evidence
		require.NoError(t, json.Unmarshal(piece, &packed))
		text, err := class.Unpack(packed.Gzip, packed.Digest)
		require.NoError(t, err)
		return text
	}))
}

func markedFiles(text string) (names []string) {
	for _, found := range marker.FindAllStringSubmatch(text, -1) {
		names = append(names, found[1])
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func TestOnlyTheAnnouncedFilesOfEachTaskAreSent(t *testing.T) {
	folders, err := filepath.Glob(catalogue + "/ch*/*/lab.yaml")
	require.NoError(t, err)
	tasks := 0
	for _, file := range folders {
		slug := filepath.Base(filepath.Dir(file))
		exercises, err := labs.Exercises(slug)
		require.NoError(t, err)
		for _, ex := range exercises {
			if ex.Edit != nil {
				tasks++
				t.Run(slug+"/"+ex.ID, func(t *testing.T) { sendsOnlyItsFiles(t, slug, ex, filepath.Dir(file)) })
			}
		}
	}
	require.Greater(t, tasks, 30)
}

func sendsOnlyItsFiles(t *testing.T, slug string, ex format.Exercise, folder string) {
	s, sheet := newStudent(t), score.For(slug, "")
	evidence := evidenceOf(t, ex, markedCopy(t, folder))
	announced := "your " + strings.Join(ex.Edit.Files, ", ") + ", "
	require.True(t, strings.HasPrefix(outbox.Announcement(ex), announced))

	for _, result := range []exercise.Result{
		{Verdict: expect.Fails}, {Verdict: expect.Fails, Points: 0.5}, {Verdict: expect.Holds, Points: 1},
	} {
		evidence.Time = evidence.Time.Add(time.Second)
		require.NoError(t, sheet.KeepSource(ex, evidence.Source))
		_, err := sheet.Record(ex, evidence, result)
		require.NoError(t, err)

		for _, send := range []func() [][]byte{s.byFile, s.byServer} {
			s.said.Reset()
			sent := unpacked(t, send())
			require.ElementsMatch(t, ex.Edit.Files, markedFiles(sent), "%+v", result)
			for _, name := range ex.Edit.Files {
				require.Contains(t, s.said.String(), name)
			}
			for _, excerpt := range regexp.MustCompile(`"excerpt_of":"(.*?)"`).FindAllStringSubmatch(sent, -1) {
				require.Contains(t, outbox.Announcement(ex), excerpt[1])
			}
		}
	}

	var stored exercise.Evidence
	text, err := sheet.Evidence(ex.ID)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &stored))
	before, again := sheet.Grade(ex, evidence), exercise.Grade(ex, stored)
	require.Equal(t, before.Points, again.Points)
	for i, check := range before.Checks {
		require.Equal(t, check.Verdict, again.Checks[i].Verdict, check.Text)
	}
}

func fileTask(check format.FileCheck) format.Exercise {
	return format.Exercise{ID: "once", Points: 4,
		Edit: &format.Edit{Files: []string{"send_code.py"}, Checks: []format.Check{{File: &check}}}}
}

func TestAnExcerptHasOnlyTheWordsThatDecideItsCheck(t *testing.T) {
	for _, c := range []struct{ pattern, file, want string }{
		{`^[^#]*\battempts: 12\b`, "key: secret\r\nretry: {pin: 7, attempts: 12} # private\r\n", "\nattempts: 12"},
		{`^[^#]*\battempts: 12\b`, "attempts: 120\n# attempts: 12", ""},
		{`^slow: \S+$`, "slow: größer", "slow: g"},
		{`^\s*$`, "no empty line", "n"},
	} {
		for _, isAbsent := range []bool{false, true} {
			ex := fileTask(format.FileCheck{Path: "functions.yaml", Match: c.pattern, Absent: isAbsent})
			whole := exercise.Evidence{Checks: []exercise.Sample{{Read: true, File: c.file}}}
			minimal := outbox.Minimal(ex, whole)
			require.Equal(t, c.want, minimal.Checks[0].File)
			require.Equal(t, c.file, whole.Checks[0].File, "the learner still sees the whole line")
			require.Equal(t, exercise.Grade(ex, whole).Points, exercise.Grade(ex, minimal).Points)
		}
	}
}

func TestWholeFilesInTheEvidenceOfAnOlderVersionAreNamed(t *testing.T) {
	var contents outbox.SourceContents
	contents.Add(exercise.Evidence{
		Source: []exercise.SourceFile{{Name: "send_code.py"}, {Name: "big.py", Omitted: outbox.TooLarge}},
		Checks: []exercise.Sample{{File: "all of it"}, {File: "if", ExcerptOf: "verify.py"}},
	}, fileTask(format.FileCheck{Path: "functions.yaml"}).Checks)
	require.Equal(t, "functions.yaml, send_code.py, and the words that a check looks for in verify.py",
		contents.String())
}

func TestAStudentHearsOfAFileThatIsLeftOutUntilItIsSent(t *testing.T) {
	s, sheet, ex := newStudent(t), score.For("faas-2fa", ""), fileTask(format.FileCheck{})
	pass := func(file exercise.SourceFile) (isWhole bool) {
		s.said.Reset()
		file.Name = "send_code.py"
		evidence := exercise.Evidence{Source: []exercise.SourceFile{file}}
		_, err := sheet.Record(ex, evidence, exercise.Result{Verdict: expect.Holds, Points: 4})
		require.NoError(t, err)
		sheet.Submit(t.Context(), s.con, true)
		isWhole, err = sheet.PassedWhole(ex)
		require.NoError(t, err)
		return isWhole
	}

	require.False(t, pass(exercise.SourceFile{Omitted: outbox.Link}))
	require.Contains(t, s.said.String(), "your instructor does not get send_code.py (a link): replace the link")
	require.False(t, pass(exercise.SourceFile{Omitted: outbox.TooLarge}))
	require.Contains(t, s.said.String(), "(too large): shorten your files to 64 KiB")
	require.True(t, pass(exercise.SourceFile{Text: "pass"}))
	require.NotContains(t, s.said.String(), "does not get")
}

func TestOnlyTheLastFailedAttemptIsHandedInAndOnlyOnce(t *testing.T) {
	s, sheet, ex := newStudent(t), score.For("faas-2fa", ""), fileTask(format.FileCheck{})
	fail := func(text string) {
		require.NoError(t, sheet.KeepSource(ex, []exercise.SourceFile{{Name: "send_code.py", Text: text}}))
	}

	fail("first try")
	require.Contains(t, unpacked(t, s.byFile()), "first try")
	fail("second try")
	require.Regexp(t, "second try", unpacked(t, s.byFile()))
	require.NotContains(t, unpacked(t, s.byFile()), "first try")

	require.Contains(t, unpacked(t, s.byServer()), "second try")
	fail("second try")
	require.Empty(t, unpacked(t, s.byServer()))

	fail("third try")
	sheet.Submit(t.Context(), s.con, false)
	require.Contains(t, unpacked(t, s.requests), "third try", "a failed check reports it at once")
}

func TestWorkStaysQueuedUntilTheServerSpeaksTheSameProtocol(t *testing.T) {
	s := newStudent(t)
	q, err := member.OpenQueue(s.Member)
	require.NoError(t, err)
	tried := map[string]class.Exercise{"any": {Attempts: 1, Worth: 1}}
	require.NoError(t, q.Add(class.Submission{Version: 1, Key: secret.Key(), Lab: "waiting", Exercises: tried}))

	s.protocol = 0
	_, err = member.SubmitChanges(t.Context(), s.con, s.Member, q, nil, time.Minute, 0)
	require.ErrorContains(t, err, "the class server runs an older ddsctl")

	s.mu.Lock()
	s.protocol = class.Protocol
	s.mu.Unlock()
	require.Contains(t, string(bytes.Join(s.byServer(), nil)), `"waiting"`)
}
