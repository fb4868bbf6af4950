package check

import (
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// PrintsHeading is the line of a harness's report after which the prints of the learner's program follow. See
// images/python/files/harness.py.
const PrintsHeading = "the program printed:"

// SplitReport separates what a check has found from what the learner's program has printed.
func SplitReport(output string) (finding, prints string) {
	finding, prints, _ = strings.Cut(output, "\n"+PrintsHeading+"\n")
	return finding, prints
}

// RunsProgram reports whether a command runs the learner's Python program itself, and so reports its exceptions. c may
// be nil.
func RunsProgram(c *format.Command) bool {
	isInline := c != nil && len(c.Run) == 3 && c.Run[1] == "-c" && strings.Contains(c.Run[2], "tier_trial")
	return isInline || IsScript(c)
}

// IsScript reports whether a command is `python3 FOLDER/checks.py NAME`, which a learner can also type. The file may be
// called check.py. c may be nil.
func IsScript(c *format.Command) bool {
	return c != nil && len(c.Run) == 3 && c.Run[0] == "python3" &&
		slices.Contains([]string{"check.py", "checks.py"}, path.Base(c.Run[1]))
}
