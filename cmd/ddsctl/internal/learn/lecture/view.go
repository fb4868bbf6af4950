package lecture

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/hall"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/poll"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/slide"
	"github.com/ddsctl/ddsctl/internal/base/text/chore"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/labs"
)

const keysText = "" +
	"| key | effect |\n|-|-|\n" +
	"| Enter, Space, → | do what comes next |\n" +
	"| v | open the vote, or vote again |\n" +
	"| s | show the room's answers, or the solution of a task |\n" +
	"| r | run the lab; x stops it |\n" +
	"| p | play the lab's recording instead |\n" +
	"| a | give the author's answer, without a measurement |\n" +
	"| n | skip to the next step |\n" +
	"| b, ← | go back |\n" +
	"| j | show the QR code; an open vote stays open |\n" +
	"| w | save the distributions as a CSV file |\n" +
	"| q | end the lecture |\n"

// topic returns what the phones show.
func (l *lecture) topic() hall.Topic {
	it := l.items[l.at]
	t := hall.Topic{Title: it.Title, Question: it.question, Round: it.round, Open: it.phase == voting}
	if it.phase == resolved {
		t.Result = it.outcome.result
	}
	return t
}

// slide returns what the projector shows.
func (l *lecture) slide(ctx context.Context) (s slide.Slide) {
	switch l.cover {
	case invitation:
		s = l.invitation()
	case help:
		s.Body = slide.Text(keysText)
	case farewell:
		s.Body = slide.Stack(l.review(), slide.Text("**End the lecture?** The votes are lost unless you save them."))
	default:
		pages := l.pages()
		s.Title = fmt.Sprintf("%d/%d  %s", l.at+1, len(l.items), l.items[l.at].Title)
		s.Corner, s.Body = l.address, pages[min(l.page, len(pages)-1)]
		s.Status, s.Ink = l.status()
	}
	s.Title, s.Keys = cmp.Or(s.Title, l.lab.Title, l.lab.Slug), l.keys(ctx)
	if l.notice != "" {
		s.Status, s.Ink = l.notice, cell.Warn
	}
	return s
}

// startError returns why the lab could not be started, or nil.
func (l *lecture) startError() error {
	if err := l.started.Load(); err != nil {
		return *err
	}
	return nil
}

var loopback = regexp.MustCompile(`//(127\.|localhost\b|\[::1\])`)

func (l *lecture) invitation() slide.Slide {
	reach := "Only the voting page is reachable from the network."
	if loopback.MatchString(l.address) {
		reach = "Phones cannot reach this address: see `--listen` and `--url`."
	}
	notes := fmt.Sprintf("Votes are anonymous, and give no points.\n\n**%s connected**\n\n---\n\n%s\n\n"+
		"These slides in a browser: `%s`", console.Count(l.hall.Present(), "phone"), reach, l.projector)
	if l.recorded == nil {
		notes += "\n\nThe lab has no `--recording`."
	}
	s := slide.Join(l.address, notes)
	switch err := l.startError(); {
	case err != nil:
		s.Status, s.Ink = "No live lab: "+err.Error(), cell.Warn
	case l.started.Load() == nil:
		s.Status, s.Ink = "The lab is starting.  "+l.activity(), cell.Dim
	default:
		s.Status, s.Ink = "The lab is ready.", cell.Good
	}
	return s
}

func (l *lecture) activity() string {
	text, _ := l.doing.Load().(string)
	return strings.TrimPrefix(text, l.items[l.at].scene.Name+"  ")
}

