package classfile

import (
	"bytes"
	"compress/gzip"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

func TestStudentsFindThemselvesInAClassFileThatNamesNobody(t *testing.T) {
	students := []class.Student{
		{Name: "Ada Lovelace", Email: "ada@example.org", Number: "s1815"},
		{Name: "Hannah Müller", Email: "hm1@example.org"},
		{Name: "Hannah Müller", Number: "s77"},
		{Name: "Grace Hopper", Dropped: true},
	}
	for i := range students {
		students[i].ID = secret.ID()
	}
	due := time.Unix(1_800_000_000, 0).UTC()
	extended := class.Assignment{Name: "one", Exercises: []string{"quiz"}, Due: due, Personal: true}
	want := extended
	extended.Extensions = []class.Extension{{Student: students[0].ID, Due: due.Add(time.Hour)}}
	overview := class.Overview{Class: "Autumn", Students: students, Assignments: []class.Assignment{extended}}
	file, err := NewClass(overview, due).Encode()
	require.NoError(t, err)
	unpacked, err := gzip.NewReader(bytes.NewReader(file))
	require.NoError(t, err)
	text, err := io.ReadAll(unpacked)
	require.NoError(t, err)
	require.NotRegexp(t, `(?i)lovelace|hannah|example|s1815|s77`, string(text))

	posted, err := ReadClass(bytes.NewReader(file))
	require.NoError(t, err)
	require.Equal(t, []class.Assignment{want}, posted.Assignments, "without the extension")
	for typed, i := range map[string]int{
		"Ada Lovelace": 0, "lovelace, ada": 0, " ADA@example.org": 0, "hm1@example.org": 1, "s77": 2,
	} {
		id, err := posted.Find(typed)
		require.NoError(t, err, typed)
		require.Equal(t, students[i].ID, id, typed)
	}
	for typed, why := range map[string]string{
		"Hannah Müller": "several students", "Ada": "no student", "s1815": "no student", "Grace Hopper": "no student",
		"?": "no student",
	} {
		_, err := posted.Find(typed)
		require.ErrorContains(t, err, why, typed)
	}
}

func TestNoCutOrChangedWorkFileIsReadAsOtherWork(t *testing.T) {
	s := class.Submission{
		Version: class.Version, Key: secret.Key(), Lab: "quiz",
		Exercises: map[string]class.Exercise{"first": {Attempts: 1, Worth: 4}},
	}
	work := Work{Class: "Autumn", Student: secret.ID(), Name: "Ada", Submissions: []class.Submission{s}}
	file, err := work.Encode()
	require.NoError(t, err)
	read, err := ReadWork(bytes.NewReader(file))
	require.NoError(t, err)
	require.Equal(t, work, read)
	for i := range file {
		_, err := ReadWork(bytes.NewReader(file[:i]))
		require.Error(t, err, "cut after %d bytes", i)
		changed := bytes.Clone(file)
		changed[i] ^= 1
		if read, err := ReadWork(bytes.NewReader(changed)); err == nil { // gzip's header has unused bytes
			require.Equal(t, work, read, "byte %d", i)
		}
	}
}

func TestAWorkFileIsReadOnlyUpToItsLimit(t *testing.T) {
	file, err := encode(workFormat, 2*maxWork, Work{Name: strings.Repeat("a", maxWork)})
	require.NoError(t, err)
	_, err = ReadWork(bytes.NewReader(file))
	require.ErrorContains(t, err, "larger than 32 MiB")
}
