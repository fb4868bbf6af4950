package lecture

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/slide"
)

// cover is a slide in front of the item.
type cover int

const (
	uncovered cover = iota
	invitation
	help
	farewell
)

// The keys that are no letters. A presenter's remote sends them too.
const (
	enter = "Enter"
	back  = "←"
)

// action is what a key does at the moment.
type action struct {
	slide.Key
	do func()
}

func on(key, does string, do func()) action { return action{slide.Key{Name: key, Does: does}, do} }

// actions returns all keys that work now, the most useful first. Enter does the same as the first one.
func (l *lecture) actions(ctx context.Context) []action {
	covering := func(c cover) func() { return func() { l.cover = c } }
	always := []action{
		on("?", "keys", covering(help)), on("j", "QR code", covering(invitation)),
		on("q", "quit", covering(farewell)), on("w", "save the votes", l.save),
	}
	resume := on(enter, "go on", covering(uncovered))
	switch l.cover {
	case farewell:
		resume.Does = "go back"
		return append([]action{resume, on("q", "quit", func() { l.ended = true })}, always[3])
	case invitation, help:
		return append([]action{resume}, always...)
	}
	var all []action
	if l.page+1 < len(l.pages()) {
		all = append(all, on(enter, "read on", func() { l.page++ }))
	}
	all = append(all, l.steps(ctx)...)
	return slices.Concat(all, []action{on("n", "next", func() { l.move(1) })}, always[:1],
		[]action{on(back, "back", l.back)}, always[1:])
}

// steps returns what can be done with the item on display.
func (l *lecture) steps(ctx context.Context) (all []action) {
	it := l.items[l.at]
	offer := func(possible bool, key, does string, do func()) {
		if possible {
			all = append(all, on(key, does, do))
		}
	}
	open := it.question != nil && it.phase != resolved
	votes := l.hall.Votes(it.question)
	canReplay := it.demo != nil && l.recordedStep(it) != nil
	switch {
	case l.run != nil:
		offer(true, "x", "stop", l.stop)
	case it.phase == resolved:
		offer(true, "n", "next", func() { l.move(1) })
	case it.phase == voting:
		offer(true, "s", "close the vote", func() { l.turn(counted) })
	case it.phase == introduced:
		offer(open, "v", "open the vote", l.vote)
		offer(it.isTask(), "s", "show the solution", func() { l.turn(solved) })
	case it.phase == counted:
		offer(it.round == 0 && votes[0].Total() > 0, "v", "vote again", l.vote)
	}
	replay := func() { l.replay(it) }
	if l.run == nil && (it.phase == undecided || l.startError() != nil) { // Enter never tries the same in vain
		offer(canReplay && it.outcome.source != recorded, "p", "play the recording", replay)
		offer(open && it.known != nil, "a", "give the answer", l.reveal)
		offer(true, "n", "next", func() { l.move(1) })
	}
	offer(it.demo != nil && l.run == nil, "r", "run the lab", func() { l.demonstrate(ctx, it) })
	offer(canReplay && (l.run == nil || l.run.source == live), "p", "recording", replay)
	offer(open && it.known != nil, "a", "answer", l.reveal)
	offer(open && l.run == nil && it.phase != voting, "v", "vote", l.vote)
	return all
}

// press carries out a key.
func (l *lecture) press(ctx context.Context, key string) {
	l.notice = ""
	for _, a := range l.actions(ctx) {
		if a.Name == key || (key == enter && !l.watching()) {
			a.do()
			break
		}
	}
	l.hall.Show(l.topic())
}

// watching reports whether a demonstration is on display. Enter does nothing then, so that a second press is harmless.
func (l *lecture) watching() bool { return l.run != nil && l.cover == uncovered }

// keys returns the keys for the bottom of the slide.
func (l *lecture) keys(ctx context.Context) (keys []slide.Key) {
	for _, a := range l.actions(ctx) {
		if !slices.ContainsFunc(keys, func(k slide.Key) bool { return k.Name == a.Name }) {
			keys = append(keys, a.Key)
		}
	}
	if !l.watching() {
		keys[0].Name = enter
	}
	return keys
}

func (l *lecture) turn(p phase) { l.items[l.at].phase, l.page = p, 0 }

// vote opens the first round until it has votes, and the second one after that.
func (l *lecture) vote() {
	it := l.items[l.at]
	it.round = min(1, l.hall.Votes(it.question)[0].Total())
	l.turn(voting)
}

// reveal resolves a question without the lab.
func (l *lecture) reveal() {
	it := l.items[l.at]
	l.stop()
	it.outcome = outcome{result: it.known}
	l.turn(resolved)
}

// stop ends the demonstration, and closes the vote.
func (l *lecture) stop() {
	if l.run != nil {
		l.run.cancel()
	}
	l.run, l.page = nil, 0
	if l.items[l.at].phase == voting {
		l.turn(counted)
	}
}

func (l *lecture) move(by int) {
	l.stop()
	switch to := l.at + by; {
	case to < 0:
		l.cover = invitation
	case to == len(l.items):
		l.cover = farewell
	default:
		l.at = to
	}
}

func (l *lecture) back() {
	if l.page > 0 {
		l.page--
		return
	}
	l.move(-1)
}
