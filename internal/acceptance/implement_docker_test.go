//go:build unix

package acceptance

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
)

// greeter is a learner with the pattern of testdata/implement/greeter.txtar.
type greeter struct {
	*user
	lab, starter string
}

func newGreeter(t *testing.T, name string) greeter {
	g := greeter{user: newShopkeeper(t, name), lab: t.TempDir()}
	archive, err := txtar.ParseFile(patternData + "/greeter.txtar")
	require.NoError(t, err)
	for i, file := range archive.Files {
		archive.Files[i].Data = []byte(strings.ReplaceAll(string(file.Data), "name: NAME", "name: "+g.name))
		if file.Name == "implement/starter/main.py" {
			g.starter = string(file.Data)
		}
	}
	require.NoError(t, txtar.Write(archive, g.lab))
	return g
}

// answering returns the starter with other statements in place of its wrong answer.
func (g greeter) answering(statements string) string {
	return strings.Replace(g.starter, `body = b"not written yet"`, statements, 1)
}

// folderWith returns a new folder with a file.
func folderWith(t *testing.T, name, text string) string {
	dir := t.TempDir()
	require.NoError(t, writeFile(filepath.Join(dir, name), text))
	return dir
}

// once runs the stages of a lab for the program in a folder.
func (u *user) once(lab, dir string, flags ...string) (result implement.Result) {
	u.t.Helper()
	const limit = 15 * time.Minute // a single step may take five
	out, words, code := u.tryWithin(limit, append([]string{"implement", lab, dir, "--once", "-o", "json"}, flags...)...)
	require.NoError(u.t, json.Unmarshal([]byte(out), &result), words)
	require.Equal(u.t, map[bool]int{true: exit.Done, false: exit.Unmet}[result.Passed], code, words)
	return result
}

func TestAProgramIsWrittenOnOneScreen(t *testing.T) {
	g := newGreeter(t, "write")
	dir := filepath.Join(t.TempDir(), "new")
	save := func(text string) { require.NoError(t, writeFile(filepath.Join(dir, "main.py"), text)) }

	s := g.screen(24, 80, noColor, "implement", g.lab, dir)
	s.sees(`✗ 1 it greets`, `· 2 it greets without names`, `[╭┏] ?(. )?app`, `the greeter is starting`,
		`✗ guest-\d+ was not greeted`, `─ GET /guest-\d+ ─`, `200 not written yet`)
	s.press("h\r")
	s.sees(`Hint 1\. Look at the path`)
	s.press("s\r")
	s.sees(`the solution is locked until you pass stage 1`)
	_, words, code := g.try("implement", g.lab, dir, "--once")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "another `ddsctl implement` is using")

	s.press("r\r")
	s.sees(`METHOD NODE/PATH BODY`)
	s.press("get /Ada\r")
	s.sees(`HTTP/1.1 200 OK`)
	s.press("2\r")
	s.sees(`stage 2 of 2`)
	s.sees(`✓ 2 it greets without names`, `✗ 1 it greets`)

	save(g.starter + "this is no Python")
	s.sees(`your program has crashed in app with exit code 1`, `SyntaxError`)
	save(g.answering(`body = urlopen("http://names:8080" + self.path).read()`))
	s.sees(`✓ 1 `, `✗ 2 it greets without names`, `visits succeed while names is paused`,
		`↯ pause names`, `client +app`)
	right := g.answering(`body = self.path.encode()`)
	save(right)
	s.sees(`✓ 1 it greets`, `✓ 2 it greets without names`, `you have 3 of 3 points`)
	s.press("m\r")
	s.sees(`your program .*\d+ .*s`, `the real greeter .*\d+ .*s`)
	s.press("s\r")
	s.sees(`the reference in Python`, `the reference in Go`)
	last := right + "\n# the real component has to make room again"
	save(strings.Replace(last, "self.path.encode()", `b"hello"`, 1))
	s.sees(`✗ 1 it greets`, `200 hello`)
	save(last)
	s.sees(`you have 3 of 3 points`)
	s.press("q\r")
	require.Zero(t, s.end())
	s.sees(`you have passed 2 of 2 stages`)
	require.True(t, g.state().Empty(), "the lab is removed")
	kept, err := os.ReadFile(filepath.Join(dir, "main.py"))
	require.NoError(t, err)
	require.Equal(t, last, string(kept))
}

