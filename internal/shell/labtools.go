package shell

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// LabTools are the programs in a lab's nodes that a line can call by their names.
type LabTools map[string]format.Tool

// ToolsOf returns the tools that a lab declares. Those of a stranger cannot take the name of a program of the host.
func ToolsOf(lab *labs.Lab, trusted bool) LabTools {
	if lab.Format == nil {
		return nil
	}

	tools := maps.Clone(lab.Format.Tools)
	if !trusted && lab.Source != labs.SourceCatalogue {
		maps.DeleteFunc(tools, func(name string, _ format.Tool) bool { return len(Missing(name)) == 0 })
	}
	return tools
}

// Has reports whether there is a tool with that name.
func (t LabTools) Has(name string) bool {
	_, has := t[name]
	return has
}

// Spelled returns the command that the name of a tool stands for, as a guide writes it.
func (t LabTools) Spelled(name string) string {
	return "ddsctl lab exec " + t[name].Node + " " + strings.Join(t.program(name), " ")
}

// Shorten replaces each spelled command in a text with the name of its tool, and also returns those names.
func (t LabTools) Shorten(text string) (short string, used []string) {
	for _, name := range slices.Sorted(maps.Keys(t)) {
		words := strings.ReplaceAll(regexp.QuoteMeta(t.Spelled(name)), " ", `\s+`)
		if spelled := regexp.MustCompile(words + "([\\s`;|)]|$)"); spelled.MatchString(text) {
			text = spelled.ReplaceAllString(text, name+"${1}")
			used = append(used, name)
		}
	}
	return text, used
}

func (t LabTools) program(name string) []string {
	if run := t[name].Run; len(run) > 0 {
		return run
	}
	return []string{name}
}

// command returns the arguments of ddsctl that carry out the call of a tool in a project.
func (t LabTools) command(project string, call []string) []string {
	tool, given := t[call[0]], call[1:]
	args := slices.Concat([]string{"lab", "exec", "--lab", project, tool.Node, "--"}, t.program(call[0]))
	for _, flag := range slices.Sorted(maps.Keys(tool.Defaults)) {
		sets := func(arg string) bool { return arg == flag || strings.HasPrefix(arg, flag+"=") }
		if !slices.ContainsFunc(given, sets) {
			args = append(args, flag, tool.Defaults[flag])
		}
	}
	return append(args, given...)
}
