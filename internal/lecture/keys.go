package lecture

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
)

// The keys that are no letters. A presenter's remote sends the first two.
const (
	enter     = "Enter"
	back      = "←"
	escape    = "Esc"
	up        = "↑"
	down      = "↓"
	erase     = "Backspace"
	interrupt = "Ctrl-C"
)

// keyNames translates what the terminal sends. Many send up and down for the mouse wheel, so these only turn pages. A
// remote sends b to blank the screen, and Esc to end a slide show, so these undo nothing in front of a room.
var keyNames = map[string]string{
	"\r": enter, "\n": enter, " ": enter, "\x1b[C": enter, "\x1b[6~": enter,
	"\x1b[D": back, "\x1b[5~": back, "b": escape, "\x1b": escape,
	"\x1b[A": up, "\x1b[B": down,
	"\x7f": erase, "\b": erase, "\x03": interrupt,
}

// doublePress is the time after the opening of a vote in which Enter does not close it, unless it has votes.
const doublePress = time.Second

// action is what a key does at the moment.
type action struct {
	slide.Key
	do func()
}

// actions are the keys that work now, the most useful first. Enter does the same as the first one.
type actions []action

func (all *actions) offer(possible bool, key, does string, do func()) {
	if possible {
		*all = append(*all, action{slide.Key{Name: key, Does: does}, do})
	}
}

func (l *lecture) actions(ctx context.Context) (all actions) {
	covering := func(c cover) func() { return func() { l.coverWith(c) } }
	all.offer(*l.page()+1 < len(l.pages()), enter, "go on", func() { *l.page()++ })

	switch it := l.item(); l.cover {
	case uncovered:
		l.offerSteps(ctx, &all)
		isOver := it.Phase == resolved && l.run == nil && !it.isWithheld()
		all.offer(l.canPractise(), "t", "try it", func() { l.practise(ctx) })
		all.offer(isOver && len(it.details()) > 0, "e", "explain", covering(details))
	case questionMenu, extraMenu:
		all.offer(true, enter, "show it", l.choose)
	case farewell:
		all.offer(l.nextLab != "", enter, "watch "+l.nextLab, l.moveOn)
		all.offer(l.alone, enter, "look back", l.moveOn)
		all.offer(true, enter, "go back", covering(uncovered))
		all.offer(true, "q", "quit", l.quit)
		all.offer(!l.alone, "w", "export the votes", l.export)
	default:
		all.offer(true, enter, "go on", covering(uncovered))
	}

	all.offer(l.cover == uncovered, back, "undo", l.undo)
	all.offer(true, "?", "keys", covering(help))
	all.offer(len(l.entries(questionMenu)) > 0, "m", "questions", covering(questionMenu))
	all.offer(true, "q", "quit", l.quit)
	all.offer(l.cover == uncovered, "n", "skip", l.next)
	all.offer(len(l.entries(extraMenu)) > 0, "d", "demos", covering(extraMenu))
	all.offer(!l.alone, "j", "QR code", covering(invitation))
	all.offer(!l.alone, "w", "export the votes", l.export)
	return all
}

// offerSteps adds what can be done with the item on display. Only the next step gets a label, so that the footer
// stays short.
func (l *lecture) offerSteps(ctx context.Context, all *actions) {
	it := l.item()
	if it.isWithheld() {
		all.offer(true, "n", "skip it", l.next)
		all.offer(true, "y", "show the solution", func() { it.isCleared = true })
		return
	}

	idle := l.run == nil
	unanswered := it.isQuestion() && it.Phase != resolved
	canReplay := l.recordedStep(it) != nil
	canReveal := unanswered && it.known != nil
	canVoteAgain := it.isQuestion() && idle && !it.isVoting() && !(l.alone && it.isAnswered())
	hasVotes := l.hall.Votes(it.question)[0].Total() > 0
	replay := func() { l.replay(it) }
	demonstrate := func() { l.demonstrate(ctx, it) }
	reveal := func() { l.reveal(ctx) }
	closeVote := func() { l.turn(counted) }

	switch {
	case !idle:
		all.offer(true, "x", "stop", l.stop)
		all.offer(canReplay && l.run.source == live, "p", "recording", replay)
	case it.Phase == resolved:
		all.offer(true, "n", l.nextLabel(), l.next)
	case it.isVoting() && it.Round != 1 && !l.alone:
		all.offer(true, "s", "close the vote", closeVote)
	case it.isAnswered(), it.Outcome.Source != "":
		all.offer(true, enter, "show the result", func() { l.turn(resolved) })
	case it.Phase == counted && it.Round == 0 && hasVotes && !l.alone:
		all.offer(true, "v", "vote again", l.vote)
	case it.demo != nil && it.Phase != undecided && l.startError() == nil: // Enter never tries the same in vain
		all.offer(true, "r", "run the lab", demonstrate)
	case canReplay && l.failedReplay != it:
		all.offer(true, "p", "play the recording", replay)
	case canReveal:
		all.offer(true, "a", "give the answer", reveal)
	default:
		all.offer(true, "n", l.nextLabel(), l.next)
	}

	canRetry := it.Phase == undecided && it.demo != nil && idle && l.startError() == nil
	all.offer(canRetry, "r", "run again", demonstrate)
	all.offer((it.demo != nil && idle) || l.alone, "r", "", demonstrate)
	all.offer(canReplay && idle, "p", "", replay)
	all.offer(canReveal, "a", "", reveal)
	all.offer(it.isVoting() && !l.alone, "s", "", closeVote)
	all.offer(canVoteAgain, "v", "", l.vote)
}

