package workload

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/braces"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Warnings describes what a valid workload may send differently than its author means: braces that can be a placeholder
// or part of the text, and a CSV file whose last row may be a total. Call it on the result of Bind.
func (s Spec) Warnings() []string {
	var all []string
	names := append(Placeholders(), s.Names()...)
	paths := s.paths()
	texts := slices.Clone(paths)
	graphQL := strings.Contains(strings.ToLower(strings.Join(paths, " ")), "graphql")
	for _, op := range s.Requested() {
		texts = append(append(texts, op.Body), slices.Collect(maps.Values(op.Headers))...)
	}
	for _, text := range texts {
		literals := braces.Literals(text)
		for _, at := range braced.FindAllStringIndex(text, -1) {
			word := text[at[0]:at[1]]
			switch language := literals[at[0]]; {
			case !slices.Contains(names, word[1:len(word)-1]):
			case language == braces.Template:
				all = append(all, fmt.Sprintf("{%s} is sent as it is: write %[1]s for the placeholder", word))
			case language == braces.GraphQL:
				all = append(all, word+" is sent as it is where it selects a field of GraphQL")
			case graphQL && word != "{query}" && queryField.MatchString(text[max(at[0]-64, 0):at[0]]):
				all = append(all, fmt.Sprintf("the query %s is a placeholder: write { %s } for the field of GraphQL",
					word, word[1:len(word)-1]))
			}
		}
	}
	all = slices.Concat(all, s.escapedLocations(), s.columnsInOtherCase(), s.totalRow())
	slices.Sort(all)
	return slices.Compact(all)
}

// paths returns the paths of the HTTP targets and of the operations.
func (s Spec) paths() (paths []string) {
	for _, address := range s.Target {
		if t, err := ParseTarget(address); err == nil && (t.Protocol == HTTP || t.Protocol == HTTP2) {
			paths = append(paths, t.Path)
		}
	}
	for _, op := range s.Requested() {
		paths = append(paths, op.Path)
	}
	return paths
}

// escapedLocations warns about each step that probably means to follow a Location, but uses it as a part of its path.
func (s Spec) escapedLocations() (warnings []string) {
	for i, step := range s.Steps {
		for name, source := range step.Capture {
			escapes := func(later Operation) bool { return strings.HasPrefix(later.Path, "/{"+name+"}") }
			if strings.EqualFold(source, "header.Location") && slices.ContainsFunc(s.Steps[i+1:], escapes) {
				warnings = append(warnings,
					fmt.Sprintf(`/{%s} escapes the slashes of the address: write path: "{%[1]s}" to follow it`, name))
			}
		}
	}
	return warnings
}

// columnsInOtherCase warns about each column that the workload does not use, although it has the name in braces with
// other capitals. That is no error if it can be a hash tag of Redis, or is a placeholder such as {key}.
func (s Spec) columnsInOtherCase() (warnings []string) {
	t, _ := tableOf(s.Inputs.CSV) // Validate reports the error
	written := map[string]bool{}
	s.rewrite(func(_ place, text string) string {
		for _, word := range filled.FindAllString(text, -1) {
			if word[0] == '{' {
				written[word] = true
			}
		}
		return text
	})
	unused := map[string]string{} // by the name in lower case
	for _, column := range t.columns {
		if word := "{" + column + "}"; !written[word] {
			unused[strings.ToLower(word)] = word
		}
	}
	for word := range written {
		if column := unused[strings.ToLower(word)]; column != "" && !slices.Contains(t.columns, word[1:len(word)-1]) {
			warnings = append(warnings, fmt.Sprintf("%s is not a column of %s: write %s for that", word, s.CSV, column))
		}
	}
	return warnings
}

// totalRow warns if the last row is labelled like a total, although it fits its columns. It is still sent.
func (s Spec) totalRow() []string {
	t, err := tableOf(s.Inputs.CSV)
	if err != nil || len(t.columns) < 2 || s.SendAllRows {
		return nil
	}
	text := strings.TrimRight(t.text, " \n"+userfile.CSVSeparators)
	start := strings.LastIndexByte(text, '\n') + 1
	cells := t.dialect.First(text[start:])
	label := slices.IndexFunc(cells, userfile.FilledCells)
	if label < 0 || !userfile.SummaryRow.MatchString(strings.TrimSpace(cells[label])) {
		return nil
	}
	line := strings.Count(text[:start], "\n") + 1
	return []string{fmt.Sprintf("line %d of %s looks like a total, but is sent like the other rows: "+
		"remove it if it is not data", line, s.CSV)}
}
