//go:build unix

package acceptance

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"
)

// captures is the script command `screen NAME COLUMNS ROWS LINE [PATTERN KEYS]...`. It types a command line, and saves
// what the terminal shows as testdata/screens/NAME.ansi, which `make pictures` draws. It waits until the terminal shows
// each pattern, and then presses its keys, such as 'q\r'. The screen is saved before the last keys, which must end the
// command. Without keys, it is saved when the command has ended.
func (r *reader) captures(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 4 || len(args)%2 != 0 {
		ts.Fatalf("usage: screen NAME COLUMNS ROWS LINE [PATTERN KEYS]...")
	}
	columns, err := strconv.Atoi(args[1])
	ts.Check(err)
	rows, err := strconv.Atoi(args[2])
	ts.Check(err)
	cmd := asReader(ts, exec.Command("bash", "-c", args[3]))
	cmd.Env = append(cmd.Env, "COLORTERM=truecolor")
	s := onTerminal(r.t, cmd, uint16(rows), uint16(columns))
	var shown string
	for rest := args[4:]; len(rest) > 0; rest = rest[2:] {
		pattern, deadline := regexp.MustCompile(rest[0]), time.Now().Add(10*time.Minute)
		for ; ; time.Sleep(200 * time.Millisecond) {
			terminal := s.emulated(rows, columns)
			shown = terminal.Render()
			if pattern.MatchString(terminal.String()) {
				break
			}
			if time.Now().After(deadline) {
				ts.Fatalf("%q did not appear:\n%s", pattern, terminal.String())
			}
		}
		keys, err := strconv.Unquote(`"` + rest[1] + `"`)
		ts.Check(err)
		s.press(keys)
	}
	_ = cmd.Wait() // a picture may show a negative verdict
	if shown == "" {
		ts.Check(s.tty.Close())
		<-s.done
		shown = s.emulated(rows, columns).Render()
	}
	shown = strings.NewReplacer("\r", "", ts.Getenv("HOME"), "~").Replace(shown)
	name := filepath.Join(ts.Getenv("DOCS"), "..", "testdata", "screens", args[0]+".ansi")
	ts.Check(os.WriteFile(name, []byte(strings.TrimRight(shown, " \n")+"\n"), 0o644))
}

func TestAScreenIsSavedWithItsColours(t *testing.T) {
	script := filepath.Join(t.TempDir(), "screen.txtar")
	require.NoError(t, writeFile(script, `env DOCS=$WORK/docs HOME=/home/ada
mkdir testdata/screens
screen ended 20 5 'printf "\033[31mfails\033[m in $HOME"; exit 4'
grep '^\x1b\[31mfails\x1b\[0?m in ~\n$' testdata/screens/ended.ansi
screen asked 20 5 'read -p name: a; read -p "hello $a" b; echo bye' name: 'ada\r' 'hello ada' '\r'
grep 'hello ada' testdata/screens/asked.ansi
! grep bye testdata/screens/asked.ansi
`))
	p := params("")
	p.Files, p.Cmds["screen"] = []string{script}, (&reader{t: t}).captures
	runScripts(t, p)
}
