package record

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"time"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Screen is a recording of the screen, read from an asciicast.
type Screen struct {
	Width, Height int
	events        []screenEvent // those that have been read
	rest          *lines        // nil if that are all
}

type screenEvent struct {
	at         time.Duration
	kind, data string
}

func screenEventOf(text []byte) (e screenEvent, err error) {
	var parts []json.RawMessage
	var at float64
	err = json.Unmarshal(text, &parts)
	if err == nil && len(parts) != 3 {
		err = fmt.Errorf("it has %d elements instead of 3", len(parts))
	}
	for i, into := range []any{&at, &e.kind, &e.data} {
		if err == nil {
			err = json.Unmarshal(parts[i], into)
		}
	}
	if err != nil {
		return e, fmt.Errorf("invalid asciicast event: %w", err)
	}

	e.at = time.Duration(at * float64(time.Second))
	return e, nil
}

// each yields the events. It reads those of a long recording when they are needed, so it can yield them only once.
func (s *Screen) each(yield func(screenEvent) bool) {
	for _, e := range s.events {
		if !yield(e) {
			return
		}
	}

	var e screenEvent
	decode := func(text []byte) (err error) {
		e, err = screenEventOf(text)
		return err
	}
	for s.rest != nil && s.rest.read(decode) {
		if !yield(e) {
			return
		}
	}
}

// questions matches the escape sequences that make a terminal send input: queries of its colours, modes and version,
// and the reporting of the mouse, the focus, pasted text and special keys.
var questions = lazyre.New(`\x1b\[\??[0-9;]*\$p` + // modes
	`|\x1b\][0-9;]*;\?(\x07|\x1b\\)` + // colours
	`|\x1b\[[>=?]?[0-9;]*c|\x1b\[>[0-9;]*q|\x1b\[\??[56]n|\x1b\[1[0-9]t` + // type, version, cursor, size
	`|\x1bP\+q[0-9a-fA-F;]*\x1b\\` + // capabilities
	`|\x1b\[\?(9|100[0-6]|1015|1016|2004|2031|2048)h|\x1b\[[>=<?][0-9;]*u|\x1b\[>[0-9;]*m`) // reports

// silent removes them from recorded output: during a replay, no program would read the answers, and the shell would
// receive them afterwards.
func silent(data string) string { return questions.ReplaceAllString(data, "") }

// Play writes the recorded output with its original timing, multiplied by speed. Pauses longer than idle are shortened
// to idle.
func (s *Screen) Play(ctx context.Context, w io.Writer, speed float64, idle time.Duration, wait Wait) error {
	var before time.Duration
	for e := range s.each {
		gap := min(time.Duration(float64(e.at-before)/speed), idle)
		before = e.at
		if gap > 0 {
			if err := wait(ctx, gap); err != nil {
				return err
			}
		}
		if e.kind != "o" {
			continue
		}
		if _, err := io.WriteString(w, silent(e.data)); err != nil {
			return err
		}
	}
	return nil
}
