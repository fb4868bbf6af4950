package lifecycle_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
)

// startPrinting starts a service whose program is a file with some content, prints a line and fails.
func startPrinting(t *testing.T, secrets *redact.Filter, program, line string) error {
	e := fake.New(fake.Options{Program: func(_ context.Context, p fake.Process) int {
		fmt.Fprintln(p.Stderr, line)
		return 1
	}})
	t.Cleanup(func() { require.NoError(t, e.Close()) })

	wanted := spec(t, fmt.Sprintf(`
services:
  web:
    image: sandbox
    working_dir: /app
    entrypoint: [./entry.sh]
    configs: [{source: entry, target: /app/entry.sh}]
  front:
    image: sandbox
    depends_on: {web: {condition: service_completed_successfully}}
configs:
  entry: {content: %q}
`, program))
	wanted.Secrets = nil
	if secrets != nil {
		wanted.Secrets = func() *redact.Filter { return secrets }
	}
	life := lifecycle.New(e, lifecycle.Options{LockDir: t.TempDir()})
	_, err := life.Up(t.Context(), wanted, lifecycle.UpOptions{}, nil)
	require.ErrorContains(t, err, "exited with code 1")
	return err
}

func TestTheErrorOfAStartQuotesALogOnlyIfThatIsAllowed(t *testing.T) {
	const line = "cannot log in with plum-Tiger-4471 on port 8000"
	err := startPrinting(t, nil, "#!/bin/sh\n", line)
	require.ErrorContains(t, err, "--show-logs")
	require.NotContains(t, err.Error()+hint.Of(err), "log in")
	require.Contains(t, hint.Of(err), "ddsctl lab logs web")

	secrets := quoting()
	secrets.AddSecret("plum-Tiger-4471")
	require.ErrorContains(t, startPrinting(t, secrets, "#!/bin/sh\n", line), "cannot log in with xxxxx on port 8000")
}

func TestTheErrorOfAStartNamesAScriptWithWindowsLineEndings(t *testing.T) {
	const missing = "exec ./entry.sh: no such file or directory"
	err := startPrinting(t, nil, "#!/bin/sh\r\necho hello\r\n", missing)
	require.ErrorContains(t, err, "its script /app/entry.sh has Windows line endings (CRLF)")
	require.Contains(t, hint.Of(err), "LF line endings")

	require.NotContains(t, startPrinting(t, nil, "#!/bin/none\necho hello\r\n", missing).Error(), "CRLF")
	require.NotContains(t, startPrinting(t, nil, "#!/bin/python3 -u\r\n", "KeyError: 'PORT'").Error(), "CRLF")
}

// quoting returns a filter that lets errors quote a log.
func quoting() *redact.Filter {
	secrets := &redact.Filter{}
	secrets.AllowQuotes()
	return secrets
}
