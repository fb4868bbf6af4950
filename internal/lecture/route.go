package lecture

import (
	"cmp"
	"slices"
)

// position is the slide on display.
type position struct {
	At   int `json:"at"` // an index of the items
	Page int `json:"page"`
	// A demonstration or a solution from the menu is a Detour. After it, the lecture returns to the item From.
	Detour bool `json:"detour,omitempty"`
	From   int  `json:"from,omitempty"`
}

// checkpoint is all that one key can change. Votes and results are not in it, so going back loses none.
type checkpoint struct {
	position
	stage
}

func (l *lecture) item() *item { return l.items[l.At] }

func (l *lecture) checkpoint() checkpoint { return checkpoint{l.position, l.item().stage} }

// indexes returns the indexes of some of the items.
func (l *lecture) indexes(wanted func(*item) bool) (found []int) {
	for i, it := range l.items {
		if wanted(it) {
			found = append(found, i)
		}
	}
	return found
}

func (l *lecture) questions() []int { return l.indexes((*item).isQuestion) }

// following returns the index of the item after the one on display. ok is false at the end of the lecture.
func (l *lecture) following() (index int, ok bool) {
	if l.Detour {
		return l.From, true
	}

	for _, it := range l.ahead() {
		if it.fixes == nil || it.isNamed || it.fixes.Phase == resolved {
			return slices.Index(l.items, it), true
		}
	}
	return 0, false
}

// ahead returns the rest of the agenda. A question from the menu that is not on it is followed by its fixes, and then
// by the agenda's open questions.
func (l *lecture) ahead() (items []*item) {
	shown := l.item()
	if at := slices.Index(l.agenda, shown); at >= 0 {
		return l.agenda[at+1:]
	}

	for _, it := range l.items[l.At+1:] {
		if it.fixes == cmp.Or(shown.fixes, shown) {
			items = append(items, it)
		}
	}
	for _, it := range l.agenda {
		if it.isQuestion() && it.Phase != resolved {
			items = append(items, it)
		}
	}
	return items
}

func (l *lecture) next() {
	l.stop()
	if index, ok := l.following(); ok {
		l.position = position{At: index}
		return
	}
	l.finished = true
	l.coverWith(farewell)
	l.pastEnd = true
}

// isComplete reports whether the lecture has run to its end, and no vote still waits for its answer.
func (l *lecture) isComplete() bool {
	awaitsAnswer := func(it *item) bool { return !it.isAnswered() && len(l.hall.Votes(it.question).Held()) > 0 }
	if _, goesOn := l.following(); goesOn || slices.ContainsFunc(l.items, awaitsAnswer) {
		return false
	}

	it := l.item()
	isOnLastSlide := (it.Phase == resolved || it.curve != nil) && l.Page+1 >= len(l.itemPages())
	return l.pastEnd || isOnLastSlide
}

// turn changes the phase of the item on display.
func (l *lecture) turn(p phase) {
	l.item().Phase = p
	l.Page = 0
}

// undo returns to the time before the last key that has changed the lecture. It reopens no vote whose answer is known.
func (l *lecture) undo() {
	wasRunning := l.run != nil
	l.stop()

	for present := l.checkpoint(); len(l.history) > 0; {
		last := l.history[len(l.history)-1]
		l.history = l.history[:len(l.history)-1]
		if last.Phase == open && l.items[last.At].isAnswered() {
			last.Phase = counted
		}
		if last != present || wasRunning {
			l.position = last.position
			l.item().stage = last.stage
			return
		}
	}
	if !l.alone {
		l.coverWith(invitation)
	}
}