func TestALessonEndsWithTheProgram(t *testing.T) {
	g := newGreeter(t, "after")
	finishShortPath(t)
	t.Cleanup(func() { leftNothing(t, g.client, g.name+"-outer") })
	t.Chdir(t.TempDir())
	s := g.screen(24, 80, noColor, "learn", g.lab)
	s.sees(`A lab that greets`, `Enter: continue`)
	s.press("\r")
	s.sees(`Now write it yourself`, `2\. it greets without names \(2 points\)`)
	s.press("w\r")
	s.sees(`Enter: Python`)
	s.press("p\r")
	s.sees(`✗ 1 it greets`, `was not greeted`)
	s.press(ctrlC)
	require.Zero(t, s.end())
	s.sees(`continues with your\s+program`)
	require.FileExists(t, "my-"+g.name+"-program/CONTRACT.md")
}

func TestAProgramThatMisbehavesGetsAClearMessage(t *testing.T) {
	g := newGreeter(t, "misbehaves")
	g.run("lab", "up", filepath.Join(g.lab, "implement")) // it stays for all cases
	for _, c := range []struct{ name, file, text, why, details string }{
		{"crash in a request", "main.py", g.answering(`import os; print("my last words"); os._exit(7)`), "crashed in app with exit code 7", "my last words"},
		{"end", "main.py", `print("done")`, "has ended in app, but it must keep running", "done"},
		{"hang", "main.py", g.answering(`import time; time.sleep(99)`), `GET /guest-\d+ to app: no response within 3 s`, "no response"},
		{"only localhost", "main.py", strings.Replace(g.starter, `("", 8080)`, `("127.0.0.1", 8080)`, 1), "nothing listens on port 8080; .* not only on localhost", "is starting"},
		{"flood", "main.py", `while True: print("\x1b[2Jagain " * 20)`, "has printed more than .* and was stopped", `\n    again again`},
		{"memory", "main.py", `all = b"x" * (1 << 30)`, "needed more than 256 MB", ""},
		{"rights", "main.py", "import os\nprint(os.getuid(), [os.access(d, os.W_OK) for d in ('/program', '/data', '/tmp')])", "has ended", `65534 \[False, False, True\]`},
		{"compiler", "main.go", "package main\n\nfunc main() { greet() }\n", "does not compile", `main.go:3:15: undefined: greet`},
		{"Dockerfile", "Dockerfile", "FROM debian:trixie-slim\nRUN echo no such package && false\n",
			"the Dockerfile does not build", `\n    no such package\n(?s).*The whole log is in`},
		{"dependency", "main.py", "import requests", "has crashed", `package requests (?s).* --language docker`},
	} {
		t.Run(c.name, func(t *testing.T) {
			stages := g.on(t).once(g.lab, folderWith(t, c.file, c.text)).Stages
			require.Regexp(t, c.why, stages[0].Why)
			require.Regexp(t, c.details, stages[0].Details)
			require.Equal(t, "not run, because an earlier stage failed", stages[1].Why)
		})
	}

	t.Run("the seed repeats a failure", func(t *testing.T) {
		dir := folderWith(t, "main.py", g.starter)
		first := g.on(t).once(g.lab, dir, "--seed", "1")
		require.NotEqual(t, first.Stages[0].Why, g.on(t).once(g.lab, dir, "--seed", "2").Stages[0].Why)
		out, _, code := g.on(t).try("implement", g.lab, dir, "--once", "--seed", "1", "-o", "junit")
		require.Equal(t, exit.Unmet, code)
		require.Regexp(t, `(?s)tests="2" failures="1" errors="1".*name="stage 1: it greets".*`+regexp.QuoteMeta(first.Stages[0].Why)+`.*GET /guest`, out)
	})

	t.Run("a Dockerfile's program is judged after a slow first request", func(t *testing.T) {
		dir := folderWith(t, "main.py", "cold = [4]\n"+g.answering(
			`import time; time.sleep(cold.pop() if cold else 0); body = self.path.encode()`))
		const dockerfile = "FROM ddsctl/python\nCOPY --chown=65534 main.py /program/source/\n"
		require.NoError(t, writeFile(filepath.Join(dir, "Dockerfile"), dockerfile))
		image := g.name + "-program"
		t.Cleanup(func() {
			_ = g.command(context.Background(), "lab", "down", g.name).Run()
			_ = g.client.RemoveImage(context.Background(), image)
		})
		out, words, code := g.on(t).try("implement", g.lab, dir, "--once", "--stage", "greets")
		require.Zero(t, code, out+words)
		require.Regexp(t, `^stage 1 of 2: it greets +\S+\n$`, out)
		require.Contains(t, words, "docker image rm "+image)
	})
}
