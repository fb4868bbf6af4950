package class

import (
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

var terms = flag.Int("terms", 2, "how many random terms to play")

func TestWheneverACellOfAGradebookChangesTheCommandNamesTheStudent(t *testing.T) {
	for seed := range *terms {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			a, random := newAuthor(t), rand.New(rand.NewPCG(uint64(seed), 0))
			before, changes := a.filled(), 0
			for range 25 {
				command := a.randomCommand(random)
				out, said, code := a.run(command...) // a command that is refused must hold to it, too
				t.Log(code, command)
				said, _, _ = strings.Cut(said, " your attention")
				if command[0] == "import" || command[0] == "regrade" {
					said += out
				}
				after := a.filled()
				for _, name := range []string{ada, bob, cy} {
					if !slices.Equal(before[name], after[name]) {
						changes++
						require.Regexp(t, name+`|all \d students`, said, "from %q to %q", before[name], after[name])
						require.NotContains(t, said, "no grade")
					}
				}
				before = after
			}
			require.NotZero(t, changes)
			stored := a.grades()
			a.data = a.withoutJudgements()
			require.Equal(t, stored.Marks, a.grades().Marks, "judged again")
		})
	}
}

// filled returns the cells that are not empty in the files for Moodle and Canvas, with their headings, by student.
func (a *author) filled() map[string][]string {
	all, grades := map[string][]string{}, a.grades()
	grades.Marks = nil // without the feedback, which is no grade
	for format, nameColumn := range map[string]int{"moodle": 1, "canvas": 0} {
		file, err := gradebook.Request{Format: format}.File(grades)
		require.NoError(a.t, err)
		rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(file.Text), "\ufeff"))).ReadAll()
		require.NoError(a.t, err)
		for _, row := range rows[1:] {
			name := row[nameColumn]
			for i, cell := range row {
				if strings.Contains(name, "Points Possible") {
					rows[0][i] += " of " + cell
				} else if cell != "" {
					all[name] = append(all[name], rows[0][i]+": "+cell)
				}
			}
			slices.Sort(all[name])
		}
	}
	return all
}

// randomCommand returns a command, after it has made the edit or the work that the command is for.
func (a *author) randomCommand(random *rand.Rand) []string {
	one := func(of ...string) string { return of[random.IntN(len(of))] }
	who, week := one(ada, bob, cy), one("week-1", "week-1", "week-2")
	due := one("none", "2126-01-01", "2020-01-01", time.Now().Format(time.RFC3339Nano))
	switch random.IntN(6) {
	case 0:
		work := []class.Submission{a.answers(one("a", "c"), "b"), a.answers("b"), a.answer(first)}[random.IntN(3)]
		copier := one(who, who, cy)
		return []string{"import", a.archive(files{
			inMoodle(who): a.work(who, work), inMoodle(copier): a.work(copier, work),
		})}
	case 1:
		require.NoError(a.t, os.RemoveAll(filepath.Join(a.labs, "lag")))
		a.addLab("lag")
		a.edit("lab.yaml", "title: Save,", "title: Save, points: "+one("1", "3")+",")
		a.edit("answers.yaml", "answer: b", "answer: "+one("b", "c"))
		a.rename("after-save", one("after-save", "after-save", "renamed"))
		if random.IntN(2) == 0 {
			a.addQuestion()
		}
		return []string{"assign", "--labs", a.labs, "--file", a.file}
	}
	commands := [][]string{
		{"assign", one("lag", "lag/after-save"), "--name", "week-1", "--due", due},
		{"assign", one(lab, "lag/later"), "--name", "week-2", "--due", due},
		{"assign", "--name", week, "--due", due, "--late", one("none", "50%")},
		{"assign", "--name", week, one("--wrong-cost=free", "--tries=1", "--personal", "--personal=false")},
		{"assign", "--name", week, "--student", who, one("--extend=2d", "--extend=none", "--excuse", "--excuse=false")},
		{"assign", "--all", "--student", who, "--extend", one("2d", "none")},
		{"assign", "--remove", week},
		{"mark", one(who, "--all"), one("lag/later", "lag/after-save"), one("0", "1"), "--reason", "oral exam"},
		{"accept", who, "lag/after-save", one("--undo", "--undo=false")},
		{"regrade", "lag", "--yes", one("--undo", "--undo=false", "--undo=false")},
		{"roster", one("--drop", "--readmit", "--unmerge"), one(bob, cy)},
		{"roster", "--merge", cy, ada},
	}
	return commands[random.IntN(len(commands))]
}

// withoutJudgements returns a copy of the class in which the keys of judgements have a name that nothing reads.
func (a *author) withoutJudgements() string {
	backup, data := filepath.Join(a.t.TempDir(), "class.db"), a.t.TempDir()
	a.ok("backup", backup)
	text, err := os.ReadFile(backup)
	require.NoError(a.t, err)
	require.True(a.t, bytes.Contains(text, []byte("/judged/")))
	text = bytes.ReplaceAll(text[:len(text)-sha256.Size], []byte("/judged/"), []byte("/no/use/"))
	sum := sha256.Sum256(text)
	require.NoError(a.t, os.WriteFile(backup, append(text, sum[:]...), 0o600))
	require.NoError(a.t, store.Restore(data, backup))
	return data
}
