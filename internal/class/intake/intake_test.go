package intake

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

var (
	made   = time.Unix(1_800_000_000, 0).UTC()
	due    = made.Add(24 * time.Hour)
	now    = due.Add(24 * time.Hour)
	autumn = class.Overview{
		Class: "Autumn", Made: made,
		Assignments: []class.Assignment{{Name: "week-1", Exercises: []string{"sharded-redis"}, Due: due}},
		Students: []class.Student{
			{ID: "ada", Name: "Ada Lovelace", Group: "Team 1", Login: "a_love"},
			{ID: "zoe", Name: "Zoë van O'Neil-Smith", Email: "zoe@example.org"},
			{ID: "hannah-1", Name: "Hannah Müller", CanvasID: "71"},
			{ID: "hannah-2", Name: "Hannah Müller", CanvasID: "72"},
			{ID: "second", Name: "A. L.", MergedInto: "ada"},
		},
	}
)

// workOf returns a student's file with a further try at each of the times.
func workOf(t *testing.T, id string, times ...time.Time) []byte {
	w := classfile.Work{Class: autumn.Class, Made: made, Student: id, Name: id}
	for i, at := range times {
		w.Submissions = append(w.Submissions, class.Submission{
			Version: class.Version, Key: secret.Key(), Lab: "sharded-redis", Time: at,
			Exercises: map[string]class.Exercise{"when-it-dies": {Attempts: i + 1, Worth: 1}},
		})
	}
	text, err := w.Encode()
	require.NoError(t, err)
	return text
}

// zipped returns a ZIP archive with files in the order of their names.
func zipped(t *testing.T, files map[string][]byte) []byte {
	var text bytes.Buffer
	w := zip.NewWriter(&text)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		entry, err := w.Create(name)
		require.NoError(t, err)
		_, err = entry.Write(files[name])
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return text.Bytes()
}

// archive returns the files of such an archive.
func archive(t *testing.T, files map[string][]byte) []File {
	path := filepath.Join(t.TempDir(), "submissions.zip")
	require.NoError(t, os.WriteFile(path, zipped(t, files), 0o600))
	source, err := Open(path)
	require.NoError(t, err)
	t.Cleanup(source.Close)
	return source.Files
}

func plan(t *testing.T, o Options, name string, text []byte) (Result, []Planned) {
	o.Now = now
	return NewPlanner(autumn, o).Plan(archive(t, map[string][]byte{name: text})[0])
}

