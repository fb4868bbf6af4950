package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/ledger"
)

func newLedgerCommand() *cobra.Command {
	var o ledger.Options
	cmd := service("ledger", "Store records and count duplicates", func([]string) (server, error) {
		return ledger.New(o), nil
	})
	flags := cmd.Flags()
	flags.StringSliceVar(&o.Require, "require", nil, "fields that every record needs")
	flags.StringVar(&o.Same, "same", "", "field that identifies what a record is about")
	flags.StringVar(&o.Order, "order", "", "field that increases with each record about the same thing")
	flags.BoolVar(&o.Idempotent, "idempotent", false, "honour Idempotency-Key")
	flags.DurationVar(&o.Latency, "latency", 0, "response time")
	flags.Float64Var(&o.Errors, "errors", 0, "fraction of requests that fail with 503 and are not stored")
	flags.Float64Var(&o.Lose, "lose", 0, "fraction of requests that are stored, but get no response")
	flags.StringVar(&o.Notify, "notify", "", "URL to post each new record to")
	flags.Uint64Var(&o.Seed, "seed", 1, "random seed")
	return cmd
}
