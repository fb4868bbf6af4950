package perform

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Capturer runs a command line like a Performer, but writes to shown what would appear on the console.
type Capturer func(ctx context.Context, line string, shown, printed io.Writer) error

// digest is a Performer for the few lines of a page. It keeps the output of a step's commands back, so that the result
// comes first, and leaves out what only confirms them.
type digest struct {
	Performer
	env     labenv.Env
	capture Capturer
	ran     []ranLine
	checked Claims
}

type ranLine struct {
	line   string
	output *labenv.TailBuffer
}

// PerformDigested performs a step with claims through a digest.
func (s Stage) PerformDigested(ctx context.Context, step lesson.Step, capture Capturer) (Claims, error) {
	d := &digest{Performer: s.Performer, env: s.Env, capture: capture}
	s.Performer = d
	err := s.Perform(ctx, step)
	if err != nil {
		d.tellAll()
	}
	return d.checked, err
}

func (*digest) Echo(string) {}

func (d *digest) RunLine(ctx context.Context, line string, printed io.Writer) error {
	defer d.env.Working(line)()
	shown := &labenv.TailBuffer{}
	d.ran = append(d.ran, ranLine{line, shown})
	return d.capture(ctx, line, shown, printed)
}

func (d *digest) ShowClaims(checked Claims) {
	d.checked = checked
	checked.Say(d.env.Console)
	if !checked.hold() { // any output may be the reason
		d.tellAll()
		return
	}
	says := func(r ranLine) bool { return r.text() != "" && !guidetext.OnlyConfirms(r.line) }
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
		case guidetext.IsAboutFaults(r.line): // it explains why the outputs around it differ
			d.tell(ranLine{r.line, &labenv.TailBuffer{}})
		}
	}
	d.env.Tell("")
}

func (r ranLine) text() string { return strings.Trim(r.output.String(), "\r\n") }

// digestWidth is the width of a page in a terminal of 80 columns.
const digestWidth = 78

// tell prints a whole command. Its output follows in the same row if it fits.
func (d *digest) tell(r ranLine) {
	command, text := "$ "+d.Abbreviated(r.line), r.text()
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
		d.env.Tell("%s", strings.TrimSpace("$ "+d.Abbreviated(r.line)+"\n"+r.text()))
	}
}

// RunShown runs command lines, shows each with its output, and returns what they have printed.
func (s Stage) RunShown(ctx context.Context, lines []string, capture Capturer) (string, error) {
	d := &digest{Performer: s.Performer, env: s.Env, capture: capture}
	s.Performer = d

	var printed labenv.TailBuffer
	err := s.RunAll(ctx, lines, &printed)
	for _, r := range d.ran {
		d.tell(r)
	}
	return printed.Take(), err
}
