package logs

import (
	"bytes"
	"time"
)

// line is one line of a container's log, without the newline.
type line struct {
	time time.Time // zero if the engine did not send one
	text []byte
}

// maxLine is the length in bytes up to which a line stays whole. A log without line ends must not fill the memory.
const maxLine = 16 << 20

// splitter splits the engine's messages, each of which starts with a time, into lines. A message may be only part of a
// line: engines split long lines into several messages, each with its own time.
type splitter struct {
	emit  func(line) error
	time  time.Time
	text  []byte
	begun bool // part of the current line has arrived
}

func (s *splitter) Write(b []byte) (int, error) {
	n := len(b)
	for first := true; len(b) > 0; first = false {
		if first || !s.begun {
			at, rest, ok := cutTime(b)
			if ok {
				b = rest
				if !s.begun {
					s.time = at
				}
			}
		}
		s.begun = true
		end := bytes.IndexByte(b, '\n')
		if end < 0 {
			s.text = append(s.text, b...)
			if len(s.text) > maxLine {
				return n, s.flush()
			}
			return n, nil
		}
		s.text = append(s.text, b[:end]...)
		b = b[end+1:]
		if err := s.flush(); err != nil {
			return 0, err
		}
	}
	return n, nil
}

// flush emits the current, unfinished line, if there is one.
func (s *splitter) flush() error {
	if !s.begun {
		return nil
	}
	l := line{time: s.time, text: bytes.TrimSuffix(s.text, []byte("\r"))}
	s.text, s.begun = nil, false
	return s.emit(l)
}

// longestTime is the length of the longest time that an engine writes, with nanoseconds and an offset.
const longestTime = len("2006-01-02T15:04:05.000000000+00:00")

// cutTime removes the time from the start of a message.
func cutTime(b []byte) (time.Time, []byte, bool) {
	end := bytes.IndexByte(b[:min(len(b), longestTime+1)], ' ')
	if end < 0 {
		return time.Time{}, b, false
	}
	at, err := time.Parse(time.RFC3339Nano, string(b[:end]))
	if err != nil {
		return time.Time{}, b, false
	}
	return at, b[end+1:], true
}
