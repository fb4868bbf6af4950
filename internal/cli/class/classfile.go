package class

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// classFile is the file that the instructor posts.
type classFile struct {
	classfile.Class
	enrolled int      // the number of students
	withheld []string // the labs that are left out, because they are not assigned
}

// classFileOf returns the contents of a class file with some name.
func classFileOf(ctx context.Context, con *console.Console, c *client.Client, file string) (classFile, error) {
	overview, err := c.Overview(ctx)
	if err != nil {
		return classFile{}, err
	}
	posted := classFile{
		Class:    classfile.NewClass(overview, time.Now()),
		enrolled: len(classfile.Enrolled(overview.Students)),
		withheld: handout.Withheld(overview.Labs, overview.Assignments),
	}
	if posted.enrolled == 0 {
		return posted, hint.Wrap(errors.New("nobody could join with the class file, because the class has no students"),
			"add them with `ddsctl class roster --import FILE`, and run `ddsctl class assign --file %s`",
			quote.Path(file))
	}
	for i := range posted.Labs {
		lab := &posted.Labs[i]
		if lab.Archive, err = c.LabArchive(ctx, lab.Offer); err != nil {
			return posted, fmt.Errorf("read the lab %s: %w", lab.Lab, err)
		}
		if err := handout.FindTrust(ctx, &lab.Offer, lab.Archive); err != nil {
			con.Warn(fmt.Sprintf("students may not be able to open %s: %v", lab.Lab, err))
		}
	}
	return posted, nil
}

func (posted classFile) write(con *console.Console, file string) error {
	text, err := posted.Encode()
	if err == nil {
		err = atomicfile.Put(file, 0o644, text)
	}
	if err != nil {
		return fmt.Errorf("write the class file: %w", err)
	}
	con.Say("wrote %s with %s for %s; post it in your LMS, with these commands:\n"+
		"  ddsctl class join %s --name 'YOUR NAME'\n  ddsctl class submit      writes the file to hand in",
		file, plural.Count(len(posted.Assignments), "assignment"), plural.Count(posted.enrolled, "student"),
		quote.Path(filepath.Base(file)))
	return nil
}

// isClassFile reports whether the argument of `class join` names a file, and not a link.
func isClassFile(argument string) bool {
	info, err := os.Stat(argument)
	return err == nil && info.Mode().IsRegular() || strings.HasSuffix(argument, classfile.Extension)
}

func readClassFile(file string) (classfile.Class, error) {
	text, err := userfile.ReadRegular(file, userfile.Data)
	if err != nil {
		return classfile.Class{}, fmt.Errorf("read the class file: %w", err)
	}
	posted, err := classfile.ReadClass(bytes.NewReader(text))
	if err != nil {
		return posted, hint.Wrap(fmt.Errorf("read %s: %w", file, err), "download your instructor's file again")
	}
	return posted, nil
}

// joinByFile joins the class of a file. A student who is in that class already gets its new assignments and labs.
func joinByFile(ctx context.Context, con *console.Console, file, name string, again bool) error {
	posted, err := readClassFile(file)
	if err != nil {
		return err
	}
	m := client.Member{Joined: class.Joined{Class: posted.Name, Name: strings.TrimSpace(name)}}
	if name != "" {
		if m.ID, err = posted.Find(name); err != nil {
			return err
		}
	}
	old, err := client.LoadMember(member.File())
	switch isUpdate := err == nil && !again; {
	case isUpdate:
		if err := checkUpdate(old, m.ID, posted); err != nil {
			return err
		}
		m = old
	case name == "":
		return exit.Usagef("your name is missing: add --name 'NAME', as it appears in your LMS")
	}
	if err := member.JoinByFile(ctx, con, m, posted); err != nil {
		return err
	}
	con.Say("you are %s in %s; `ddsctl class submit` writes the file to hand in", m.Name, m.Class)
	member.AnnounceWork(con)
	return classAssignments(ctx, con)
}

// checkUpdate returns an error unless a class file is a newer one for the same student. id may be "".
func checkUpdate(m client.Member, id string, posted classfile.Class) error {
	joined := fmt.Errorf("you have already joined %s as %s", m.Class, m.Name)
	if !m.ByFile() {
		return hint.Wrap(joined, "if its server is unreachable, hand in the file of "+
			"`ddsctl class submit --file FILE`; to do without a server from now on, add --again and --name")
	}
	before, err := member.Posted(m)
	switch {
	case err != nil && id == m.ID:
		return nil // the file repairs it
	case err != nil:
		return err
	case !before.Made.Equal(posted.Made) || id != "" && id != m.ID:
		return hint.Wrap(joined, "to join another class, or under another name, add --again and --name")
	case posted.Written.Before(before.Written):
		return hint.Wrap(fmt.Errorf("you already have a newer file of %s", m.Class),
			"`ddsctl class assignments` shows what is due; to use the older file, add --again and --name")
	}
	return nil
}

// submitByFile writes the file that a student hands in.
func submitByFile(ctx context.Context, con *console.Console, m client.Member, names []string, file string) error {
	file = cmp.Or(file, classfile.Work{Name: m.Name}.FileName())
	if err := overwrite.Check("--file", file, filepath.Dir(member.File())); err != nil {
		return err
	}
	if _, err := readClassFile(file); err == nil {
		return exit.Usagef("%s is your instructor's class file: choose another name for --file", file)
	}
	if err := member.Record(ctx, con, m, names); err != nil {
		return err
	}
	work, err := member.Work(ctx, con, m, names)
	switch {
	case err != nil:
		return err
	case len(work.Submissions) == 0 && m.ByFile():
		return hint.Wrap(errors.New("there is nothing to hand in yet"), "`ddsctl class assignments` shows what is due")
	case len(work.Submissions) == 0:
		return hint.Wrap(errors.New("no submission is waiting for the server"), "add --all to write all of your work")
	}
	text, err := work.Encode()
	if err == nil {
		err = atomicfile.Put(file, 0o600, text)
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", file, err)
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
