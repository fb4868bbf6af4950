package terminal

// This file reads the settings of a terminal, so that a caller can notice that a program has changed them.

// Mode contains the settings that programs choose, without the state that the kernel keeps among them. Compare two
// with ==.
type Mode struct{ settings settings }

// ModeOf returns the mode of a file descriptor. If that is no terminal, it returns the zero Mode and false.
func ModeOf(fd uintptr) (Mode, bool) {
	s, err := read(int(fd))
	if err != nil {
		return Mode{}, false
	}
	return Mode{*s}, true
}
