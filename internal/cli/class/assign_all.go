package class

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// extendAll gives a standing extension to students and groups, or withdraws it.
func (o classAssignOptions) extendAll(ctx context.Context, con *console.Console, s *client.Schedule) error {
	if _, err := assign.Time(o.extend, time.UTC); err == nil {
		return exit.Usagef("with --all, --extend takes a duration such as 2d, or none")
	}
	if _, err := assign.Later(o.extend, time.Time{}, time.UTC); err != nil && o.extend != standing.Withdrawn {
		return err
	}

	view, err := s.Client.Roster(ctx)
	if err != nil {
		return err
	}
	given := standing.List(s.Rules.Extensions)
	targets, err := o.targets(view, class.Assignment{Extensions: given})
	if err != nil {
		return err
	}

	var changes []class.Extension
	for _, t := range targets {
		switch longest := standing.Longest(given, t); {
		case o.extend == standing.Withdrawn && longest == "":
			con.Say("%s has no extension for all assignments, so there is nothing to withdraw", t.Name)
		case o.extend != standing.Withdrawn && standing.IsLonger(longest, o.extend):
			warnOfLongerExtension(con, t, longest+" for all assignments")
		default:
			changes = append(changes, standing.ChangesFor(t, o.extend)...)
		}
	}
	if err := s.ExtendAll(ctx, changes); err != nil {
		return err
	}

	if o.extend == standing.Withdrawn && len(changes) > 0 {
		con.Say("the extension for all assignments is withdrawn")
	}
	if dated := s.Dated(); len(dated) > 0 || !isTable(con) {
		if err := printAssignments(ctx, con, s.Client, dated); err != nil {
			return err
		}
	}
	return tellRules(ctx, con, s)
}

func warnOfLongerExtension(con *console.Console, t assign.Target, extension string) {
	con.Warn(t.Name + " keeps the longer extension, " + extension +
		"; to shorten it, first withdraw it with --extend none")
}
