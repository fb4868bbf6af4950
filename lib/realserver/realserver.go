// Package realserver starts servers and clients from PyPI, npm and Debian with their default settings, for the tests
// of `make servers-test`. Each server counts the charges that it has carried out, and answers with that number.
package realserver

import (
	"embed"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

//go:embed testdata/*.py testdata/*.js testdata/*.php
var programs embed.FS

// HTTP lists the HTTP servers. POST /charge adds one to the number, and GET /count only returns it.
var HTTP = []string{"gunicorn", "gunicorn with threads", "uvicorn", "node"}

var commands = map[string]string{
	"gunicorn":              "PYTHON -m gunicorn --bind HOST:PORT web:wsgi",
	"gunicorn with threads": "PYTHON -m gunicorn --bind HOST:PORT --threads 2 web:wsgi",
	"uvicorn":               "PYTHON -m uvicorn --host HOST --port PORT web:asgi",
	"node":                  "node web.js HOST PORT",
	"grpcio":                "PYTHON bank.py HOST:PORT",
	"asyncpg":               "PYTHON statements.py HOST PORT",

	"mysqli":                          "php statements.php HOST PORT text",
	"mysqli with prepared statements": "php statements.php HOST PORT prepared",
	"pymysql":                         "PYTHON charge.py HOST PORT",

	"mariadb":           "node callers.js mariadb HOST PORT",
	"mysql2":            "node callers.js mysql2 HOST PORT",
	"mysql2-compressed": "node callers.js mysql2-compressed HOST PORT",
	"pg":                "node callers.js pg HOST PORT",
	"ioredis":           "node callers.js ioredis HOST PORT",
	"fetch":             "node callers.js fetch HOST PORT",
}

// Need skips the test unless it runs in `make servers-test`. It returns the folder of the packages.
func Need(t testing.TB) string {
	t.Helper()
	folder := os.Getenv("DDSCTL_REAL_SERVERS")
	if folder == "" {
		t.Skip("make servers-test")
	}
	return folder
}

// Command returns a program that listens at an address, or connects to it. Once started, it ends with the test.
func Command(t testing.TB, name, address string) *exec.Cmd {
	t.Helper()
	host, port, err := net.SplitHostPort(address)
	require.NoError(t, err)
	values := strings.NewReplacer("PYTHON", filepath.Join(Need(t), "bin", "python"), "HOST", host, "PORT", port)
	words := strings.Fields(commands[name])
	for i, word := range words {
		words[i] = values.Replace(word)
	}
	folder := t.TempDir()
	require.NoError(t, os.CopyFS(folder, programs))
	command := exec.Command(words[0], words[1:]...)
	command.Dir = filepath.Join(folder, "testdata")
	command.Env = append(os.Environ(), "HOME="+folder) // gunicorn creates a socket there
	command.Env = append(command.Env, "NODE_PATH="+filepath.Join(Need(t), "node_modules"))
	StopAtEnd(t, command)
	return command
}

// StopAtEnd interrupts a command when the test ends, and shows its error output if the test has failed.
func StopAtEnd(t testing.TB, command *exec.Cmd) { SignalAtEnd(t, command, syscall.SIGINT) }

// SignalAtEnd is StopAtEnd for a program that ignores interrupts.
func SignalAtEnd(t testing.TB, command *exec.Cmd, signal os.Signal) {
	var said strings.Builder
	command.Stderr = &said
	t.Cleanup(func() {
		if command.Process == nil {
			return
		}
		_ = command.Process.Signal(signal) // it may have ended
		_ = command.Wait()                 // the signal is its usual reason
		if t.Failed() {
			t.Logf("%s said: %s", command, &said)
		}
	})
}
