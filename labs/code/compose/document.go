package compose

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
)

//go:embed document.txt
var introduction string

// Document returns docs/compose-support.md, which lists what differs from Docker Compose.
func Document() string {
	var b strings.Builder
	b.WriteString(introduction)
	for _, section := range []struct {
		support Support
		heading string
	}{
		{Supported, "Keys with limits"},
		{Trusted, "Keys that need trust\n\nThese keys, or the values named here, reach beyond the lab. ddsctl refuses them unless you add `--trust`."},
		{Ignored, "Ignored keys\n\nThese keys have no effect. ddsctl warns once, and says where they are."},
		{Refused, "Refused keys\n\nddsctl prints the file, the line and the reason. An empty value (`{}`, `[]`) is accepted."},
	} {
		fmt.Fprintf(&b, "\n## %s\n\n", section.heading)
		b.WriteString(listKeys(section.support))
	}
	return b.String()
}

// listKeys returns a Markdown list of the keys that have a state and a note. Keys with the same note share an item.
func listKeys(support Support) string {
	keys := Keys()
	var items []string
	names := map[string][]string{} // by note
	for _, key := range keys {
		covered := slices.ContainsFunc(keys, func(parent Key) bool {
			return parent.Note == key.Note && strings.HasPrefix(key.Path, parent.Path+".")
		})
		if key.Support == support && key.Note != "" && !covered {
			name := strings.ReplaceAll(key.Path, "*", "NAME")
			if !strings.HasPrefix(name, "services.NAME.networks.") { // without the prefix, it would be a key of a network
				name = strings.TrimPrefix(name, "services.NAME.")
			}
			names[key.Note] = append(names[key.Note], "`"+name+"`")
		}
	}
	for note, same := range names {
		slices.Sort(same)
		items = append(items, fmt.Sprintf("- %s: %s\n", strings.Join(slices.Compact(same), ", "), note))
	}
	slices.Sort(items)
	return strings.Join(items, "")
}
