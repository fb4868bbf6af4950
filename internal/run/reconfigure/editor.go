package reconfigure

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/shellword"
)

const chooseEditor = "set EDITOR to your editor, such as nano or code, and start the dashboard again"

// editor is a program that edits a file.
type editor struct {
	name    string   // without its folder
	command []string // before the arguments that ddsctl adds
}

// findEditor returns the user's editor, or else a common one that is installed.
func findEditor() (editor, error) {
	chosen := cmp.Or(os.Getenv("VISUAL"), os.Getenv("EDITOR"))
	if chosen == "" {
		common := []string{"nano", "vim", "vi", "notepad"}
		if i := slices.IndexFunc(common, isInstalled); i >= 0 {
			return editor{common[i], common[i : i+1]}, nil
		}
		return editor{}, hint.Wrap(errors.New("no editor found"), chooseEditor)
	}
	if isInstalled(chosen) { // its path may contain spaces
		return editor{filepath.Base(chosen), []string{chosen}}, nil
	}

	words, _ := shellword.Split(chosen) // without words, it is not installed
	switch {
	case len(words) == 0:
	case strings.ContainsAny(chosen, "~$") && isInstalled("sh"): // as Git runs it
		return editor{filepath.Base(words[0]), []string{"sh", "-c", chosen + ` "$@"`, "sh"}}, nil
	case isInstalled(words[0]):
		return editor{filepath.Base(words[0]), words}, nil
	}
	return editor{}, hint.Wrap(fmt.Errorf("the editor %q is not installed", chosen), chooseEditor)
}

func isInstalled(program string) bool {
	_, err := exec.LookPath(program)
	return err == nil
}

// open returns the process that edits a file, at a line if that is above 0 and the editor is known to accept one.
func (e editor) open(path string, line int) *exec.Cmd {
	args := slices.Clone(e.command[1:])
	if e.name == "nano" || e.name == "pico" { // on macOS, both are Pico, which otherwise breaks long lines
		args = append(args, "-w")
	}
	if line > 0 && slices.Contains([]string{"nano", "vi", "vim", "nvim", "emacs", "micro"}, e.name) {
		args = append(args, fmt.Sprintf("+%d", line))
	}

	cmd := exec.Command(e.command[0], append(args, path)...)
	cmd.Stdin = os.Stdin
	cmd.Stdout = os.Stdout // the terminal itself, even while the screen is recorded
	cmd.Stderr = os.Stderr
	return cmd
}
