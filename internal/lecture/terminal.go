package lecture

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/cancelreader"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/lib/terminal"
)

const redrawInterval = 200 * time.Millisecond

// present shows the lecture on the terminal and obeys its keys.
func (l *lecture) present(ctx context.Context, con *console.Console) error {
	look := theme.Options{NoColor: !con.Color(con.Stdout), ASCII: con.ASCII()}
	keys, release, err := readKeys(con)
	if err != nil {
		return fmt.Errorf("read the keyboard: %w", err)
	}
	defer release()
	fmt.Fprint(con.Stdout, ansi.SetModeAltScreenSaveCursor, ansi.HideCursor)
	defer fmt.Fprint(con.Stdout, ansi.ShowCursor, ansi.ResetModeAltScreenSaveCursor)
	if !look.NoColor {
		fmt.Fprint(con.Stdout, ansi.RequestBackgroundColor) // the reply comes among the keys, if at all
	}

	ticker := time.NewTicker(redrawInterval)
	defer ticker.Stop()
	var size [2]int
	for !l.ended {
		l.advance(ctx)
		s := l.slide(ctx)
		width, height := con.Width(con.Stdout), con.Height(con.Stdout)
		if size != [2]int{width, height} || !reflect.DeepEqual(s, l.shown.Load().Slide) {
			fmt.Fprint(con.Stdout, con.FitColors(centred(s, look, width, height)))
			size = [2]int{width, height}
			l.shown.Store(project(s))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		case key, ok := <-keys:
			if !ok {
				return nil
			}
			if isLight, isReply := terminal.IsLightReply(key); isReply {
				look.Light, size = isLight, [2]int{} // draws the slide again
			} else {
				l.press(ctx, key)
			}
		}
	}
	return nil
}

// centred returns the sequences that fill a terminal with a slide in its middle.
func centred(s slide.Slide, look theme.Options, width, height int) string {
	lines := strings.Split(s.Draw().Encode(&s.Theme(look).Palette), "\n")
	if width < slide.Width || height < slide.Height { // the slide may be in a browser, so the keys matter most
		lines = append([]string{"The slides need a terminal of 80x24."}, lines[slide.Height-2:]...)
	}
	left, top := max(0, width-slide.Width)/2, max(0, height-slide.Height)/2
	var b strings.Builder
	for y := range height {
		b.WriteString(ansi.CursorPosition(left+1, y+1) + ansi.EraseEntireLine)
		if y >= top && y-top < len(lines) {
			b.WriteString(ansi.Truncate(lines[y-top], width, ""))
		}
	}
	return ansi.SetModeSynchronizedOutput + b.String() + ansi.ResetModeSynchronizedOutput
}

// readKeys returns single keys and replies, until release is called or the terminal is closed.
func readKeys(con *console.Console) (_ <-chan string, release func(), err error) {
	in, _ := console.Terminal(con.Stdin)
	restore, err := console.Raw(in)
	if err != nil {
		return nil, nil, err
	}
	reader, err := cancelreader.NewReader(in)
	if err != nil {
		restore()
		return nil, nil, err
	}
	keys := make(chan string, 64)
	var reading sync.WaitGroup
	reading.Go(func() {
		defer close(keys)
		var sequences []string
		var rest string
		for buffer := make([]byte, 256); ; {
			n, err := reader.Read(buffer)
			if err != nil {
				return
			}
			sequences, rest = terminal.SplitInput(rest + string(buffer[:n]))
			for _, key := range sequences[:min(len(sequences), cap(keys)-len(keys))] {
				keys <- key
			}
		}
	})
	return keys, func() {
		if reader.Cancel() {
			reading.Wait()
		}
		_ = reader.Close()
		restore()
	}, nil
}