func (l *lecture) status() (string, cell.Ink) {
	it := l.items[l.at]
	votes := l.hall.Votes(it.question)[it.round].Total()
	switch {
	case l.run != nil && l.run.source == live:
		return l.run.label + "  " + l.activity(), cell.Good
	case l.run != nil:
		return l.run.label, cell.Warn
	case it.phase == voting:
		return fmt.Sprintf("The %s is open: %s", poll.RoundNames[it.round], console.Count(votes, "vote")), cell.Accent
	case it.phase == counted && votes == 0:
		return "No votes have arrived. Let us have a show of hands.", cell.Accent
	case it.phase == counted && it.round == 0:
		return "Find a neighbour with another answer, and convince them.", cell.Accent
	case it.phase != resolved:
		return "", cell.Plain
	case it.outcome.source == live:
		return "From the live lab.", cell.Dim
	case it.outcome.source == recorded:
		return "From a recording, not the live lab.", cell.Warn
	}
	return "The author's answer: nothing was measured.", cell.Warn
}

// pages returns the bodies of the item on display.
func (l *lecture) pages() []slide.Block {
	it := l.items[l.at]
	votes, o := l.hall.Votes(it.question), it.outcome
	switch {
	case l.run != nil && l.run.body == nil:
		return slide.Text("Waiting for the lab.").Pages()
	case l.run != nil:
		return []slide.Block{l.run.body}
	case it.phase == resolved:
		return it.conclusion(votes)
	case it.phase == undecided:
		if it.question != nil { // the checks would give the answer away
			o.checks = nil
		}
		why := slide.Plain(o.problem.Error()+"\n"+hint.Of(o.problem), cell.Warn)
		return slide.Stack(slide.Text("**? The lab has given no result.**"), why, o.checks).Pages()
	case it.phase == solved:
		return slide.Stack(solution(it.solution), slide.Text(it.explanation())).Pages()
	case it.phase == voting:
		return slide.Question(it.question).WithCount(votes[it.round].Total(), it.round).Pages()
	case it.phase == counted && votes[0].Total() > 0:
		return slide.Answers(it.question, votes).Pages()
	case it.question != nil:
		return slide.Question(it.question).Pages()
	}
	return slide.Stack(slide.Text(it.Text), prefixed("$ ", chore.Trim(it.Commands), cell.Accent)).Pages()
}

// conclusion returns the result among the votes, and then what the lab has shown, and why.
func (it *item) conclusion(votes poll.Rounds) (pages []slide.Block) {
	o := it.outcome
	rest := slide.Stack(o.frame, o.checks)
	if o.source != "" && !it.isTask() {
		rest = slide.Stack(rest, transcript(o.seen, it, time.Time{}), slide.Text(it.demo.Afterwards))
	}
	if o.result != nil {
		pages, rest = slide.Result(o.result, votes).Pages(), slide.Stack(rest, slide.Text(it.explanation()))
	}
	if len(rest) == 0 && len(pages) > 0 {
		return pages
	}
	return append(pages, rest.Pages()...)
}

func solution(s labs.ModelSolution) (b slide.Block) {
	if !s.Acts() {
		return slide.Text("The lab's answers have no `solution` for this task.")
	}
	for _, round := range s.Rounds() {
		for _, e := range round.Edits {
			b = slide.Stack(b, slices.Concat(slide.Plain(e.File, cell.Dim),
				prefixed("- ", slices.Collect(strings.Lines(e.Old)), cell.Bad),
				prefixed("+ ", slices.Collect(strings.Lines(e.New)), cell.Good)))
		}
		b = slide.Stack(b, prefixed("$ ", round.Commands, cell.Accent))
	}
	return b
}

func prefixed(prefix string, lines []string, ink cell.Ink) (b slide.Block) {
	for _, line := range lines {
		b = append(b, slide.Plain(prefix+line, ink)...)
	}
	return b
}

// review lists how many votes were right, before and after each discussion.
func (l *lecture) review() (b slide.Block) {
	for _, it := range l.items {
		var rounds []string
		for _, votes := range l.hall.Votes(it.question) {
			if r := it.outcome.result; r != nil && votes.Total() > 0 {
				rounds = append(rounds, fmt.Sprintf("%d of %d", r.Mistakes(votes)[""], votes.Total()))
			}
		}
		if rounds != nil {
			b = append(b, slide.Text(fmt.Sprintf("%s: **%s** right", it.Title, strings.Join(rounds, ", then ")))...)
		}
	}
	return b
}
