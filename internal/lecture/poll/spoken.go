package poll

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file adapts the texts of a lesson to a room, in which nobody has a terminal or a copy of the lab.

var (
	// inTheRoom renames what only a single learner has. The rest of such a sentence is a fact that the room needs.
	inTheRoom = strings.NewReplacer("Your copy", "The lab", "your copy", "the lab")
	// checkActs matches the grader as the subject of a sentence, but not a health check in the middle of one.
	checkActs = lazyre.New(`^The check\b`)
	homework  = lazyre.New(`\bddsctl [a-z]|^(\$ )?curl |^(Ask|Type|Press|Run|Open) |\bthe guide\b|` +
		`\b(next|last|previous) (task|step|exercise|question)|\bfor you to\b`)
	secondTry   = lazyre.New(`^(Look|Compare|Count|Divide|Leave|Put|Try|Use) `)
	sentenceEnd = lazyre.New(`[.?!][)"*]* `)
	// layout matches a paragraph whose lines must stay: code, a list or a table.
	layout = lazyre.New("(?m)^(    |```|[-*|] |\\d\\. )")
)

// SpokenText returns Markdown without its instructions for a learner at a terminal.
func SpokenText(markdown string) string {
	return keep(markdown, func(s string) bool { return asks(s) || !homework.MatchString(s) })
}

// SpokenReply returns the reply to a mistake without its hints for a second try, which the room does not get.
func SpokenReply(markdown string) string {
	return keep(SpokenText(markdown), func(s string) bool { return !asks(s) && !secondTry.MatchString(s) })
}

// SpokenQuestion returns only the sentences of a text that are questions, or the whole text if it has none.
func SpokenQuestion(markdown string) string { return cmp.Or(keep(markdown, asks), markdown) }

func asks(sentence string) bool { return strings.HasSuffix(sentence, "?") }

// keep returns the wanted sentences and blocks. A sentence that introduces an unwanted block goes with it.
func keep(markdown string, wanted func(string) bool) string {
	var kept []string
	droppedBlock := false
	for _, paragraph := range slices.Backward(strings.Split(strings.Trim(markdown, "\n"), "\n\n")) {
		if layout.MatchString(paragraph) {
			droppedBlock = !wanted(strings.TrimSpace(paragraph))
			if !droppedBlock {
				kept = append(kept, paragraph)
			}
			continue
		}

		sentences := slices.DeleteFunc(sentencesOf(paragraph), func(s string) bool {
			return !wanted(s) || (droppedBlock && strings.HasSuffix(s, ":"))
		})
		if len(sentences) > 0 {
			kept = append(kept, strings.Join(sentences, " "))
		}
		droppedBlock = false
	}

	slices.Reverse(kept)
	return strings.Join(kept, "\n\n")
}

func sentencesOf(paragraph string) (sentences []string) {
	text := inTheRoom.Replace(strings.Join(strings.Fields(paragraph), " "))
	for sentence := range strings.Lines(sentenceEnd.ReplaceAllString(text, "$0\n")) {
		sentences = append(sentences, checkActs.ReplaceAllString(strings.TrimSpace(sentence), "The demonstration"))
	}
	return sentences
}

// SpokenIdea returns the first paragraph of a demonstration, without a sentence that introduces its commands.
func SpokenIdea(markdown string) string {
	first, _, _ := strings.Cut(SpokenText(markdown), "\n\n")
	return keep(first, func(s string) bool { return !strings.HasSuffix(s, ":") })
}
