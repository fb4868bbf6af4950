package study

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/text/chore"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// capturer runs a command line like a performer, but writes to shown what would appear on the console.
type capturer func(ctx context.Context, line string, shown, printed io.Writer) error

// digest is a performer for the few lines of a page. It keeps the output of a step's commands back, so that the result
// comes first, and leaves out what only confirms them.
type digest struct {
	performer
	env     environment
	capture capturer
	ran     []ranLine
	checked checkedClaims
}

type ranLine struct {
	line   string
	output *tail
}

// digested performs a step with claims through a digest.
func (s stage) digested(ctx context.Context, step lesson.Step, capture capturer) (checkedClaims, error) {
	d := &digest{performer: s.performer, env: s.env, capture: capture}
	s.performer = d
	err := s.Perform(ctx, step)
	if err != nil {
		d.tellAll()
	}
	return d.checked, err
}

func (*digest) echo(string) {}

func (d *digest) run(ctx context.Context, line string, printed io.Writer) error {
	defer d.env.working(line)()
	shown := &tail{}
	d.ran = append(d.ran, ranLine{line, shown})
	return d.capture(ctx, line, shown, printed)
}

func (d *digest) showClaims(checked checkedClaims) {
	d.checked = checked
	checked.say(d.env.Console)
	if !checked.hold() { // any output may be the reason
		d.tellAll()
		return
	}
	says := func(r ranLine) bool { return r.text() != "" && !chore.Confirms(r.line) }
	if !slices.ContainsFunc(d.ran, says) {
		return
	}
	story := d.ran[slices.IndexFunc(d.ran, says):]
	for !says(story[len(story)-1]) {
		story = story[:len(story)-1]
	}
	for _, r := range story {
		switch {
		case len(story) == 1: // the step has listed it
			d.env.Tell("%s", r.text())
		case says(r):
			d.tell(r)
		case chore.AboutFaults(r.line): // it explains why the outputs around it differ
			d.tell(ranLine{r.line, &tail{}})
		}
	}
	d.env.Tell("")
}

func (r ranLine) text() string { return strings.Trim(r.output.String(), "\r\n") }

// digestWidth is the width of a page in a terminal of 80 columns.
const digestWidth = 78

// tell prints a whole command. Its output follows in the same row if it fits.
func (d *digest) tell(r ranLine) {
	command, text := "$ "+d.abbreviated(r.line), r.text()
	both, oneLine := command+" → "+text, text != "" && !strings.Contains(text, "\n")
	if oneLine && cell.Width(both) <= digestWidth {
		d.env.Tell("%s", both)
		return
	}
	d.env.Tell("%s", strings.TrimSpace(command+"\n"+text))
}

// tellAll prints every command with all of its output.
func (d *digest) tellAll() {
	for _, r := range d.ran {
		d.env.Tell("%s", strings.TrimSpace("$ "+d.abbreviated(r.line)+"\n"+r.text()))
	}
}
