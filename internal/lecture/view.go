package lecture

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/internal/lecture/web"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// publish tells the phones what to show, and marks the lecture as changed.
func (l *lecture) publish() {
	it := l.item()
	l.changes++
	if l.ended {
		l.hall.Show(web.Topic{Title: it.lab.Title, Over: true})
		return
	}
	l.hall.Show(web.Topic{
		Title: it.Title, Question: it.question, Round: it.Round, Open: it.isVoting(), Result: it.result(),
	})
}

// slide returns what the projector shows.
func (l *lecture) slide(ctx context.Context) slide.Slide {
	it, pages := l.item(), l.pages()
	s := slide.Slide{Corner: l.address, Body: pages[min(*l.page(), len(pages)-1)]}
	switch l.cover {
	case invitation:
		s = l.invitation()
		s.Status, s.Ink = l.labStatus()
	case uncovered, details:
		s.Title = l.title()
		s.Status, s.Ink = l.status()
	}
	if l.watching() {
		s.Caption = l.run.caption
	}
	if l.cover == uncovered && it.curve != nil && l.Page+1 >= len(pages) {
		s.Curve = it.curve.Card()
	}

	if l.cover == uncovered && it.asksHomework() {
		s.Status = sentences("Open homework ("+it.homework.Assignment+").", s.Status)
		s.Ink = cell.Warn
	}

	s.Title = cmp.Or(s.Title, it.lab.Title, it.lab.Slug)
	s.Keys = l.keys(ctx)
	s.Recorded = l.startError() != nil && it.recorded != nil && (l.run == nil || l.run.source == recorded)
	if notice := cmp.Or(l.notice, l.saver.problem()); notice != "" {
		s.Status = notice
		s.Ink = cell.Warn
	}
	return s
}

func (l *lecture) title() string {
	questions := slices.DeleteFunc(slices.Clone(l.agenda), func(it *item) bool { return !it.isQuestion() })
	switch it := l.item(); {
	case it.fixes != nil:
		return "The fix: " + it.Title
	case len(questions) > 1 && slices.Contains(questions, it):
		return fmt.Sprintf("%d/%d  %s", slices.Index(questions, it)+1, len(questions), it.Title)
	default:
		return it.Title
	}
}

func (l *lecture) labStatus() (string, cell.Ink) {
	switch err := l.startError(); {
	case l.alone:
		return "Predict, and then watch a recorded run. This earns no points.", cell.Warn
	case err != nil:
		return "No live lab: " + err.Error(), cell.Warn
	case l.started.Load() == nil:
		return "The lab is starting.  " + l.activity().Unlabelled, cell.Dim
	case len(l.parts) > 1:
		return "The labs run one at a time. Each starts when the lecture reaches it.", cell.Good
	}
	return "The lab is ready.", cell.Good
}

func (l *lecture) activity() activity.Activity {
	doing, _ := l.doing.Load().(activity.Activity)
	return doing
}

func (l *lecture) status() (string, cell.Ink) {
	it := l.item()
	votes := l.hall.VotesIn(it.question, it.Round).Total()
	switch {
	case l.run != nil && l.run.source == live:
		return l.run.label + "  " + l.activity().Brief, cell.Good
	case l.run != nil:
		return l.run.label, cell.Warn
	case it.isDiagram():
		return l.labStatus()
	case it.isWithheld():
		return "", cell.Plain
	case l.isTyping():
		return "Your prediction: " + l.typed + "_", cell.Accent
	case it.isVoting():
		return fmt.Sprintf("The %s is open: %s", poll.RoundNames[it.Round], plural.Count(votes, "vote")), cell.Accent
	case it.Phase == counted && !l.alone && it.isAnswered():
		return "The vote stays closed: the room knows the answer. v opens a separate one.", cell.Dim
	case it.Phase == counted && !l.alone && votes == 0:
		return "No votes have arrived. Let us have a show of hands.", cell.Accent
	case it.Phase == counted && !l.alone && it.Round == 0:
		return "Find a neighbour with another answer, and convince them.", cell.Accent
	case it.Phase == open && it.change != nil && len(l.pages()) > 1:
		return fmt.Sprintf("The change, slide %d/%d", l.Page+1, len(l.pages())), cell.Accent
	case it.Phase != resolved:
		return "", cell.Plain
	case it.Outcome.Source == live:
		return "From the live lab.", cell.Dim
	case it.Outcome.Source == recorded:
		return "From a recording, not the live lab.", cell.Warn
	}
	return "The author's answer: nothing was measured.", cell.Warn
}

