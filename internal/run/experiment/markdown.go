package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

var verdictWords = map[expect.Verdict]string{expect.Holds: "Passed", expect.Fails: "Failed", expect.Unknown: "Unknown"}

// markdown returns a section for each experiment, with a table as GitHub and GitLab draw it.
func (r report) markdown() string {
	var blocks []string
	for _, e := range r.Experiments {
		var verdicts []string
		for _, d := range e.judged() {
			sentences := escaped(d.claim() + ". " + d.Why)
			verdicts = append(verdicts, fmt.Sprintf("- **%s:** %s", verdictWords[d.Verdict], sentences))
		}

		blocks = append(blocks, "### "+escaped(r.Lab+", "+e.heading), escaped(e.About), e.markdownTable(),
			escaped(e.Condition), escaped(e.unmeasuredPrice), escaped(e.ownProblem()), strings.Join(verdicts, "\n"),
			escaped(e.Worth))
		if e.Change != nil {
			blocks = append(blocks, e.Change.markdownNotes()...)
		}
	}

	if r.recorded() {
		blocks = append(blocks, recordedNote)
	}
	if len(r.Refused) > 0 {
		blocks = append(blocks, "### Refused connections", codeBlock(strings.Split(r.Refused.String(), "\n")...))
	}

	blocks = slices.DeleteFunc(blocks, func(block string) bool { return block == "" })
	return strings.Join(blocks, "\n\n") + "\n"
}

func (r result) markdownTable() string {
	if len(r.Designs) == 0 {
		return ""
	}
	if r.Change != nil {
		return r.Change.markdownTable()
	}

	row := func(label, figure, price, outcome string) string {
		cells := []string{label, figure, price, outcome}
		if r.Price == "" {
			cells = []string{label, figure, outcome}
		}
		return "| " + strings.Join(cells, " | ") + " |"
	}

	headings := row("design", escaped(r.Figure), escaped(r.priceHeading), "result")
	lines := []string{headings, row("---", "---:", "---:", "---")}
	for _, d := range r.Designs {
		lines = append(lines, row(escaped(d.Label), d.Figure.markdown(), d.Price.markdown(), escaped(d.Outcome)))
	}
	return strings.Join(lines, "\n")
}

func (c *changeReport) markdownTable() string {
	var lines []string
	for i, row := range c.rows() {
		for at, text := range row {
			row[at] = escaped(text)
		}

		lines = append(lines, "| "+strings.Join(row[:], " | ")+" |")
		if i == 0 {
			lines = append(lines, "| --- | ---: | ---: | --- |")
		}
	}
	return strings.Join(lines, "\n")
}

func (c *changeReport) markdownNotes() (blocks []string) {
	var items []string
	for _, line := range c.coverage() {
		items = append(items, "- "+escaped(line))
	}

	blocks = []string{"Coverage:", strings.Join(items, "\n")}
	for _, n := range c.Notes {
		blocks = append(blocks, escaped(n.Text), codeBlock(n.Example...))
	}
	return append(blocks, escaped(c.provenance()), codeBlock(c.Command))
}

// codeBlock returns lines that Markdown shows as they are, or "". Their fence is longer than any inside them.
func codeBlock(lines ...string) string {
	if len(lines) == 0 {
		return ""
	}

	text, fence := output.Plain(strings.Join(lines, "\n")), "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	return fence + "\n" + text + "\n" + fence
}

func (a *amount) markdown() string {
	if a == nil {
		return "?"
	}
	return escaped(a.Text)
}

var (
	// markup matches the signs that Markdown interprets anywhere in a line, and what makes a word a link.
	markup = lazyre.New("[\\\\`*_\\[\\]<>|#~&$@]|://|\\bwww\\.")
	// listMarker matches what makes a list or a rule of a paragraph.
	listMarker = lazyre.New(`^(\d*)([-+.)=])`)
)

// escaped returns a text as one line that Markdown shows as it is.
func escaped(text string) string {
	text = strings.Join(strings.Fields(output.Plain(text)), " ")
	text = markup.ReplaceAllStringFunc(text, func(found string) string {
		if word, isHost := strings.CutSuffix(found, "."); isHost {
			return word + `\.`
		}
		return `\` + found
	})

	if found := listMarker.FindStringSubmatch(text); found != nil && !isDecimal(text[len(found[0]):]) {
		return found[1] + `\` + text[len(found[1]):]
	}
	return text
}

// isDecimal reports whether the rest of a text goes on with a digit, as after the point of 2.5.
func isDecimal(rest string) bool { return rest != "" && rest[0] >= '0' && rest[0] <= '9' }
