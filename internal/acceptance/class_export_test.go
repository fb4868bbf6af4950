package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func TestTheInstructorExportsTheClassForOtherPrograms(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t, "--name", "Autumn")
	links, err := host.LoadLinks(p.data)
	require.NoError(t, err)
	state := t.TempDir()
	_, words, code := p.call(state, "class", "join", links.Join, "--name", "José;=1+1")
	require.Zero(t, code, words)

	text, words, code := p.call(state, "class", "export", "--data", p.data, "-o", "gradebook")
	require.Zero(t, code, words)
	require.Contains(t, text, "\ufeffname,number,")
	require.Contains(t, text, `"José;'=1+1"`, "a student who has only joined has a row")

	file := filepath.Join(t.TempDir(), "grades.xlsx")
	text, words, code = p.call(state, "class", "export", "--data", p.data, "-o", "xlsx", "--file", file)
	require.Zero(t, code, words)
	require.Empty(t, text)
	require.Contains(t, words, "wrote the grades of 1 student to "+file)
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "PK", string(content[:2]))

	_, words, code = p.call(state, "class", "export", "--data", p.data, "-o", "moodle")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "e-mail address or ID number")
}

func TestMarksReachTheStudentsOfARosterFromCanvas(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t)
	state, file := t.TempDir(), filepath.Join(t.TempDir(), "list")
	teacher := func(arguments ...string) string {
		return p.ok(state, append(append([]string{"class"}, arguments...), "--data", p.data)...)
	}
	list := "Student,ID,SIS Login ID,Section\n\"Smith, John\",1042,jsmith1,Lab A\n\"Smith, John\",1043,jsmith2,lab a\nTotal: 2 students\n"
	require.NoError(t, os.WriteFile(file, []byte(list), 0o600))
	require.Contains(t, teacher("roster", "--import", file), `note: line 4 was left out, because it is not a student: "Total: 2 students"`)
	teacher("assign", "sharded-redis", "--due", "2099-01-15 18:00", "--zone", "UTC")
	require.Contains(t, teacher("assign", "sharded-redis", "--extend", "2d", "--group", "LAB A"), "extended for group")

	written := func(command string) string { // the people who need attention follow on stderr
		text, words, code := p.call(state, append(strings.Fields("class "+command), "--data", p.data)...)
		require.Zero(t, code, words)
		return text
	}
	require.Regexp(t, `^\x{feff}Student,ID,SIS User ID,SIS Login ID,Section,sharded-redis\n"    Points Possible",,,,,[1-9]\d*\n`+
		`("John Smith","(1042",,"jsmith1|1043",,"jsmith2)","Lab A",\n){2}$`, written("export -o canvas"))
	for _, command := range []string{"export -o canvas", "export -o moodle", "export -o gradebook", "export -o xlsx", "link --students -o csv"} {
		require.NoError(t, os.WriteFile(file, []byte(written(command)), 0o600))
		require.Contains(t, teacher("roster", "--import", file), "added 0, changed 0, unchanged 2", command)
	}
	teacher("roster", "--remove", "jsmith2", "--yes")
	require.Equal(t, "1042", p.marks(state).Students[0].CanvasID)
}
