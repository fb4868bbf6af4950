package lecture

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// cover is a slide in front of the item. An open vote stays open behind it.
type cover int

const (
	uncovered cover = iota
	invitation
	help
	details
	questionMenu
	extraMenu // the demonstrations and solutions
	farewell
	ownSolution // the learner's own attempt at a task
)

const (
	commonKeys = `| key | effect |
|-|-|
| Enter, Space, → | do what comes next |
| ←, Page Up | undo the last step |
| m | choose a question; n skips one |
| d | choose a demonstration or a solution |
| e | explain a result, with the lab's dashboard and output |
| p | play the lab's recording; x stops it |
| q, Ctrl-C | quit |
`
	lecturersKeys = `| r | run the live lab |
| a | give the author's answer, without a measurement |
| s | close the vote, and show the room's answers |
| v | vote again; votes after the answer are counted separately |
| j | show the QR code; an open vote stays open |
| w | export the votes as a CSV file |
`
)

func (l *lecture) coverWith(c cover) {
	l.practice.stop()
	l.cover = c
	l.pastEnd = l.pastEnd && c == farewell
	l.coverPage = 0
	l.cursor = max(0, slices.Index(l.entries(c), l.At))
}

// page returns the number of the page on display.
func (l *lecture) page() *int {
	if l.cover != uncovered {
		return &l.coverPage
	}
	return &l.Page
}

// scroll moves the cursor of a menu, or turns a page.
func (l *lecture) scroll(by int) {
	if entries := l.entries(l.cover); len(entries) > 0 {
		l.cursor = min(max(l.cursor+by, 0), len(entries)-1)
		return
	}
	*l.page() = min(max(*l.page()+by, 0), len(l.pages())-1)
}

// entries returns the indexes of the items in a menu, and none for another cover.
func (l *lecture) entries(c cover) []int {
	switch c {
	case questionMenu:
		return l.questions()
	case extraMenu:
		return l.indexes(func(it *item) bool { return it.curve != nil || (!it.isQuestion() && it.demo != nil) })
	}
	return nil
}

// choose shows the item at the cursor.
func (l *lecture) choose() {
	to := position{At: l.entries(l.cover)[l.cursor], Detour: l.cover == extraMenu, From: l.At}
	if l.Detour {
		to.From = l.From
	}

	l.stop()
	l.position = to
	l.coverWith(uncovered)
}

func (l *lecture) menu(heading string) slide.Block {
	var rows slide.Block
	for row, index := range l.entries(l.cover) {
		it := l.items[index]
		note := "demonstration"
		switch {
		case it.declared.NeedsTerminal:
			note = it.question.Name + ", needs a terminal"
		case it.isQuestion():
			note = it.question.Name
		case it.Exercise != nil:
			note = "solution"
		case it.curve != nil:
			note = "curve"
		}
		if it.homework != nil {
			note += ", homework"
		}
		if it.Phase == resolved {
			note += ", done"
		}
		rows = append(rows, slide.MenuRow(fmt.Sprintf("%d  %s", row+1, it.Title), note, row == l.cursor)...)
	}

	above := slide.Text(heading + "\n\n↑ and ↓ choose, and ← closes the menu.")
	room := slide.Rows - len(above) - 1
	first := max(0, l.cursor+1-room)
	return slide.Stack(above, rows[first:min(len(rows), first+room)])
}

// coverBody returns the body of any cover but the invitation.
func (l *lecture) coverBody() slide.Block {
	switch {
	case l.cover == help && l.alone:
		return slide.Text(commonKeys)
	case l.cover == help:
		return slide.Text(commonKeys + lecturersKeys)
	case l.cover == details:
		return l.item().details()
	case l.cover == ownSolution:
		return l.practice.body(l.item())
	case l.cover == questionMenu:
		return l.menu("**Questions**")
	case l.cover == extraMenu:
		return l.menu("**Demonstrations and solutions.** They can give away the answer to a question.")
	case l.cover == farewell && l.alone:
		return slide.Stack(l.review(), slide.Text(l.aloneFarewell()))
	case l.cover == farewell && l.isComplete():
		return slide.Stack(slide.Text("**End the lecture?** It is complete, so it will not be resumed."), l.review())
	case l.cover == farewell:
		return slide.Stack(slide.Text("**End the lecture?** The same command resumes it, with all votes."), l.review())
	}
	return nil
}

var loopback = lazyre.New(`//(127\.|localhost\b|\[::1\])`)

func (l *lecture) invitation() slide.Slide {
	reach := cmp.Or(l.warning, "Only the voting page is reachable from the network.")
	if loopback.MatchString(l.address) {
		reach = "Phones cannot reach this address: see `--listen` and `--url`."
	}
	notes := fmt.Sprintf("Votes are anonymous, and give no points.\n\n**%s connected**\n\n---\n\n%s\n\n"+
		"These slides in a browser: `%s`", plural.Count(l.hall.Present(), "phone"), reach, l.projector)

	switch p := l.item().part; {
	case len(p.changed) > 0:
		notes += "\n\nThe built-in recording does not fit: `" + p.changed[0] + "` has changed."
	case p.recorded == nil:
		notes += "\n\nThe lab has no `--recording`."
	case l.startError() != nil:
		notes += "\n\n**A recording replaces the live lab.**"
	}
	return slide.Join(l.address, notes)
}

// review lists how many votes were right, before and after each discussion.
func (l *lecture) review() (b slide.Block) {
	for _, it := range l.items {
		var rounds []string
		for _, votes := range l.hall.Votes(it.question) {
			if r := it.Outcome.Result; r != nil && votes.Total() > 0 {
				rounds = append(rounds, fmt.Sprintf("%d of %d", r.Mistakes(votes)[""], votes.Total()))
			}
		}
		if rounds == nil {
			continue
		}

		score := strings.Join(rounds, ", then ") + " right"
		if l.alone {
			score = it.Outcome.Result.Verdict(l.prediction(it))
		}
		b = append(b, slide.Text(fmt.Sprintf("%s: **%s**", it.Title, score))...)
	}
	return b
}
