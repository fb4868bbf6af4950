package lecture

import (
	"encoding/csv"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// fileTime is the layout of a time in the name of a file.
const fileTime = "20060102-150405"

// export writes the distributions into a new file in the current folder.
func (l *lecture) export() {
	name := fmt.Sprintf("lecture-%s-%s.csv", l.parts[0].lab.Project.Name, l.now().Format(fileTime))
	rows := [][]string{{"question", "round", "answer", "votes", "verdict", "result"}}
	for _, it := range l.items {
		for round, votes := range l.hall.Votes(it.question) {
			for _, vote := range votes.Sorted() {
				verdict, result := "", ""
				if r := it.result(); r != nil {
					verdict, result = r.Verdict(vote), fmt.Sprint(r.Source, " ", r.Spell(r.Answer))
				}
				rows = append(rows, []string{it.question.Name, strconv.Itoa(round + 1), withText(it.question, vote),
					strconv.Itoa(votes[vote]), verdict, result})
			}
		}
	}
	l.notice = "saved " + name
	write := func(w io.Writer) error { return csv.NewWriter(w).WriteAll(rows) }
	if err := atomicfile.Write(name, 0o644, write); err != nil {
		l.notice = "not saved: " + err.Error()
	}
}

// withText adds the text of a choice to its letter.
func withText(q *poll.Question, vote string) string {
	for _, c := range q.Options {
		if c.Key == vote {
			return vote + ": " + strings.TrimSpace(c.Text)
		}
	}
	return vote
}