// The names are formed as in Moodle's mod/assign/classes/downloader.php and in Canvas's lib/content_zipper.rb.
func TestAFileCountsOnlyForTheStudentWhomTheCourseSystemNames(t *testing.T) {
	const verified, unverified, refused = "imported true", "imported false", "refused false"
	for _, c := range []struct{ name, owner, want string }{
		{"Ada Lovelace_1234_assignsubmission_file/work.ddsctl", "ada", verified},
		{"Ada Lovelace_1234_assignsubmission_file_/work.ddsctl", "ada", verified},
		{"Ada Lovelace_1234_assignsubmission_file_work (1).ddsctl", "ada", verified},
		{"DS-Week 1-88/Lovelace, Ada_1234_assignsubmission_file/sub/renamed.txt", "second", verified},
		{"Zoe\u0308 van ONeil-Smith_9_assignsubmission_file/work.ddsctl", "zoe", verified},
		{"Hannah Müller_7_assignsubmission_file/work.ddsctl", "hannah-2", unverified},
		{"Participant_1234_assignsubmission_file/work.ddsctl", "ada", unverified},
		{"Ada Lovelace_1234_assignsubmission_file/work.ddsctl", "zoe", refused},
		{"Default group_assignsubmission_file/work.ddsctl", "ada", refused},
		{"Eve_5_assignsubmission_file/Ada Lovelace_1_assignsubmission_file_work.ddsctl", "ada", refused},
		{"Eve_5_assignsubmission_file_lovelaceada_1_2_work.ddsctl", "ada", refused},

		{"lovelaceada_4711_90210_work-1.ddsctl", "ada", verified},
		{"lovelaceada_LATE_4711_90210_work.ddsctl", "ada", verified},
		{"vanoneilsmithzoë_4712_90211_work.ddsctl", "zoe", verified},
		{"marriedhannah_72_90212_work.ddsctl", "hannah-2", verified},
		{"müllerhannah_71_90212_work.ddsctl", "hannah-2", refused},
		{"lovelaceada_71_90212_work.ddsctl", "ada", refused},
		{"anon_Xy3Za_90213_work.ddsctl", "ada", unverified},
		{"eve_5_6_Ada Lovelace_1_assignsubmission_file_work.ddsctl", "ada", refused},

		{"Team 1_3_assignsubmission_file/work.ddsctl", "ada", unverified},
		{"Team 1_3_assignsubmission_file/work.ddsctl", "zoe", refused},

		{"Week_1_a_love_attempt_2027-01-16-08-01-00_work.ddsctl", "ada", verified},
		{"Week 1_zoe_attempt_2027-01-16-08-01-00_work.ddsctl", "zoe", verified},
		{"Week 1_zoe_attempt_2027-01-16-08-01-00_work.ddsctl", "ada", refused},
		{"Week 1_zoe_attempt_2027-01-16-08-01-00_a_love_attempt_2027-01-16-08-01-00.ddsctl", "ada", refused},
		{"Week 1_eve_attempt_2027-01-16-08-01-00_work.ddsctl", "ada", refused},
		{"Week 1_s4711_attempt_2027-01-16-08-01-00_work.ddsctl", "zoe", unverified},

		{"work-ada.ddsctl", "ada", unverified},
		{"work_2026_12_31.ddsctl", "ada", unverified},
		{"work_31_12_2026_final.ddsctl", "ada", unverified},
		{"work-ada_2027_01_15.ddsctl", "ada", unverified},
		{"ada_week_1_2_work.ddsctl", "ada", unverified},
		{"Ada_Lovelace_123456_1_work.ddsctl", "ada", unverified},
		{"../../outside.ddsctl", "ada", unverified},
	} {
		r, planned := plan(t, Options{}, c.name, workOf(t, c.owner, due.Add(time.Minute)))
		require.Equal(t, c.want, fmt.Sprint(r.Outcome, " ", r.Verified), "%s: %s", c.name, r.Why)
		require.Equal(t, c.want == refused, len(planned) == 0, c.name)
	}
	const married = "Ada King_1_assignsubmission_file/work.ddsctl"
	r, _ := plan(t, Options{AcceptFrom: []string{"Ada Lovelace"}}, married, workOf(t, "ada", due))
	require.Contains(t, r.Why, "Ada King handed it in, but it has the work of Ada Lovelace")
	r, _ = plan(t, Options{AcceptFrom: []string{"Eve", "Ada King"}}, married, workOf(t, "ada", due))
	require.Equal(t, Imported, r.Outcome)
}

func TestABadFileIsNamedAndStopsNothing(t *testing.T) {
	good := workOf(t, "ada", due)
	spring, err := classfile.Work{Class: "Autumn", Made: now, Student: "other"}.Encode()
	require.NoError(t, err)
	posted, err := classfile.NewClass(autumn, now).Encode()
	require.NoError(t, err)
	files := archive(t, map[string][]byte{
		"1.ddsctl": good[:len(good)-5], "2.ddsctl": nil, "3.ddsctl": spring, "4.ddsctl": posted,
		"5.ddsctl": workOf(t, "gone", due), "6.pdf": []byte("%PDF"), "7.ddsctl": good, "8.ddsctl": good,
		"__MACOSX/._7.ddsctl": []byte("x"),
	})
	want := []string{
		"refused: it is damaged", "refused: it is damaged", "refused: it is from another class",
		"refused: it is the instructor's class file", "refused: .* not in this class",
		"skipped", "imported", "repeated",
	}
	require.Len(t, files, len(want))
	planner := NewPlanner(autumn, Options{Now: now})
	for i, f := range files {
		r, _ := planner.Plan(f)
		require.Regexp(t, want[i], fmt.Sprintf("%s: %s", r.Outcome, r.Why), f.Name)
	}
}

