package reconfigure

import (
	"encoding/hex"
	"encoding/json"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// fingerprint identifies all that sets up the nodes of a lab, apart from comments and the place of its folder. others
// are further files that count.
func fingerprint(lab *labs.Lab, others ...string) string {
	project := lab.Project
	texts := map[string]string{"": settingsOf([]any{project.Networks, project.Volumes}, project.WorkingDir)}
	for name := range project.Services {
		texts["service "+name] = serviceSettings(lab, name)
	}
	for name := range project.Configs {
		texts["config "+name] = configText(lab, name)
	}
	for name, secret := range project.Secrets {
		texts["secret "+name] = secret.Content + string(lab.Contents[plan.SecretKey(name)])
	}
	for _, file := range append(allMountedFiles(lab), others...) {
		texts["file "+file] = textOf(lab, file)
	}

	for name, text := range texts {
		texts[name] = withoutComments(text)
	}
	return digest(texts)
}

func allMountedFiles(lab *labs.Lab) []string {
	return Lab{Definition: lab}.mountedFiles(lab.Project.ServiceNames()...)
}

// textOf returns the text of one of a lab's files. A missing file is empty.
func textOf(lab *labs.Lab, file string) string {
	text, _ := lab.File(file)
	return string(text)
}

// withoutComments also drops empty lines, and spaces at the end of a line. A # that may be part of a string stays.
func withoutComments(text string) string {
	var kept strings.Builder
	for line := range strings.Lines(text) {
		if code, _, found := strings.Cut(line, " # "); found && !strings.ContainsAny(code, "\"'`") {
			line = code
		}
		if words := strings.TrimSpace(line); words != "" && !isComment(trylist.Line{Text: words}) {
			kept.WriteString(strings.TrimRight(line, " \t\r\n") + "\n")
		}
	}
	return kept.String()
}

func digest(values ...any) string {
	text, _ := json.Marshal(values) // they were read from files
	return hex.EncodeToString(hashOf(text)[:12])
}
