//go:build unix

package acceptance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"
)

// plainLesson is `ddsctl learn --plain` on a machine whose PATH contains only ddsctl.
type plainLesson struct{ *screen }

// onBareMachine returns a command whose PATH contains only ddsctl, for a learner without progress.
func (u *user) onBareMachine(args ...string) *exec.Cmd {
	u.t.Helper()
	path := u.t.TempDir()
	require.NoError(u.t, os.Symlink(u.binary, filepath.Join(path, "ddsctl")))
	cmd := u.command(u.t.Context(), args...)
	cmd.Dir, cmd.Env = u.t.TempDir(), append(cmd.Env, "PATH="+path, "TERM=dumb", "XDG_STATE_HOME="+u.t.TempDir())
	return cmd
}

func (u *user) learnOnBareMachine(args ...string) plainLesson {
	u.t.Helper()
	l := plainLesson{onTerminal(u.t, u.onBareMachine(append([]string{"learn", "--plain"}, args...)...), 50, 200)}
	l.untilPrompt(0)
	return l
}

// enter types a line, and returns what appears up to the next prompt, without the line itself.
func (l plainLesson) enter(line string) string {
	l.t.Helper()
	from := len(l.all())
	l.press(line + "\n")
	_, shown, _ := strings.Cut(l.untilPrompt(from), "\n")
	return shown
}

func (l plainLesson) untilPrompt(from int) string {
	l.t.Helper()
	for limit := time.After(longestStep); ; {
		shown := strings.ReplaceAll(ansi.Strip(l.all()[from:]), "\r", "")
		if at := lessonPrompt.FindStringIndex(shown); at != nil {
			return strings.TrimRight(shown[:at[0]], "\n") + "\n"
		}
		select {
		case <-l.came:
		case <-limit:
			l.t.Fatalf("no prompt:\n%s", l.all())
		}
	}
}

func labFolder(t *testing.T, files map[string]string) string {
	folder := t.TempDir()
	for name, text := range files {
		require.NoError(t, writeFile(filepath.Join(folder, name), text))
	}
	return folder
}

func TestALessonNeedsOnlyDdsctlOnThePath(t *testing.T) {
	u := newUser(t, "bare")
	folder := labFolder(t, map[string]string{"compose.yaml": `
name: ` + u.name + `
services:
  web: {image: ddsctl/nginx, ports: ["18080:8080"], networks: [front]}
  store: {image: ddsctl/redis, ports: ["16379:6379"], networks: [back]}
networks: {front: {}, back: {}}
`, "lab.yaml": `
version: 1
title: Bare
try:
  - {run: "curl http://127.0.0.1:18080/", about: a page}
  - {run: ddsctl lab status, about: the nodes}
`, "guide.md": "# Bare\n\nTwo nodes.\n\n## Do\n\nAsk both.\n\n```sh\n" +
		"$ curl -s http://127.0.0.1:18080/ | tr a-z A-Z; redis-cli -p 16379 ping\n```\n"})
	port := func(service string) string {
		for _, c := range u.state().Containers {
			if c.Service == service {
				return fmt.Sprint(c.Ports[0].Host)
			}
		}
		return ""
	}
	toolContainers := func() string {
		out, err := exec.Command("docker", "ps", "-aq", "--filter", "name="+u.name+"-ddsctl-tools").Output()
		require.NoError(t, err)
		return strings.TrimSpace(string(out))
	}
	welcome, err := u.onBareMachine("lab", "up", folder, "--free-ports", "--trust").CombinedOutput()
	require.NoError(t, err, "%s", welcome)
	require.Regexp(t, `(?s)try next:.*ddsctl lab status.*other suggestions need curl`, string(welcome))
	require.NotContains(t, string(welcome), "curl http")

	l := u.learnOnBareMachine(folder)
	for !strings.Contains(l.all(), "Enter: run it") {
		l.enter("")
	}
	require.Contains(t, l.enter(""), "NGINX\nPONG\n", "the guide's ports are replaced by the free ones")

	web, store := "http://127.0.0.1:"+port("web"), "redis-cli -p "+port("store")
	for line, want := range map[string]string{
		"for i in $(seq 50); do curl -s " + web + "; done | uniq -c | awk '{print $1, $2}'": "50 nginx\n",
		"curl -s --no-progress-meter --parallel '" + web + "/[1-200]' | wc -l":              "200\n",
		"seq 3 | while read n; do " + store + " incrby sum $n; done":                        "1\n3\n6\n",
		"seq 1000000000 | head -1":      "1\n",
		`echo "it's" | sed "s/'/ i/"`:   "it is\n",
		"echo a | grep -q b || echo $?": "1\n",
	} {
		require.Equal(t, want, l.enter(line), line)
	}
	require.Contains(t, l.enter("cat "+folder+"/guide.md"), "cannot see "+folder+"/guide.md")
	require.Contains(t, l.enter("yq ."), "yq is not installed on this machine")
	require.Contains(t, l.enter("sed 's/x/y/;q'\nx"), "y\n", "a tool reads the terminal, and gives it back")

	confinement, err := exec.Command("docker", "inspect", toolContainers(), "--format", "{{with .HostConfig}}{{.NetworkMode}} {{.CapDrop}} "+
		"{{.CapAdd}} {{.ReadonlyRootfs}} {{.SecurityOpt}}{{end}} {{.Config.User}} {{range .Mounts}}{{.Type}}{{end}}").Output()
	require.NoError(t, err)
	require.Equal(t, "none [ALL] [] true [no-new-privileges:true] learner tmpfs\n", string(confinement))
	checked, _ := u.onBareMachine("doctor", "--no-wire").Output()
	require.Regexp(t, `lesson programs +ok +in a container of ddsctl/tools: .*curl`, string(checked))
	status, _ := u.run("lab", "status", u.name)
	require.NotContains(t, status, "tools")
	out, _ := u.run("lab", "apply", u.name, "-o", "json")
	require.Contains(t, out, `"changed": false`)

	require.Contains(t, l.enter("ddsctl fault inject kill web; curl -s "+web+"; echo code $?"), "code 7\n", "refused")
	u.run("lab", "up", folder, "--free-ports", "--trust", "--force-recreate")
	require.Equal(t, "nginx\n", l.enter("curl -s --retry 5 --retry-all-errors http://127.0.0.1:"+port("web")))

	u.run("lab", "down", u.name, "--volumes")
	require.Eventually(t, func() bool { return toolContainers() == "" }, time.Minute, 100*time.Millisecond)

	l.press("seq 1 | sed 's/1/begun/'; tail -f /dev/null\n")
	l.waitFor(`(?m)^begun`)
	l.press(ctrlC)
	l.end()
	require.Empty(t, toolContainers())
}