func TestWhoseClockDecides(t *testing.T) {
	times := func(o Options, name string, done ...time.Time) (list []time.Time) {
		_, planned := plan(t, o, name, workOf(t, "ada", done...))
		for _, one := range planned {
			list = append(list, one.last())
		}
		return list
	}
	const moodle, canvas = "Ada Lovelace_1_assignsubmission_file/w.ddsctl", "lovelaceada_LATE_1_2_w.ddsctl"
	require.Equal(t, []time.Time{made, due, now},
		times(Options{}, moodle, made.Add(-time.Hour), due, now.Add(time.Hour)))
	require.Equal(t, []time.Time{now.Add(-time.Microsecond), now}, times(Options{Received: now}, moodle, made, due))

	r, planned := plan(t, Options{}, canvas, workOf(t, "ada", due))
	require.Empty(t, planned)
	require.Contains(t, r.Why, "late in Canvas, but by the student's clock it has work for week-1")
	require.Equal(t, []time.Time{now}, times(Options{Received: now}, canvas, due))
	require.Equal(t, []time.Time{due}, times(Options{AcceptFrom: []string{"lovelaceada"}}, canvas, due))
}

func importAll(t *testing.T, files map[string][]byte) (results []Result, counts []time.Time) {
	var mu sync.Mutex
	store := func(_ context.Context, _ string, s class.Submission, received time.Time) error {
		mu.Lock()
		defer mu.Unlock()
		counts = append(counts, Planned{Submission: s, Received: received}.last())
		return nil
	}
	results, err := NewPlanner(autumn, Options{Now: now}).Import(t.Context(), archive(t, files), store)
	require.NoError(t, err)
	return results, counts
}

func TestWorkCountsAtItsFirstUploadToBlackboard(t *testing.T) {
	name := func(assignment string, at time.Time) string {
		return assignment + "_zoe_attempt_" + at.Local().Format(blackboardTime) + "_work.ddsctl"
	}
	work, late := workOf(t, "zoe", made), due.Add(time.Hour)
	_, counts := importAll(t, map[string][]byte{name("A", now): work, name("B", late): work})
	require.Len(t, counts, 1)
	require.WithinDuration(t, late, counts[0], 0)

	_, counts = importAll(t, map[string][]byte{name("A", due): workOf(t, "zoe", late)})
	require.WithinDuration(t, late, counts[0], 0, "a name that a student has chosen does not make work earlier")
}

func TestAnonymousGradingIsRecognisedInAnyLanguage(t *testing.T) {
	results, _ := importAll(t, map[string][]byte{
		"Deelnemer_1_assignsubmission_file/work.ddsctl": workOf(t, "ada", due),
		"Deelnemer_2_assignsubmission_file/work.ddsctl": workOf(t, "zoe", due),
		"Deelnemer_3_assignsubmission_file/report.pdf":  nil,
	})
	require.Equal(t, []Outcome{Imported, Imported}, []Outcome{results[0].Outcome, results[1].Outcome})
	_, unknown := NewPlanner(autumn, Options{}).Notes(results)
	require.Len(t, unknown, 1)
	require.Equal(t, "Deelnemer 3", unknown[0].Name)
}

func TestTheNamesInsideAStudentsArchiveDoNotChangeTheSender(t *testing.T) {
	inner := zipped(t, map[string][]byte{"lovelaceada_1_2_work.ddsctl": workOf(t, "ada", due)})
	results, _ := importAll(t, map[string][]byte{
		"müllerhannah_71_3_work.zip": inner,
		"müllerhannah_72_4_work.zip": zipped(t, map[string][]byte{"in.zip": inner}),
	})
	require.Contains(t, results[0].Why, "(Canvas ID 71) handed it in, but it has the work of Ada Lovelace")
	require.Equal(t, []any{Skipped, "hannah-2"}, []any{results[1].Outcome, results[1].Student})
}