// pages returns the bodies of the cover or the item on display. There is at least one.
func (l *lecture) pages() []slide.Block {
	if l.cover != uncovered {
		return l.coverBody().Pages()
	}
	return l.itemPages()
}

func (l *lecture) itemPages() []slide.Block {
	it := l.item()
	votes := l.hall.Votes(it.question)
	latest := poll.Round{Number: it.Round, Votes: l.hall.VotesIn(it.question, it.Round)}
	switch {
	case it.isWithheld():
		return it.homeworkWarning().Pages()
	case it.isDiagram() && it.reading != nil:
		return append(it.reading.Pages(), it.diagram.Pages()...)
	case it.isDiagram():
		return it.diagram.Pages()
	case it.curve != nil:
		return l.curvePages(it)
	case it.reading != nil:
		return it.reading.Pages()
	case l.run != nil && l.run.body == nil:
		return slide.Text("Preparing the lab.").Pages()
	case l.run != nil:
		return []slide.Block{l.run.body}
	case it.Phase == resolved:
		return l.conclusion(it, votes)
	case it.Phase == undecided:
		return slide.Stack(slide.Text("**? The lab has given no result.**"), slide.Plain(it.Problem, cell.Warn)).Pages()
	case !it.isQuestion():
		return slide.Pack(it.introduction()...)
	case it.isVoting() && !l.alone:
		return slide.Question(it.question).WithCount(latest.Total(), it.Round).Pages()
	case latest.Total() == 0 || l.alone:
		return slide.Question(it.question).Pages()
	case it.Round == 1:
		return slide.Answers(it.question, votes.Held()).Pages()
	}
	return slide.Answers(it.question, []poll.Round{latest}).Pages()
}

// curvePages returns the card of a curve. A learner alone first reads what a lecturer would say about it.
func (l *lecture) curvePages(it *item) (pages []slide.Block) {
	if l.alone && it.Text != "" {
		pages = slide.Text(it.Text).Pages()
	}
	return append(pages, slide.Picture(it.curve.Card().Canvas(slide.Width, slide.Rows)))
}

// introduction shows what a solution or a demonstration is about to do. The text of a task is homework.
func (it *item) introduction() []slide.Block {
	var lead string
	if it.fixes != nil {
		lead = "**The change:** "
		if problem := it.declared.Problem; problem != "" {
			lead = "**The problem:** " + problem + "\n\n" + lead
		}
	}

	if it.Exercise != nil || it.fixes != nil {
		return append([]slide.Block{slide.Text(lead + cmp.Or(it.idea, it.Title))}, it.change...)
	}
	return []slide.Block{slide.Text(poll.SpokenText(it.Text)), slide.Commands(guidetext.TrimChores(it.Commands))}
}

// conclusion returns the result card, and then how the room has done. A learner alone gets the explanation instead.
func (l *lecture) conclusion(it *item, votes poll.Rounds) []slide.Block {
	o := it.Outcome
	shown := o.Picture
	if o.Card != nil {
		shown = slide.Picture(l.withPrediction(o.Card, votes).Canvas(slide.Width, cardRows))
	}
	switch {
	case o.Result == nil, o.Card != nil && o.Result.Options == nil:
	case o.Asks: // an answer above its question would be read as one to the title
		shown = slide.Stack(shown, slide.Answer(o.Result))
	default:
		shown = slide.Stack(slide.Answer(o.Result), shown)
	}

	var after slide.Block
	switch {
	case l.alone:
		shown = slide.Stack(shown, l.ownVerdict(it))
		after = slide.Text(it.explanation())
	case o.Result != nil && votes[0].Total() > 0:
		after = slide.Result(o.Result, votes)
	}

	if it.isQuestion() && !o.Asks {
		shown = shown.Below(it.question)
	}
	pages := shown.Pages()
	if len(after) > 0 {
		pages = append(pages, after.Pages()...)
	}
	if late := l.hall.VotesIn(it.question, poll.AfterAnswer); o.Result != nil && late.Total() > 0 {
		pages = append(pages, slide.AfterAnswer(o.Result, late).Pages()...)
	}
	return pages
}

// withPrediction adds the median of the last round to the card of a number.
func (l *lecture) withPrediction(c *card.Card, rounds poll.Rounds) *card.Card {
	label := "the room's median"
	if l.alone {
		label = "your prediction"
	}

	held := rounds.Held()
	if len(held) == 0 || l.item().question.Options != nil {
		return c
	}
	return c.Predicting(label, poll.Short(held[len(held)-1].Median()))
}

// details returns the explanation of a result, the dashboard at its moment, and the output of its commands.
func (it *item) details() slide.Block {
	return slide.Stack(slide.Text(it.explanation()), it.Outcome.Details)
}
