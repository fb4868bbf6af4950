package reconfigure

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	unified "github.com/rogpeppe/go-internal/diff"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
)

// OriginalOf returns the lab of which a lab is a user's copy. It returns nil if there is none, or it cannot be read.
func OriginalOf(ctx context.Context, lab *labs.Lab) *labs.Lab {
	if !isCopy(lab) {
		return nil
	}
	original, err := labs.Open(ctx, lab.Original(), labs.Options{Inspect: true})
	if err != nil {
		return nil
	}
	return original
}

func isCopy(lab *labs.Lab) bool {
	return lab.Format != nil && !lab.IsOriginal() && (lab.Format.CopyOf != "" || lab.ClassVersion() != "")
}

// code returns the lab's code. Its excerpts begin with the parts of the running files that set this design apart.
func (l Lab) code() trylist.Code {
	code := trylist.CodeOf(l.Definition)
	guide := code.Excerpts

	running := cmp.Or(l.changedCode(), l.changedWorkloads(), l.replaceableCode(guide))
	if running == "" {
		return code
	}
	if guide != "" {
		guide = "## From the guide\n\nThese excerpts may show another design than the one that runs.\n" + guide
	}
	code.Excerpts = running + guide
	return code
}

// changedCode returns the lines that the variant and the user have changed, with those around them.
func (l Lab) changedCode() string {
	var text strings.Builder
	for _, file := range l.runningFiles() {
		heading := "`" + file + "` runs, with these changes"
		if winner := l.overriding(file); winner != "" {
			heading += ", unless `" + winner + "` overrides them"
		}
		if now, err := l.Definition.File(file); err == nil {
			text.WriteString(fenced(heading, hunks(l.givenText(file), string(now))))
		}
	}
	return text.String()
}

// changedWorkloads returns the requests of a variant that replaces the lab's workloads.
func (l Lab) changedWorkloads() string {
	heading := "`" + labs.FormatFile + "` sends these requests instead of the usual ones"
	return fenced(heading, hunks("", requestsOf(l.variant().Workloads)))
}

// replaceableCode returns the lines that a variant would change, in the files that the guide does not show.
func (l Lab) replaceableCode(guide string) string {
	if l.Definition.Format == nil || l.Definition.Variant != "" {
		return ""
	}

	var text strings.Builder
	variants := l.Definition.Format.Variants
	for _, file := range l.runningFiles() {
		replaces := func(variant string) bool { return variants[variant].Files[file] != "" }
		names := slices.Sorted(maps.Keys(variants))
		first := slices.IndexFunc(names, replaces)
		if first < 0 || strings.Contains(guide, "`"+file+"`") {
			continue
		}

		now, _ := l.Definition.File(file) // without a text, there are no lines
		other, _ := l.Definition.File(variants[names[first]].Files[file])
		text.WriteString(fenced("`"+file+"` runs", unmarked(hunks(string(other), string(now)))))
	}
	return text.String()
}

// runningFiles returns the files that can differ between designs. Those of the variant come first.
func (l Lab) runningFiles() (files []string) {
	variant, project := l.variant(), l.Definition.Project
	all := slices.Concat(slices.Sorted(maps.Values(variant.Files)), []string{variant.Compose}, l.Files(""))
	for _, path := range project.ComposeFiles {
		if file, inFolder := relative(path, project.WorkingDir); inFolder {
			all = append(all, cmp.Or(variant.Files[file], file))
		}
	}

	for _, file := range all {
		if file != "" && !slices.Contains(files, file) {
			files = append(files, file)
		}
	}
	return files
}

// givenText returns the text that the lab has in place of a running file, without its variant and without edits.
func (l Lab) givenText(file string) string {
	if file == l.variant().Compose {
		return ""
	}
	file = l.declaredName(file)

	if l.Original == nil {
		for _, e := range editsOf(l.Running) {
			if e.Absolute == l.Definition.Source && e.File == file {
				return string(e.Before)
			}
		}
	}
	text, _ := cmp.Or(l.Original, l.Definition).File(file) // a new file had no text
	return string(text)
}

// hunks returns the parts in which two texts differ. Each line begins with a space, + or -. Removed comments are left
// out, and parts in which only comments differ come last.
func hunks(before, after string) [][]string {
	const header = 3 // lines
	whole := func(text string) []byte {
		return []byte(strings.TrimLeft(strings.TrimRight(strings.ReplaceAll(text, "\r", ""), "\n")+"\n", "\n"))
	}
	lines := strings.Split(strings.TrimSuffix(string(unified.Diff("", whole(before), "", whole(after))), "\n"), "\n")

	var all [][]string
	for _, line := range lines[min(header, len(lines)):] {
		switch {
		case strings.HasPrefix(line, "@@"):
			all = append(all, nil)
		case line[0] != '-' || changesSetting(line):
			all[len(all)-1] = append(all[len(all)-1], line)
		}
	}

	var settings, comments [][]string
	for _, hunk := range all {
		if slices.ContainsFunc(hunk, changesSetting) {
			settings = append(settings, hunk)
		} else {
			comments = append(comments, hunk)
		}
	}
	return append(settings, comments...)
}

// changesSetting reports whether a line of a hunk is added or removed, and neither empty nor a comment.
func changesSetting(line string) bool {
	text := strings.TrimSpace(line[1:])
	return line[0] != ' ' && text != "" && !isComment(trylist.Line{Text: text})
}

// unmarked returns the lines of the newer text, in the hunks that change a setting.
func unmarked(hunks [][]string) (plain [][]string) {
	for _, hunk := range hunks {
		var lines []string
		for _, line := range hunk {
			if line[0] != '-' {
				lines = append(lines, " "+line[1:])
			}
		}
		if len(lines) > 0 && slices.ContainsFunc(hunk, changesSetting) {
			plain = append(plain, lines)
		}
	}
	return plain
}

// fenced returns hunks as a block of Markdown below a heading, or "" if there are none.
func fenced(heading string, hunks [][]string) string {
	const fence = "``````" // longer than one that a file may contain
	if len(hunks) == 0 {
		return ""
	}

	var parts []string
	for _, hunk := range hunks {
		var text strings.Builder
		for _, line := range hunk {
			text.WriteString(line[:1] + " " + line[1:] + "\n")
		}
		parts = append(parts, text.String())
	}
	return "## " + heading + "\n\n" + fence + "diff\n" + strings.Join(parts, "  …\n") + fence + "\n\n"
}
