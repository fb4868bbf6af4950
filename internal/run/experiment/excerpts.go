package experiment

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// keepExcerpts writes the responses that the report only describes to a file that only the user can read, and says
// where it is.
func (r report) keepExcerpts(con *console.Console) {
	var text strings.Builder
	for _, e := range r.Experiments {
		if e.Change == nil {
			continue
		}
		for _, n := range e.Change.Notes {
			if len(n.Excerpts) > 0 {
				fmt.Fprintf(&text, "%s\n%s\n%s\n\n", e.heading, n.Text, strings.Join(n.Excerpts, "\n"))
			}
		}
	}
	if text.Len() == 0 {
		return
	}

	file := stored.NewLog(r.Lab + " responses")
	err := os.MkdirAll(filepath.Dir(file), 0o700)
	if err == nil {
		err = atomicfile.Write(file, 0o600, func(w io.Writer) error {
			_, err := io.WriteString(w, output.Plain(text.String()))
			return err
		})
	}

	if err != nil {
		con.Say("warning: the responses that differ could not be saved: %v", err)
		return
	}
	con.Say("the responses that differ are in %s, which only you can read: they may contain personal data",
		quote.Path(file))
}
