package lab

import (
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// edition returns the edition that --chapter refers to: the asked one, which it remembers, or else the remembered one.
func edition(con *console.Console, asked int) (int, error) {
	file := course.EditionFile()
	switch asked {
	case 0:
		return course.Edition(), nil
	case 1, 2:
	default:
		return 0, exit.Usagef("--edition %d: the book has the editions 1 and 2", asked)
	}
	err := os.MkdirAll(filepath.Dir(file), 0o755)
	if err == nil {
		err = atomicfile.Write(file, 0o644, func(w io.Writer) error { _, err := fmt.Fprintln(w, asked); return err })
	}
	if err != nil {
		con.Say("the edition cannot be remembered: %v", err)
	}
	return asked, nil
}
