package perform

import (
	"slices"
	"strings"
)

// StartOf returns the lab and the variant of a command that only starts a lab.
func StartOf(command string) (ref, variant string, ok bool) {
	words := strings.Fields(command)
	needsShell := strings.ContainsAny(command, "|&;<>$`'\"")
	if needsShell || len(words) < 4 || !slices.Equal(words[:3], []string{"ddsctl", "lab", "up"}) {
		return "", "", false
	}
	switch {
	case len(words) == 4 && !strings.HasPrefix(words[3], "-"):
		return words[3], "", true
	case len(words) == 6 && words[4] == "--variant":
		return words[3], words[5], true
	}
	return "", "", false
}
