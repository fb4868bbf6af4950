package class

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	account "os/user"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

func newJoinCommand(con *console.Console) *cobra.Command {
	var name, id string
	var again bool
	cmd := &cobra.Command{
		Use:   "join LINK|FILE",
		Short: "Join a class with the link or the file from your instructor",
		Long: `Joins a class. LINK is the link from your instructor, or its short form. With a
personal link, you do not need --name. Joining stores a secret on this machine,
and only that secret can submit work in your name.

FILE is the class file from your LMS, for a class without a server.
--name is then your name or your email address. When your instructor posts a
newer file, join with that one, without --name; your work is kept.

If the class has moved to another address, join with the new link: you stay the
same student, and only the address changes.

On a new machine, join with --as ID and type your secret, which
"ddsctl class status --secret" shows on the old one. If you have lost it, ask
your instructor for a new one ("ddsctl class roster --reset NAME"). The new machine
then gets the points that you have submitted.`,
		Example: `  ddsctl class join 'https://192.0.2.1:8443/join#token=...' --name 'Ada Lovelace'
  ddsctl class join class.ddsctl --name 'Ada Lovelace'
  ddsctl class join 192.0.2.1:8443/7KQ2M-9XWTP --name 'Ada Lovelace'
  ddsctl class join 'https://192.0.2.1:8443/join#token=...' --as 0123456789abcdef`,
		Args: command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if classfile.IsMeant(args[0]) {
				command.Unused(cmd, "with a class file", "as")
				return joinByFile(cmd.Context(), con, args[0], name, again)
			}
			link, err := client.Resolve(cmd.Context(), args[0])
			if err != nil {
				if client.Short(args[0]) {
					return err
				}
				return exit.Usagef("%w", err)
			}
			old, err := client.LoadMember(member.File())
			switch joined := err == nil; {
			case id != "":
				return classReturn(cmd.Context(), con, link, id)
			case joined && old.ByFile() && link.Personal() == old.ID:
				return classJoinPersonally(cmd.Context(), con, link, secret.Token(), name)
			case joined && !again && old.ByFile():
				return hint.Wrap(fmt.Errorf("you have already joined %s as %s, with a file", old.Class, old.Name),
					"to use its server, ask your instructor for your personal link; to join another class, add --again")
			case joined && !again:
				return classMove(cmd.Context(), con, old, link)
			case link.Personal() != "":
				key := secret.Token()
				if joined && old.ID == link.Personal() {
					key = old.Secret
				}
				return classJoinPersonally(cmd.Context(), con, link, key, name)
			}
			return classJoin(cmd.Context(), con, link, name)
		},
	}
	cmd.Flags().StringVar(&name, "name", "", "your name as the instructor knows it (default: your account name)")
	cmd.Flags().BoolVar(&again, "again", false, "join even if you are already in a class")
	cmd.Flags().StringVar(&id, "as", "", "your student ID, to use your secret on a new machine; the secret is read from the terminal or standard input")
	command.Excludes(cmd, "as", "name")
	return cmd
}

func classJoin(ctx context.Context, con *console.Console, link client.Link, name string) error {
	if link.Token == "" {
		return hint.Wrap(exit.Usagef("the class link has no token"), "copy the whole link, including everything after the #, and put it in single quotes")
	}
	if err := link.Whole(); err != nil {
		return err
	}
	if name == "" {
		me, err := account.Current()
		if err != nil || strings.TrimSpace(me.Name) == "" || me.Name == "root" {
			return exit.Usagef("your name is missing: add --name 'NAME'")
		}
		name = me.Name
	}
	c, err := client.New(link, "")
	if err != nil {
		return err
	}
	defer c.Close()
	joined, err := c.Join(ctx, link.Token, name)
	var refusal *client.Refusal
	switch {
	case errors.As(err, &refusal) && refusal.Status == http.StatusConflict:
		return hint.Wrap(err, "if that student is you, ask your instructor for a new secret or your personal link; otherwise choose another name")
	case err != nil:
		return cut(link, err)
	}
	return keepMember(ctx, con, link, joined, false)
}

// cut explains an error that a link without its second part causes: a shell ends an unquoted link at an &.
func cut(link client.Link, err error) error {
	if link.Pin == "" && strings.Contains(err.Error(), "x509:") {
		return hint.Wrap(err, "the link may have lost its end, because a shell cuts it at the &: copy the whole link and put it in single quotes")
	}
	return err
}

// classJoinPersonally joins with a personal link. If the response is lost, it asks again with the same secret.
func classJoinPersonally(ctx context.Context, con *console.Console, link client.Link, key, name string) error {
	if err := link.Whole(); err != nil {
		return err
	}
	c, err := client.New(link, "")
	if err != nil {
		return err
	}
	defer c.Close()
	joined, err := c.JoinPersonally(ctx, link.Token, key)
	if err != nil && client.Later(err) && ctx.Err() == nil {
		joined, err = c.JoinPersonally(ctx, link.Token, key)
	}
	var refusal *client.Refusal
	switch {
	case errors.As(err, &refusal) && refusal.Status == http.StatusConflict:
		return hint.Wrap(err, "if that was you, add --as %s and type the secret that `ddsctl class status --secret` shows on the other machine;\n"+
			"otherwise ask your instructor to run ddsctl class roster --reset %s, and use the link again", link.Personal(), link.Personal())
	case err != nil:
		return cut(link, err)
	}
	if name != "" && class.Fold(name) != class.Fold(joined.Name) {
		con.Say("your name in the instructor's roster is %s", joined.Name)
	}
	return keepMember(ctx, con, link, joined, true)
}

