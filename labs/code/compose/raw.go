package compose

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"sync"
	"unicode"

	"github.com/compose-spec/compose-go/v2/dotenv"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// registerRaw adds the format `raw` of an env_file, which compose-go leaves to its callers.
var registerRaw = sync.OnceFunc(func() { dotenv.RegisterFormat("raw", raw) })

// raw reads NAME=VALUE lines as `docker run --env-file` does: quotes and dollar signs belong to the value. A name without
// a value gets that of the environment.
func raw(r io.Reader, file string, vars map[string]string, lookup func(string) (string, bool)) error {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, int(userfile.Compose.Max()))
	for number := 1; lines.Scan(); number++ {
		line := lines.Text()
		if number == 1 {
			line = strings.TrimPrefix(line, "\ufeff")
		}
		line = strings.TrimLeftFunc(line, unicode.IsSpace)
		if line == "" || line[0] == '#' {
			continue
		}
		name, value, set := strings.Cut(line, "=")
		if name == "" || strings.ContainsAny(name, " \t") {
			return fmt.Errorf("%s:%d: %q is not the name of a variable", file, number, name)
		}
		if !set && lookup != nil {
			value, set = lookup(name)
		}
		if set {
			vars[name] = value
		}
	}
	return lines.Err()
}
