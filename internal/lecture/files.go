package lecture

import (
	"encoding/csv"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// fileTime is the layout of a time in the name of a file.
const fileTime = "20060102-150405"

// export writes the votes into a new file in the current folder.
func (l *lecture) export() {
	name, err := l.writeCSV("")
	l.notice = "saved " + name
	if err != nil {
		l.notice = "not saved: " + err.Error()
	}
}

// writeCSV writes the votes and the results into a new file in a folder, and returns its path.
func (l *lecture) writeCSV(folder string) (string, error) {
	rows := [][]string{{"question", "round", "answer", "votes", "verdict", "result", "earlier results"}}
	for _, it := range l.items {
		rows = append(rows, l.rowsOf(it)...)
	}

	name := fmt.Sprintf("lecture-%s-%s.csv", l.parts[0].lab.Project.Name, l.now().Format(fileTime))
	write := func(w io.Writer) error { return csv.NewWriter(w).WriteAll(rows) }
	return atomicfile.CreateNumbered(filepath.Join(folder, name), 0o644, write)
}

// rowsOf returns a row for each answer of each round. A result without any votes has a row too.
func (l *lecture) rowsOf(it *item) (rows [][]string) {
	r, result, earlier := it.Outcome.Result, "", strings.Join(it.Earlier, "; ")
	if r != nil {
		result = r.Statement()
	}

	for round, name := range [...]string{"1", "2", poll.AfterAnswer: "after the answer"} {
		votes := l.hall.VotesIn(it.question, round)
		for _, vote := range votes.Sorted() {
			verdict := ""
			if r != nil {
				verdict = r.Verdict(vote)
			}
			rows = append(rows, []string{
				it.question.Name, name, withText(it.question, vote), strconv.Itoa(votes[vote]),
				verdict, result, earlier,
			})
		}
	}

	if rows == nil && r != nil {
		return [][]string{{it.question.Name, "1", "", "0", "", result, earlier}}
	}
	return rows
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
