package lecture

import (
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
)

// Homework is an open assignment that contains an exercise of the lecture.
type Homework struct {
	Assignment string    `json:"assignment"`
	Due        time.Time `json:"due,omitzero"` // for the student with the longest extension
}

func (h Homework) String() string {
	if h.Due.IsZero() {
		return h.Assignment + ", which has no due date"
	}
	return h.Assignment + ", which is open until " + h.Due.Local().Format("2006-01-02 15:04")
}

// markHomework notes which items are exercises of the open assignments.
func (l *lecture) markHomework(open []class.Assignment) {
	for _, it := range l.items {
		for _, a := range open {
			if it.homework == nil && it.Exercise != nil && a.Includes(it.lab.Slug, it.Exercise.ID) {
				it.homework = &Homework{Assignment: a.Name, Due: a.Due}
			}
		}
	}
}

// isWithheld reports whether the item is the solution of homework, and the lecturer has not agreed to show it.
func (it *item) isWithheld() bool { return it.homework != nil && !it.isQuestion() && !it.isCleared }

// asksHomework reports whether the item is a question of the homework whose answer the room has not seen yet.
func (it *item) asksHomework() bool { return it.homework != nil && it.isQuestion() && !it.isAnswered() }

// homeworkWarning takes the place of a withheld solution.
func (it *item) homeworkWarning() slide.Block {
	return slide.Text(fmt.Sprintf("**The next slide solves homework.**\n\nThe task `%s/%s` is part of %s.\n\n"+
		"Press y to show its solution anyway, or Enter to go on without it.",
		it.lab.Slug, it.Exercise.ID, it.homework))
}