func TestAFileThatABrowserHasUnpackedIsRead(t *testing.T) {
	unpacked, err := gzip.NewReader(bytes.NewReader(workOf(t, "ada", due)))
	require.NoError(t, err)
	text, err := io.ReadAll(unpacked)
	require.NoError(t, err)
	r, _ := plan(t, Options{}, "work.ddsctl", text)
	require.Equal(t, Imported, r.Outcome, r.Why)
	r, _ = plan(t, Options{}, "work.tar.gz", []byte("no work file"))
	require.Contains(t, r.Why, "unpack it")
}

func TestAcceptingAFileSettlesTheLineOfWhoeverHasUploadedIt(t *testing.T) {
	work := workOf(t, "zoe", due)
	files := archive(t, map[string][]byte{
		"Ada Lovelace_1_assignsubmission_file/work.ddsctl": work, "a.ddsctl": work,
	})
	overview := autumn
	overview.Students = slices.Clone(autumn.Students)
	for _, acceptFrom := range [][]string{nil, {"Ada Lovelace"}} {
		planner := NewPlanner(overview, Options{Now: now, AcceptFrom: acceptFrom})
		planner.Plan(files[1])
		r, _ := planner.Plan(files[0])
		notes, _ := planner.Notes([]Result{r})
		require.Contains(t, notes.Uploads, "ada")
		require.Equal(t, acceptFrom != nil, notes.Uploads["ada"].Settled)
		overview.Students[0].Upload = new(notes.Uploads["ada"])
	}
}

func TestAnArchiveWithTooManyFilesIsRefused(t *testing.T) {
	var text bytes.Buffer
	w := zip.NewWriter(&text)
	for i := range maxEntries + 1 {
		_, err := w.CreateHeader(&zip.FileHeader{Name: fmt.Sprint(i)})
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	path := filepath.Join(t.TempDir(), "many.zip")
	require.NoError(t, os.WriteFile(path, text.Bytes(), 0o600))
	_, err := Open(path)
	require.ErrorContains(t, err, "more than 20000 files")
}

func TestTheFilesOfThreeHundredStudentsAreImportedOnce(t *testing.T) {
	const students, tries = 300, 10
	c, err := host.Open(t.Context(), host.Config{Data: t.TempDir(), Name: "Autumn"})
	require.NoError(t, err)
	defer c.Close()
	var roster class.RosterRequest
	for i := range students {
		roster.Students = append(roster.Students, class.Listed{Name: fmt.Sprint("Student ", i)})
	}
	_, err = c.Import(t.Context(), roster)
	require.NoError(t, err)
	overview, err := c.Overview(t.Context())
	require.NoError(t, err)
	handedIn := map[string][]byte{}
	for i, s := range overview.Students {
		name := fmt.Sprintf("%s_%d_assignsubmission_file/work.ddsctl", s.Name, i)
		handedIn[name] = workOf(t, s.ID, slices.Repeat([]time.Time{overview.Made}, tries)...)
	}
	files := archive(t, handedIn)
	for _, want := range []Outcome{Imported, Repeated} {
		began := time.Now()
		overview, err := c.Overview(t.Context())
		require.NoError(t, err)
		results, err := NewPlanner(overview, Options{Now: began}).Import(t.Context(), files, c.SubmitFor)
		require.NoError(t, err)
		t.Logf("%s after %v", want, time.Since(began))
		require.Len(t, results, students)
		for _, r := range results {
			require.Equal(t, want, r.Outcome, r.Why)
		}
	}
	marks, err := c.Export(t.Context())
	require.NoError(t, err)
	require.Len(t, marks.Marks, students)
	for _, m := range marks.Marks {
		require.Equal(t, tries, m.Attempts)
		require.Len(t, marks.Submissions[m.Student], tries)
	}
}
