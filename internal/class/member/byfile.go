package member

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// JoinWithFile joins the class of a class file. A student who is in that class already gets its new assignments and
// labs, unless again is set, and needs no name.
func JoinWithFile(ctx context.Context, con *console.Console, file, name string, again bool) (client.Member, error) {
	posted, err := classfile.Load(file)
	if err != nil {
		return client.Member{}, err
	}
	m := client.Member{Class: posted.Name, Name: strings.TrimSpace(name)}
	if name != "" {
		if m.ID, err = posted.Find(name); err != nil {
			return m, err
		}
	}

	old, err := client.LoadMember(File())
	switch isUpdate := err == nil && !again; {
	case isUpdate:
		if err := checkUpdate(old, m.ID, posted); err != nil {
			return m, err
		}
		m = old
	case name == "":
		return m, exit.Usagef("your name is missing: add --name 'NAME', as it appears in your LMS")
	}
	return m, JoinByFile(ctx, con, m, posted)
}

// checkUpdate returns an error unless a class file is a newer one for the same student. id may be "".
func checkUpdate(m client.Member, id string, posted classfile.Class) error {
	joined := fmt.Errorf("you have already joined %s as %s", m.Class, m.Name)
	if !m.ByFile() {
		return hint.Wrap(joined, "if its server is unreachable, hand in the file of "+
			"`ddsctl class submit --file FILE`; to do without a server from now on, add --again and --name")
	}
	before, err := Posted(m)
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

// WriteWork writes the file that a student hands in, with the work in the given labs, or in all labs.
func WriteWork(ctx context.Context, con *console.Console, m client.Member, names []string, file string,
) (work classfile.Work, err error) {
	if _, err := classfile.Load(file); err == nil {
		return work, exit.Usagef("%s is your instructor's class file: choose another name for --file", file)
	}
	if err := Record(ctx, con, m, names); err != nil {
		return work, err
	}

	work, err = Work(ctx, con, m, names)
	switch {
	case err != nil:
		return work, err
	case len(work.Submissions) == 0 && m.ByFile():
		return work, hint.Wrap(errors.New("there is nothing to hand in yet"),
			"`ddsctl class assignments` shows what is due")
	case len(work.Submissions) == 0:
		return work, hint.Wrap(errors.New("no submission is waiting for the server"),
			"add --all to write all of your work")
	}

	text, err := work.Encode()
	if err == nil {
		err = overwrite.Put(file, 0o600, text)
	}
	if err != nil {
		return work, fmt.Errorf("write %s: %w", file, err)
	}
	return work, nil
}
