package class

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// writeClassFile writes the file that the instructor posts.
func writeClassFile(con *console.Console, posted classfile.Posting, file string) error {
	if err := posted.Save(file); err != nil {
		return err
	}

	con.Say("wrote %s with %s for %s; post it in your LMS, with these commands:\n"+
		"  ddsctl class join %s --name 'YOUR NAME'\n  ddsctl class submit      writes the file to hand in",
		file, plural.Count(len(posted.Assignments), "assignment"), plural.Count(posted.Enrolled, "student"),
		quote.Path(filepath.Base(file)))
	return nil
}

func joinByFile(ctx context.Context, con *console.Console, file, name string, again bool) error {
	m, err := member.JoinWithFile(ctx, con, file, name, again)
	if err != nil {
		return err
	}

	con.Say("you are %s in %s; `ddsctl class submit` writes the file to hand in", m.Name, m.Class)
	member.AnnounceWork(con)
	return classAssignments(ctx, con)
}

func submitByFile(ctx context.Context, con *console.Console, m client.Member, names []string, file string) error {
	file = cmp.Or(file, classfile.Work{Name: m.Name}.FileName())
	if err := overwrite.Check("--file", file, filepath.Dir(member.File())); err != nil {
		return err
	}
	work, err := member.WriteWork(ctx, con, m, names, file)
	if err != nil {
		return err
	}

	if err := printWork(con, work, file); err != nil {
		return err
	}
	con.Say("wrote %s; nothing is handed in until you upload it to your LMS", file)
	if m.ByFile() {
		con.Say("it has the work on this machine; if you also used another one, upload its file too, " +
			"under another name")
	}
	return nil
}

// workResult is the JSON output of `ddsctl class submit` if it writes a file. It must stay compatible.
type workResult struct {
	File string    `json:"file"`
	Labs []workLab `json:"labs"`
}

type workLab struct {
	Lab    string `json:"lab"`
	Passed int    `json:"passed"`
}

func printWork(con *console.Console, work classfile.Work, file string) error {
	result := workResult{File: file}
	passed := map[string]map[string]bool{}
	for _, s := range work.Submissions {
		if passed[s.Lab] == nil {
			passed[s.Lab] = map[string]bool{}
			result.Labs = append(result.Labs, workLab{Lab: s.Lab})
		}
		for id, e := range s.Exercises {
			if e.Passed != nil {
				passed[s.Lab][id] = true
			}
		}
	}
	var rows [][]string
	for i, l := range result.Labs {
		result.Labs[i].Passed = len(passed[l.Lab])
		rows = append(rows, []string{l.Lab, fmt.Sprint(result.Labs[i].Passed)})
	}
	return con.Print(result, []string{"LAB", "PASSED"}, rows)
}
