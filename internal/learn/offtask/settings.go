package offtask

import (
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// settings are the values in a file by their paths, whatever its layout, comments and anchors are. The words of a file
// that is not YAML have the path "".
type settings map[string][]string

var comment = lazyre.New(`(?m)(^|\s)#.*`)

func isYAML(file string) bool { return path.Ext(file) == ".yaml" || path.Ext(file) == ".yml" }

// read returns the settings of a file, or none if it is missing.
func read(lab Files, file string) settings {
	text, err := lab.File(file)
	if err == nil {
		text, err = diag.Text(file, text)
	}
	if err != nil {
		return settings{}
	}
	var document any
	if !isYAML(file) || strict.Check(file, text, userfile.Compose) != nil || yaml.Unmarshal(text, &document) != nil {
		return settings{"": strings.Fields(comment.ReplaceAllString(string(text), ""))}
	}
	found := settings{}
	found.add("", document)
	if file == composeFile {
		maps.Copy(found, read(lab, "compose.override.yaml"))
		maps.Copy(found, read(lab, "compose.override.yml"))
	}
	return found
}

func (s settings) add(at string, value any) {
	below := func(key string) string { return strings.TrimPrefix(at+"."+key, ".") }
	if strings.HasSuffix(at, ".command") {
		s.addCommand(at, value)
		return
	}
	switch v := value.(type) {
	case nil:
	case map[string]any:
		for key, inner := range v {
			s.add(below(key), inner)
		}
	case []any:
		for i, inner := range v {
			if entry, ok := inner.(map[string]any); ok {
				s.add(below(nameOf(entry, i)), entry)
			} else {
				s.add(at, inner)
			}
		}
		slices.Sort(s[at]) // the order of servers or mounts solves no task
	default:
		s[at] = append(s[at], canonical(fmt.Sprint(v)))
	}
}

// canonical returns one spelling for equal durations, such as 2s and 2000ms, and for equal numbers.
func canonical(value string) string {
	if n, err := strconv.ParseFloat(value, 64); err == nil {
		return fmt.Sprint(n)
	}
	if d, err := time.ParseDuration(value); err == nil {
		return d.String()
	}
	return value
}

// nameOf returns the key for an entry of a list: the service that it calls, wherever it stands, or else its position.
func nameOf(entry map[string]any, position int) string {
	address, _ := entry["url"].(string)
	if called, err := url.Parse(address); err == nil && called.Host != "" {
		return called.Hostname()
	}
	return strconv.Itoa(position)
}

// newPart shortens a path to its first key that these settings lack, so that a new service is a single change.
func (s settings) newPart(setting string) string {
	keys, known := strings.Split(setting, "."), slices.Collect(maps.Keys(s))
	for i := range keys {
		part := strings.Join(keys[:i+1], ".")
		if !slices.ContainsFunc(known, func(name string) bool { return strings.HasPrefix(name+".", part+".") }) {
			return part
		}
	}
	return setting
}

// addCommand adds each flag of a command line as a setting of its own, with the words that follow it.
func (s settings) addCommand(at string, command any) {
	current := at
	for _, word := range wordsOf(command) {
		words := []string{word}
		if strings.HasPrefix(word, "-") {
			words = strings.SplitN(word, "=", 2)
			current = at + "." + words[0]
		}
		for _, part := range words {
			s[current] = append(s[current], canonical(part))
		}
	}
}

func wordsOf(command any) (words []string) {
	switch c := command.(type) {
	case string:
		var split types.ShellCommand
		_ = split.DecodeMapstructure(c) // a lab with such a mistake does not start
		words = split
	case []any:
		for _, word := range c {
			words = append(words, fmt.Sprint(word))
		}
	}
	return words
}
