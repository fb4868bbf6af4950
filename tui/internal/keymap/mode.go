package keymap

// Need is a set of conditions under which a key applies.
type Need uint16

// Nothing is the need of a key that always applies.
const Nothing Need = 0

// What a key can need.
const (
	// Live needs a running lab that takes commands, and its present on display.
	Live Need = 1 << iota
	// Commands needs a lab that is no recording, at any moment.
	Commands
	// Logged needs a lab with logs.
	Logged
	// Design needs a lab whose design the user may see and change.
	Design
	// Source needs a lab whose code the user may see. It can be a recorded one.
	Source
	// Catalogue needs the freedom to choose another lab.
	Catalogue
	// Replay needs a recording.
	Replay
	// Tracked needs a lab whose items can be followed.
	Tracked
	// Lab needs any lab on display, also a recorded one.
	Lab
)

// Mode holds the reason for each need that is not met. A need that is met has no entry, or "".
type Mode map[Need]string

// Refusal returns why a key with some needs does not apply, or "" if it does.
func (m Mode) Refusal(needs Need) string {
	for _, need := range []Need{Lab, Live, Commands, Logged, Design, Source, Catalogue, Replay, Tracked} {
		if needs&need != 0 && m[need] != "" {
			return m[need]
		}
	}
	return ""
}
