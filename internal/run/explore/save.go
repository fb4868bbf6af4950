package explore

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

// checkPage refuses to write the page over a file of the lab. definition may be nil.
func (o Options) checkPage(definition *labs.Lab) error {
	if definition == nil {
		return nil
	}
	return overwrite.Check("--html", o.HTML, definition.InputFiles()...)
}

// writePage writes the file of --html, if there is one.
func (o Options) writePage(con *console.Console, write func(io.Writer) error) error {
	if o.HTML == "" {
		return nil
	}
	written, err := overwrite.Save(con, o.HTML, !o.unfinished, write)
	if err != nil {
		return fmt.Errorf("write the page: %w", err)
	}
	con.Say("wrote %s", written)
	return nil
}

// saveExplored writes the page and the scenarios. It does not replace scenarios, because they may have been edited.
func saveExplored(con *console.Console, o Options, definition *labs.Lab, r explore.Result) error {
	if err := o.writePage(con, func(w io.Writer) error { return explore.HTML(w, r) }); err != nil {
		return err
	}
	if o.Save == "" {
		return nil
	}
	needs := o.testSetup(definition, r.Lab, r.Project)
	var tests []explore.Test
	for _, outcome := range r.Outcomes {
		if test, ok := r.Test(outcome, needs); ok {
			tests = append(tests, test)
		}
	}
	return o.saveTests(con, definition, needs, tests)
}

// saveTests writes scenarios into the folder of --save, and prints what else they need.
func (o Options) saveTests(con *console.Console, lab *labs.Lab, needs explore.Setup, tests []explore.Test) error {
	if err := os.MkdirAll(o.Save, 0o755); err != nil {
		return err
	}

	secrets := lab.Secrets()
	for _, test := range tests {
		if text := secrets.Values(test.Text); text != test.Text {
			test.Text = text
			con.Say("the test %s has %s in place of a secret of the project: let it read a variable instead",
				test.Name, redact.Mask)
		}
		if err := writeTest(con, filepath.Join(o.Save, test.Name+".yaml"), test); err != nil {
			return err
		}
	}
	for _, spec := range needs.Workloads {
		if names := spec.WithoutSecrets().Variables(); len(names) > 0 {
			con.Say("the tests contain no secrets: before you run them, set %s for the workload %s",
				strings.Join(names, ", "), spec.WithDefaults().Name)
		}
		if spec.CSV != "" {
			con.Say("the tests need %s, which may contain passwords: copy it there yourself",
				filepath.Join(o.Save, spec.CSV))
		}
	}
	return nil
}

// testSetup returns what saved tests need. definition may be nil.
func (o Options) testSetup(definition *labs.Lab, slug, project string) explore.Setup {
	explored := explore.Explored{Definition: definition, Slug: slug, Project: project, Attached: o.attached}
	return explored.ForTests(o.Save, o.traffic, o.Options)
}

func writeTest(con *console.Console, file string, test explore.Test) error {
	err := atomicfile.Create(file, 0o644, func(w io.Writer) error {
		_, err := io.WriteString(w, test.Text)
		return err
	})
	switch {
	case errors.Is(err, fs.ErrExist):
		con.Say("%s exists already and stays as it is", file)
	case err != nil:
		return fmt.Errorf("write a scenario: %w", err)
	case test.Fails:
		con.Say("wrote %s, which fails until the lab recovers from this fault", file)
	default:
		con.Say("wrote %s", file)
	}
	return nil
}
