package class

import (
	"context"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/sheet"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
)

type classLinkOptions struct {
	data, kind        string
	students          bool
	closeIt, reopenIt bool
}

func newLinkCommand(con *console.Console) *cobra.Command {
	o := classLinkOptions{kind: "table"}
	cmd := &cobra.Command{
		Use:   "link",
		Short: "Print the class links, or each student's personal link",
		Long: `Prints the link to the instructor's page and the students' join link.

With --students, prints a personal link for each student, for example for a mail
merge. Only the first person who uses a personal link becomes that student;
"ddsctl class roster --reset NAME" lets it work once more.

With --close, students can only join with their personal links. --open also
allows the common link again.

` + instructorWords,
		Example: `  ddsctl class link
  ddsctl class link --students -o csv > links.csv
  ddsctl class link --close`,
		Args: command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.kind != "csv" {
				if err := con.Format.Set(o.kind); err != nil {
					return exit.Usagef("unknown format %q: use table, json, yaml or csv", o.kind)
				}
			}
			switch {
			case o.kind == "csv" && !o.students:
				return exit.Usagef("-o csv needs --students")
			case o.closeIt && o.reopenIt:
				return exit.Usagef("use either --close or --open, not both")
			case o.closeIt || o.reopenIt:
				if err := classClose(cmd.Context(), con, o); err != nil || !o.students && con.Format == output.Table {
					return err
				}
			}
			if o.students {
				return personalLinks(cmd.Context(), con, o)
			}
			return classLinks(cmd.Context(), con, o.data)
		},
	}
	dataFlag(cmd, &o.data)
	flags := cmd.Flags()
	flags.BoolVar(&o.students, "students", false, "print the personal link of each student")
	flags.BoolVar(&o.closeIt, "close", false, "let students join with their personal links only")
	flags.BoolVar(&o.reopenIt, "open", false, "let students join with the common link, too")
	flags.StringVarP(&o.kind, "output", "o", o.kind, "output format: table, json, yaml, or csv for --students")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions([]string{"table", "json", "yaml", "csv"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// classLinks prints the common links. They are in the data folder, so the server need not run.
func classLinks(ctx context.Context, con *console.Console, data string) error {
	var links host.Links
	if mine := os.Getenv(classLinkVariable); mine != "" {
		c, err := instructor(ctx, con, data)
		if err != nil {
			return err
		}
		defer c.Close()
		all, err := c.Links(ctx)
		if err != nil {
			return err
		}
		links = host.Links{Instructor: mine, Join: all.Join, Short: all.Code, Server: c.Server()}.Offered(all.Closed)
	} else {
		var err error
		if links, err = storedLinks(data); err != nil {
			return err
		}
		closed, err := isClosed(ctx, con, data)
		if err != nil {
			con.Warn(fmt.Sprintf("the link for students may be closed; the class cannot be read: %v", err))
		}
		links = links.Offered(closed)
	}
	if con.Format != output.Table {
		return con.Print(links, nil, nil)
	}
	con.Tell("%s", linksText(links))
	return nil
}

func isClosed(ctx context.Context, con *console.Console, data string) (bool, error) {
	c, err := instructor(ctx, con, data)
	if err != nil {
		return false, err
	}
	defer c.Close()

	info, err := c.Info(ctx)
	return info.Closed, err
}

// linksText shows the links with their uses.
func linksText(links host.Links) string {
	text := "your page:\n  " + links.Instructor
	if links.Closed {
		text += "\nthe common link for students is closed:\n" +
			"  `ddsctl class link --students` prints their personal links, and --open allows it again"
	}
	if links.Join != "" {
		text += "\nlink for students:\n  " + links.Join
	}
	if links.Short != "" {
		text += "\nthe same, to type from a projector, in a browser or in a terminal:\n" +
			"  ddsctl class join " + links.Short + " --name 'YOUR NAME'"
	}
	return text
}

func classClose(ctx context.Context, con *console.Console, o classLinkOptions) error {
	c, err := instructor(ctx, con, o.data)
	if err != nil {
		return err
	}
	defer c.Close()
	if err := c.Set(ctx, class.Settings{Closed: &o.closeIt}); err != nil {
		return err
	}
	if o.closeIt {
		con.Say("students can now join only with their personal links")
	} else {
		con.Say("students can now also join with the common link")
	}
	return nil
}

func personalLinks(ctx context.Context, con *console.Console, o classLinkOptions) error {
	if os.Getenv(classLinkVariable) == "" {
		if _, err := storedLinks(o.data); err != nil { // a class that was never served has no address
			return err
		}
	}
	c, err := instructor(ctx, con, o.data)
	if err != nil {
		return err
	}
	defer c.Close()
	links, err := c.Links(ctx)
	if err != nil {
		return err
	}
	if o.kind == "csv" {
		table := sheet.Table{Header: []string{"name", "number", "email", "group", "joined", "link", "login", "canvas id"}}
		for _, s := range links.Students {
			table.Rows = append(table.Rows, []any{s.Name, s.Number, s.Email, s.Group, yesNo(s.Joined), s.Link, s.Login, s.CanvasID})
		}
		return table.CSV(con.Stdout)
	}
	rows := [][]string{}
	for _, s := range links.Students {
		rows = append(rows, []string{s.Name, board.Identifiers(s.Number, s.Accounts), s.Email, yesNo(s.Joined), s.Link})
	}
	header := []string{"STUDENT", "NUMBER", "E-MAIL", "JOINED", "LINK"}
	return con.Print(links.Students, header, rows, "NUMBER", "E-MAIL")
}

func yesNo(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}