// classReturn joins as a student who has a secret already.
func classReturn(ctx context.Context, con *console.Console, link client.Link, id string) error {
	if !class.StudentID(id) {
		return exit.Usagef("%q is not a student ID: it has 16 letters and digits, and your instructor knows it", id)
	}
	key, err := readSecret(ctx, con)
	if err != nil {
		return err
	}
	m := client.Member{ID: id, Secret: key, Server: link.Server, Pin: link.Pin}
	c, err := m.Open()
	if err != nil {
		return err
	}
	defer c.Close()
	row, err := c.Student(ctx, id)
	if err != nil {
		return cut(link, err)
	}
	info, err := c.Info(ctx)
	if err != nil {
		return err
	}
	return keepMember(ctx, con, link, class.Joined{ID: id, Secret: key, Name: row.Name, Class: info.Class}, true)
}

func readWord(stdin io.Reader) (word string, err error) {
	_, err = fmt.Fscan(userfile.Reader("standard input", stdin, userfile.Text), &word)
	return word, err
}

// readSecret reads a secret from standard input. On a terminal, it says so and does not show what is typed.
func readSecret(ctx context.Context, con *console.Console) (key string, err error) {
	if file, ok := console.Terminal(con.Stdin); ok {
		_, _ = fmt.Fprint(con.Stderr, "your secret (it is not shown while you type): ")
		if before, err := term.GetState(int(file.Fd())); err == nil {
			defer func() { _ = term.Restore(int(file.Fd()), before) }() // an abandoned ReadPassword leaves the echo off
		}
		text, err := stoppable.Call(ctx, func() ([]byte, error) { return term.ReadPassword(int(file.Fd())) })
		_, _ = fmt.Fprintln(con.Stderr)
		if err != nil {
			return "", fmt.Errorf("read the secret: %w", err)
		}
		key = strings.TrimSpace(string(text))
	} else if key, err = stoppable.Call(ctx, func() (string, error) { return readWord(con.Stdin) }); err != nil {
		return "", hint.Wrap(fmt.Errorf("read the secret from standard input: %w", err), "run the command in a terminal, or add < FILE with the secret")
	}
	if key == "" {
		return "", errors.New("the secret is empty")
	}
	return key, nil
}

// classMove changes the address of the class that the student has joined. It returns an error if the link belongs to
// another class.
func classMove(ctx context.Context, con *console.Console, m client.Member, link client.Link) error {
	other := hint.Wrap(fmt.Errorf("you have already joined %s as %s", m.Class, m.Name), "use --again to join another class; your submissions stay in the old one")
	// The secret is sent only to a server with the same certificate authority, or without one, with the same name and as
	// much encryption as before.
	if link.Pin != m.Pin || link.Server == m.Server || link.Personal() != "" && link.Personal() != m.ID {
		return other
	}
	moved := m
	moved.Server, moved.Others = link.Server, nil
	if m.Pin == "" {
		c, err := moved.Open()
		if err != nil {
			return err
		}
		defer c.Close()
		if info, err := c.Info(ctx); err != nil || info.Class != m.Class || strings.HasPrefix(m.Server, "https:") && !strings.HasPrefix(link.Server, "https:") {
			return errors.Join(other, err)
		}
	}
	now, c, _, err := moved.Reach(ctx, "")
	var refusal *client.Refusal
	switch {
	case errors.As(err, &refusal) && refusal.Status == http.StatusUnauthorized:
		return other
	case err != nil:
		return err
	}
	c.Close()
	now = now.Remember(append([]string{m.Server}, m.Others...)...) // the class may move back
	if err := now.Save(member.File()); err != nil {
		return err
	}
	con.Say("you are still %s in %s, which is now at %s", now.Name, now.Class, now.Server)
	return nil
}

// keepMember saves the membership with all addresses of the server. A student who may have worked on another machine also
// gets back what the server has.
func keepMember(ctx context.Context, con *console.Console, link client.Link, joined class.Joined, before bool) error {
	m := client.Member{Joined: joined, Server: link.Server, Pin: link.Pin}
	if err := m.Save(member.File()); err != nil {
		return err
	}
	con.Say("joined %s as %s", joined.Class, joined.Name)
	member.AnnounceWork(con)
	if err := member.FetchSeeds(ctx); err != nil { // the student may work without the server from now on
		return err
	}
	if before {
		return restoreProgress(ctx, con, m)
	}
	if now, c, contact, err := m.Reach(ctx, ""); err == nil { // otherwise the next submission learns the addresses
		defer c.Close()
		_, _ = member.FetchStanding(ctx, now, c) // otherwise the next command does
		member.FetchLabs(ctx, con, now, c, contact.Labs)
		return member.Follow(con, m, now)
	}
	return nil
}
