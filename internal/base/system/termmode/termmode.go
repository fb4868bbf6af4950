// Package termmode reads the settings of a terminal, so that a caller can notice that a program has changed them.
package termmode

// Mode contains the settings that programs choose, without the state that the kernel keeps among them. Compare two
// with ==.
type Mode struct{ settings settings }

// Of returns the mode of a file descriptor. If that is no terminal, it returns the zero Mode and false.
func Of(fd uintptr) (Mode, bool) {
	s, err := read(int(fd))
	if err != nil {
		return Mode{}, false
	}
	return Mode{*s}, true
}
