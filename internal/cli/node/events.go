package node

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/kafka/counter"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func newEventsCommand(con *console.Console) *cobra.Command {
	return command.Group("events", "Audit an event pipeline over Kafka",
		`Checks which of the records that entered an event pipeline over Kafka have
arrived in its topics.`,
		newEventsAuditCommand(con))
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
