package saboteur

import (
	"fmt"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyTheSaboteursThatApplyAreDerived(t *testing.T) {
	const gateway = "calls:\n  - {url: \"http://orders:8080/\", timeout: 2s}\n"
	for file, want := range map[string]int{"a.py": 2, "a.sh": 2, "nginx.conf": 1, "compose.yaml": 0, "motto.txt": 0} {
		assert.Len(t, Breaking(file, "text"), want, file)
	}
	swallowing := Swallowing("gateway.yaml", gateway, gateway)
	require.Len(t, swallowing, 1)
	assert.Equal(t, "calls:\n  - {url: \"http://orders:8080/\", timeout: 100ms, optional: true}\n", swallowing[0].Text)
	assert.Empty(t, Swallowing("gateway.yaml", gateway, swallowing[0].Text), "that is the solution")
	assert.Empty(t, Swallowing("web.yaml", "work: 1s\n", ""))
}

func TestOnlyTheAddressesOfNeighboursAreMisdirected(t *testing.T) {
	const (
		other = "services:\n  a:\n    command: [--to, db:5432]\n"
		own   = "  b:\n    ports: [127.0.0.1:80:80]\n    command: [--listen, ':80', --to, 'http://db:%s/']\n"
	)
	for _, c := range []struct{ file, wrong, right, want string }{
		{"a.cfg", "", `bind :80 server db "db-1${DOMAIN}:80" mydb:80`, `bind :80 server db "db-1${DOMAIN}:9" mydb:80`},
		{"a.vcl", "", `.host = "db"; .port = "80";`, `.host = "db"; .port = "9";`},
		{"compose.yaml", other, other + fmt.Sprintf(own, "80"), other + fmt.Sprintf(own, "9")},
		{"compose.yaml", other, other + "  b: {scale: 2}\n", ""},
		{"a.yaml", "", `topics: ["db:3:2"]`, ""},
		{"a.py", "", "connect('db:80')", ""},
	} {
		var got string
		for _, s := range Misdirecting(c.file, c.wrong, c.right, []string{"a", "b", "db"}) {
			got += s.Text
		}
		assert.Equal(t, c.want, got)
	}
}

func TestSabotagedProgramsDoWhatTheirNamesSay(t *testing.T) {
	const function = "def handle(request):\n    print('work')\n    raise OSError()\n"
	for _, c := range []struct{ file, interpreter, text, call string }{
		{"a.sh", "sh", "#!/bin/sh\nset -e\necho work\nfalse\n", ""},
		{"a.py", "python3", function, "handle({})\n"},
	} {
		t.Run(c.file, func(t *testing.T) {
			if _, err := exec.LookPath(c.interpreter); err != nil {
				t.Skip("needs " + c.interpreter)
			}
			var outcomes []any
			for _, s := range append(Breaking(c.file, c.text), Swallowing(c.file, c.text, c.text)...) {
				printed, err := exec.CommandContext(t.Context(), c.interpreter, "-c", s.Text+c.call).Output()
				outcomes = append(outcomes, len(printed) > 0, err == nil)
			}
			assert.Equal(t, []any{false, false, false, true, true, true}, outcomes, "whether each works, and succeeds")
		})
	}
}
