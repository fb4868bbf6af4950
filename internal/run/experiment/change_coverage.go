package experiment

import (
	"fmt"
	"strings"
)

// maxListed is the number of entries that a line of the coverage shows. JSON has all of them.
const maxListed = 8

// coverage returns the lines that state what the result is about, and what it could not show.
func (c *changeReport) coverage() []string {
	var services []string
	for _, s := range c.Difference.Services {
		var in []string
		for _, a := range s.In {
			in = append(in, string(a))
		}
		services = append(services, fmt.Sprintf("%s (%s)", s.Name, strings.Join(in, ", ")))
	}

	lines := []string{
		"Services that differ: " + listed(services, ", "),
		"Changed files that reach no container: " + listed(c.Difference.Unreached, ", "),
	}
	if declared := c.Difference.Declared; len(declared) > 0 {
		lines = append(lines, "Declared to be the same on both sides: "+listed(declared, ", "))
	}

	links, figures := "not measured", "not measured"
	if c.Coverage != nil {
		var gaps []string
		for _, g := range c.Coverage.Unrecovered {
			gaps = append(gaps, g.String())
		}
		links, figures = listed(gaps, "; "), listed(c.Coverage.AtLimit, ", ")

		if idle := c.Coverage.Unexercised; len(idle) > 0 {
			lines = append(lines, "Changed services that were not exercised: "+listed(idle, ", "))
		}
	}
	return append(lines, "Links not seen to recover: "+links, "Figures already at their limit: "+figures)
}

func listed(entries []string, separator string) string {
	switch more := len(entries) - maxListed; {
	case len(entries) == 0:
		return "none"
	case more > 0:
		return fmt.Sprintf("%s%sand %d more", strings.Join(entries[:maxListed], separator), separator, more)
	}
	return strings.Join(entries, separator)
}
