package shell

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/interp"
	"mvdan.cc/sh/v3/syntax"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

const ddsctl = "ddsctl"

// tools are the programs that run in the tool container if the host lacks them. Programs for files, such as ls and rm,
// are left out: they would work on the container's files.
var tools = []string{"awk", "base64", "cat", "curl", "cut", "date", "grep", "head", "paste", "redis-cli", "sed", "seq",
	"sort", "tail", "tr", "uniq", "wc"}

// IsTool reports whether the tool container has a program.
func IsTool(name string) bool { return slices.Contains(tools, name) }

// MissingTools returns the programs of the tool container that the host does not have.
func MissingTools() []string { return Missing(strings.Join(tools, ";")) }

// Programs returns the programs that a line calls, without ddsctl and the builtins. It cannot know those whose names
// are computed, and returns none for a line with a syntax error.
func Programs(line string) []string {
	file, err := parse(line)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(calls(file), func(name string) bool {
		return name == "" || name == ddsctl || name == "sleep" || interp.IsBuiltin(name)
	})
}

// Missing returns the Programs of a line that the host does not have.
func Missing(line string) []string {
	dir, _ := os.Getwd() // without it, only absolute paths are found
	env := expand.ListEnviron(os.Environ()...)
	return slices.DeleteFunc(Programs(line), func(name string) bool {
		_, found := onHost(dir, env, name)
		return found
	})
}

// calls returns the name of each command in order, or "" if it is computed.
func calls(file *syntax.File) []string {
	var names []string
	syntax.Walk(file, func(node syntax.Node) bool {
		if call, ok := node.(*syntax.CallExpr); ok && len(call.Args) > 0 {
			names = append(names, call.Args[0].Lit())
		}
		return true
	})
	return names
}

// onHost returns the path of a program of the host. Windows has programs with the names of tools that behave
// differently, such as sort, so tools are not taken from its system folder.
func onHost(dir string, env expand.Environ, name string) (path string, found bool) {
	if system := os.Getenv("SystemRoot"); system != "" && IsTool(name) {
		folders := slices.DeleteFunc(filepath.SplitList(env.Get("PATH").String()), func(folder string) bool {
			below, err := filepath.Rel(system, folder) // ignores case on Windows
			return err == nil && filepath.IsLocal(below)
		})
		env = expand.ListEnviron("PATH="+strings.Join(folders, string(os.PathListSeparator)), "PATHEXT="+env.Get("PATHEXT").String())
	}
	path, err := interp.LookPathDir(dir, env, name)
	return path, err == nil
}

// readsInput reports whether a tool reads its standard input. Input that is sent to the container is gone, so a tool
// that ignores it must not get any: in `while read key; do redis-cli get $key; done`, it belongs to read.
func readsInput(args []string) bool {
	switch args[0] {
	case "date", "seq":
		return false
	case "curl":
		return slices.ContainsFunc(args, func(arg string) bool {
			return strings.HasSuffix(arg, "@-") || slices.Contains([]string{"-T", "--upload-file", "-K", "--config"}, arg)
		})
	case "redis-cli":
		for i := 1; i < len(args); i++ {
			switch {
			case args[i] == "-x" || args[i] == "-X":
				return true
			case slices.Contains([]string{"-h", "-p", "-n", "-a", "-u", "-r", "-i", "-t", "--user", "--pass"}, args[i]):
				i++ // its value
			case !strings.HasPrefix(args[i], "-"):
				return false // a command
			}
		}
	}
	return true
}

// sleep waits for a number of seconds, or for a duration with a unit.
func sleep(ctx context.Context, stderr io.Writer, args []string) error {
	text := strings.Join(args, " ")
	pause, err := time.ParseDuration(text)
	if err != nil {
		pause, err = time.ParseDuration(text + "s")
	}
	if err != nil || pause < 0 {
		_, _ = fmt.Fprintf(stderr, "sleep: %q is not a duration, such as 5, 0.3 or 2m\n", text)
		return interp.ExitStatus(1)
	}
	return stoppable.Sleep(ctx, pause)
}