func (l *lecture) nextLabel() string {
	switch index, ok := l.following(); {
	case !ok:
		return "finish"
	case l.Detour:
		return "return"
	case l.items[index].fixes != nil:
		return "the fix"
	case l.items[index].isQuestion():
		return "next question"
	}
	return "next"
}

// press carries out what the terminal has sent for a key.
func (l *lecture) press(ctx context.Context, sent string) {
	l.notice = ""
	defer l.publish()

	key := cmp.Or(keyNames[sent], keyNames[strings.ToLower(sent)], strings.ToLower(sent))
	if key == escape && (l.alone || l.cover != uncovered) {
		key = back
	}

	switch {
	case l.isTyping() && l.typeKey(sent, key):
	case key == escape:
		l.notice = "To go back, press ← or Page Up."
	case key == interrupt:
		l.quit()
	case key == up:
		l.scroll(-1)
	case key == down:
		l.scroll(1)
	case key == back && l.cover == uncovered:
		l.undo()
	case key == back && (l.cover != invitation || len(l.history) > 0):
		l.coverWith(uncovered)
	case key == enter && (l.watching() || l.hasJustOpened()): // a second press is harmless
	default:
		l.act(ctx, key)
	}
}

// act carries out the action of a key, so that it can be undone.
func (l *lecture) act(ctx context.Context, key string) {
	all := l.actions(ctx)
	i := slices.IndexFunc(all, func(a action) bool { return a.Name == key || key == enter })
	if i < 0 {
		return
	}

	before := l.checkpoint()
	wasIdle := l.run == nil
	all[i].do()
	if l.checkpoint() != before || (wasIdle && l.run != nil) {
		l.history = append(l.history, before)
		l.stepped = l.now()
	}
}

// watching reports whether a demonstration is on display.
func (l *lecture) watching() bool { return l.run != nil && l.cover == uncovered }

func (l *lecture) hasJustOpened() bool {
	it := l.item()
	isEmpty := it.isVoting() && l.hall.VotesIn(it.question, it.Round).Total() == 0
	return isEmpty && l.cover == uncovered && l.now().Sub(l.stepped) < doublePress
}

// keys returns the keys for the bottom of the slide.
func (l *lecture) keys(ctx context.Context) (keys []slide.Key) {
	for _, a := range l.actions(ctx) {
		listed := slices.ContainsFunc(keys, func(k slide.Key) bool { return k.Name == a.Name })
		isForEnter := len(keys) == 0 && !l.watching() // so it does not matter if its letter selects a choice
		if !listed && a.Does != "" && (isForEnter || !l.isChoice(a.Name)) {
			keys = append(keys, a.Key)
		}
	}
	if !l.watching() {
		keys[0].Name = enter
	}
	return keys
}

// vote opens the first round until it has votes, and the second one after that. Once the room knows the answer, it
// opens a round that leaves both as they are.
func (l *lecture) vote() {
	switch it := l.item(); {
	case it.isAnswered():
		it.Round = poll.AfterAnswer
	case !l.alone:
		it.Round = min(1, l.hall.Votes(it.question)[0].Total())
	}
	l.turn(open)
}

// reveal resolves a question without the lab. An earlier measurement stays.
func (l *lecture) reveal(ctx context.Context) {
	l.stop()
	it := l.item()
	o := it.Outcome
	o.Result = cmp.Or(o.Result, it.known)
	o.addRecordedTable(ctx, it)
	it.show(o)
	l.turn(resolved)
}

// quit ends the lecture, after asking if it has an audience.
func (l *lecture) quit() {
	l.ended = l.alone || l.cover == farewell
	l.coverWith(farewell)
}
