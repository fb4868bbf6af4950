package guidetext

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyTheEndsOfAStepAreFolded(t *testing.T) {
	const pause, quiet = "ddsctl traffic set shop --pause", "curl a > /dev/null; curl b > /dev/null"
	const heal, kill = "ddsctl fault heal --all", "ddsctl fault inject kill web"
	story := []string{kill, "curl a > /dev/null; curl b", heal, "curl b"}
	assert.Equal(t, story, TrimChores(append(append([]string{pause, quiet}, story...), heal)))
	const load = "ddsctl traffic set --rate 9"
	for _, whole := range [][]string{nil, {heal, "curl b"}, {pause, quiet}, {load, kill, heal}} {
		assert.Equal(t, whole, TrimChores(whole))
	}
}

func TestConfirms(t *testing.T) {
	for line, want := range map[string]bool{
		"ddsctl fault inject cut 'a<->b'":   true,
		"sleep 6; ddsctl fault heal --all":  true,
		"ddsctl fault heal --all; curl a":   false,
		"ddsctl fault heal --all && curl a": false,
		"ddsctl fault list":                 false,
		"ddsctl lab show shop app.py":       false,
	} {
		assert.Equal(t, want, OnlyConfirms(line), line)
	}
}

func TestWhatALineDoes(t *testing.T) {
	type effects struct{ injects, aboutFaults, changes, discards bool }
	for line, want := range map[string]effects{
		"curl a; ddsctl fault inject kill web": {injects: true, aboutFaults: true, changes: true},
		"ddsctl fault heal --all":              {aboutFaults: true, changes: true},
		"ddsctl lab scale web 3 > /dev/null":   {changes: true, discards: true},
		"ddsctl traffic set --rate 9":          {changes: true},
		"curl a > /dev/null; ddsctl lab list":  {},
	} {
		assert.Equal(t, want, effects{InjectsFault(line), IsAboutFaults(line), ChangesLab(line), DiscardsOutput(line)},
			line)
	}
}

func TestTheSilentCommandThatAStepIsAboutIsShown(t *testing.T) {
	story := []string{"curl 'gateway/behave?errors=1' > /dev/null", "sleep 3; curl host/functions.txt"}
	lines := append([]string{"ddsctl traffic set shop --resume"}, story...)
	assert.Equal(t, story, TrimChores(append(lines, "curl 'gateway/behave?errors=0' > /dev/null")))
}
