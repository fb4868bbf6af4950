package node

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/kafka/counter"
	"github.com/ddsctl/ddsctl/images/node/kafka/stage"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func newEventsCommand(con *console.Console) *cobra.Command {
	return command.Group("events", "Run steps of an event pipeline over Kafka: copier, filter, splitter, sharder, merger",
		`Runs steps of an event pipeline over Kafka. Each step reads topics as a member
of a consumer group, and forwards the records according to its pattern. audit
checks which records arrived.`,
		newEventsCopierCommand(con), newEventsFilterCommand(con), newEventsSplitterCommand(con), newEventsSharderCommand(con), newEventsMergerCommand(con),
		newEventsAuditCommand(con))
}

// eventsCommand returns the command for one step of a pipeline. It calls route once the flags are parsed.
func eventsCommand(con *console.Console, use, short string, route func() (stage.Route, error)) *cobra.Command {
	var o stage.Options
	cmd := service(use, short, func([]string) (_ server, err error) {
		if o.Route, err = route(); err != nil {
			return nil, exit.Usagef("%v", err)
		}
		o.Name, o.Log = cmp.Or(o.Name, use), logger(con)
		o.Group = o.Name
		s, err := stage.New(o)
		return s, exit.AsUsage(err)
	})
	brokersFlag(cmd, &o.Brokers)
	flags := cmd.Flags()
	flags.StringVar(&o.Name, "name", "", "name of the step, its consumer group and its transactions (default: the pattern)")
	flags.StringSliceVar(&o.Inputs, "from", nil, "topics to read")
	flags.DurationVar(&o.Every, "every", 250*time.Millisecond, "minimum time between the starts of two batches")
	flags.DurationVar(&o.Work, "work", 0, "processing time per record")
	flags.DurationVar(&o.Session, "session", 6*time.Second, "session timeout of the consumer group")
	flags.BoolVar(&o.Plain, "plain", false, "do not use transactions")
	return cmd
}

func newEventsCopierCommand(con *console.Console) *cobra.Command {
	var to []string
	cmd := eventsCommand(con, "copier", "Send each record to every output", func() (stage.Route, error) { return stage.Copier(to...), nil })
	cmd.Flags().StringSliceVar(&to, "to", nil, "topics")
	return cmd
}

func newEventsFilterCommand(con *console.Console) *cobra.Command {
	var to, match string
	cmd := eventsCommand(con, "filter", "Forward records with a matching key, and drop the others", func() (stage.Route, error) {
		expression, err := regexp.Compile(match)
		if err != nil {
			return nil, err
		}
		return stage.Filter(expression, to), nil
	})
	cmd.Flags().StringVar(&to, "to", "", "topic")
	cmd.Flags().StringVar(&match, "match", "", "regular expression (RE2) that keys must match")
	return cmd
}

func newEventsSplitterCommand(con *console.Console) *cobra.Command {
	var branches []string
	var rest string
	cmd := eventsCommand(con, "splitter", "Send each record to the first branch that matches its key", func() (stage.Route, error) {
		var list []stage.Branch
		for _, text := range branches {
			b, err := stage.ParseBranch(text)
			if err != nil {
				return nil, err
			}
			list = append(list, b)
		}
		return stage.Splitter(list, rest), nil
	})
	cmd.Flags().StringArrayVar(&branches, "branch", nil, "OUTPUT=REGULAR-EXPRESSION (may be repeated, in order)")
	cmd.Flags().StringVar(&rest, "rest", "", "topic for records that match no branch (default: they are dropped)")
	return cmd
}

func newEventsSharderCommand(con *console.Console) *cobra.Command {
	var to []string
	cmd := eventsCommand(con, "sharder", "Send each record to one of the outputs, depending on its key", func() (stage.Route, error) {
		if len(to) == 0 {
			return nil, exit.Usagef("--to is missing: give the sharder's outputs, such as --to shard-0,shard-1")
		}
		return stage.Sharder(to...), nil
	})
	cmd.Flags().StringSliceVar(&to, "to", nil, "topics")
	return cmd
}

func newEventsMergerCommand(con *console.Console) *cobra.Command {
	var to string
	cmd := eventsCommand(con, "merger", "Send the records of all inputs to one output", func() (stage.Route, error) { return stage.Merger(to), nil })
	cmd.Flags().StringVar(&to, "to", "", "topic")
	return cmd
}

func newEventsAuditCommand(con *console.Console) *cobra.Command {
	o := counter.AuditOptions{Producer: "http://visits:8080", Within: 30 * time.Second}
	var brokers []string
	exact := false
	cmd := &cobra.Command{
		Use:   "audit TOPIC[,TOPIC...][=REGULAR-EXPRESSION]...",
		Short: "Compare the records in topics with the acknowledged ones",
		Args:  command.Positional(cobra.MinimumNArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			log, whole := logger(con), true
			for _, place := range args {
				names, match, _ := strings.Cut(place, "=")
				if _, err := regexp.Compile(match); err != nil {
					return exit.Usagef("%s: %v", names, err)
				}
				topics, err := counter.NewLog(brokers, strings.Split(names, ","), log)
				if err != nil {
					return err
				}
				o.Match, o.Seen = match, topics.Seen
				r, err := counter.Audit(cmd.Context(), o)
				topics.Close()
				if err != nil {
					return err
				}
				_, _ = fmt.Fprintf(con.Stdout, "%s: %d expected, %d missing (%.1f %%), %d duplicated, %d unexpected; %d without an acknowledgement\n",
					names, r.Acked, r.Lost, r.LostPercent(), r.Repeated, r.Surplus, r.Waiting+r.GivenUp)
				whole = whole && r.Exact()
			}
			if exact && !whole {
				return errors.New("some records are missing, duplicated or unexpected")
			}
			return nil
		},
	}
	brokersFlag(cmd, &brokers)
	flags := cmd.Flags()
	flags.StringVar(&o.Producer, "producer", o.Producer, "address of the producer at the start of the pipeline")
	flags.DurationVar(&o.Within, "within", o.Within, "how long records may take to arrive")
	flags.BoolVar(&exact, "exact", false, "fail if a record is missing, duplicated or unexpected")
	return cmd
}
