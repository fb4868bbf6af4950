package node

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/images/node/kafka/consumer"
	"github.com/ddsctl/ddsctl/images/node/kafka/counter"
	"github.com/ddsctl/ddsctl/images/node/kafka/producer"
	"github.com/ddsctl/ddsctl/images/node/kafka/topics"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

func newKafkaCommand(con *console.Console) *cobra.Command {
	return command.Group("kafka", "Run Kafka topics, producers, consumers and the counter of what was read",
		`Runs programs around a Kafka cluster: they create topics, produce and consume
records, and check whether records were lost or read twice.`,
		newKafkaTopicsCommand(con), newKafkaProducerCommand(con), newKafkaConsumerCommand(con),
		newKafkaCounterCommand(con), newKafkaAuditCommand(con))
}

// brokersFlag adds the flag --brokers, which all commands that use Kafka share.
func brokersFlag(cmd *cobra.Command, brokers *[]string) {
	cmd.Flags().StringSliceVar(brokers, "brokers", []string{"kafka-1:9092", "kafka-2:9092", "kafka-3:9092"}, "addresses of the initial brokers")
}

func newKafkaTopicsCommand(con *console.Console) *cobra.Command {
	var brokers []string
	var alter bool
	cmd := &cobra.Command{
		Use:   "topics NAME:PARTITIONS:COPIES[:INSYNC]...",
		Short: "Create topics as soon as there are enough brokers",
		Args:  command.Positional(cobra.MinimumNArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			var list []topics.Topic
			for _, text := range args {
				t, err := topics.Parse(text)
				if err != nil {
					return exit.Usagef("%v", err)
				}
				list = append(list, t)
			}
			client, err := kafka.Client(brokers)
			if err != nil {
				return err
			}
			defer client.Close()

			apply := topics.Make
			if alter {
				apply = topics.Alter
			}
			if err := apply(cmd.Context(), client, list); err != nil {
				return err
			}
			_, _ = fmt.Fprintln(con.Stdout, "created topics:", args)
			return nil
		},
	}
	brokersFlag(cmd, &brokers)
	cmd.Flags().BoolVar(&alter, "alter", false, "also change the COPIES and INSYNC of existing topics")
	return cmd
}

func newKafkaProducerCommand(con *console.Console) *cobra.Command {
	var o producer.Options
	cmd := service("producer", "Send numbered records to a topic, and remember which were acknowledged", func([]string) (server, error) {
		o.Name, o.Log, o.ItemLog = cmp.Or(o.Name, o.Topic), logger(con), itemlog.New(con.Stdout)
		p, err := producer.New(o)
		return p, exit.AsUsage(err)
	})
	brokersFlag(cmd, &o.Brokers)
	flags := cmd.Flags()
	flags.StringVar(&o.Name, "name", "", "name prefix of its sources (default: the topic)")
	flags.StringVar(&o.Topic, "topic", "orders", "topic to send to")
	flags.Float64Var(&o.Rate, "rate", 50, "records per second")
	flags.IntVar(&o.Keys, "keys", 100, "number of different keys, used in turn (0: no keys)")
	flags.StringSliceVar(&o.Classes, "classes", nil, "prefixes of keys, used in turn (default: key)")
	flags.StringSliceVar(&o.Items, "items", nil, "make each record an order for one of these items, used in turn")
	flags.Int64Var(&o.NameEvery, "name-every", 0, "give every nth record a name, and log it as an item (0: none)")
	flags.BoolVar(&o.Unkeyed, "unkeyed", false, "only store the key inside the record, so that the record can go to any partition")
	flags.StringVar(&o.Acks, "acks", producer.AcksAll, "who has to acknowledge a record: all or leader")
	flags.DurationVar(&o.GiveUp, "give-up", 0, "how long to retry sending a record (0: forever)")
	return cmd
}

func newKafkaConsumerCommand(con *console.Console) *cobra.Command {
	var o consumer.Options
	address, post, keyed := "http://counter:8080", "", false
	cmd := service("consumer", "Read topics as a member of a consumer group, and report the records to a counter", func([]string) (server, error) {
		o.Name, o.Log = hostName(o.Name, "consumer"), logger(con)
		o.Deliver = consumer.HTTP(address)
		if post != "" {
			o.Deliver = consumer.Post(post, keyed)
		}
		c, err := consumer.New(o)
		return c, exit.AsUsage(err)
	})
	brokersFlag(cmd, &o.Brokers)
	flags := cmd.Flags()
	nameFlag(cmd, &o.Name)
	flags.StringVar(&o.Group, "group", "readers", "name of the consumer group")
	flags.StringSliceVar(&o.Topics, "topic", []string{"orders"}, "topics to read")
	flags.StringVar(&address, "counter", address, "address of the counter")
	flags.StringVar(&post, "post", "", "URL to post each record to, instead of reporting it to a counter")
	flags.BoolVar(&keyed, "idempotency-key", false, "with --post: send the record's ID in the header Idempotency-Key")
	flags.StringVar(&o.Commit, "commit", consumer.CommitAfter, "when to commit the offset: after the work, or before")
	flags.IntVar(&o.Batch, "batch", 100, "maximum number of records per batch")
	flags.DurationVar(&o.Every, "every", 0, "minimum time between two commits after the work (0: commit after each batch)")
	flags.DurationVar(&o.Work, "work", 0, "processing time per record")
	flags.DurationVar(&o.Session, "session", 6*time.Second, "session timeout of the consumer group")
	flags.StringVar(&o.Balance, "balance", consumer.BalanceSticky, "how partitions are reassigned: sticky or range")
	return cmd
}

func newKafkaCounterCommand(con *console.Console) *cobra.Command {
	cmd := service("counter", "Count how often each record was read", func([]string) (server, error) {
		c := counter.New()
		c.ItemLog = itemlog.New(con.Stdout)
		return c, nil
	})
	return cmd
}

func newKafkaAuditCommand(con *console.Console) *cobra.Command {
	var producers []string
	o := counter.AuditOptions{Counter: "http://counter:8080", Within: 20 * time.Second}
	exact, ledger := false, ""
	cmd := &cobra.Command{
		Use:   "audit",
		Short: "Compare the records that were read with the acknowledged ones",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if ledger != "" {
				o.Seen = counter.Ledger(ledger, http.DefaultClient)
			}
			var lost int64
			for _, address := range producers {
				o.Producer = address
				r, err := counter.Audit(cmd.Context(), o)
				if err != nil {
					return err
				}
				_, _ = fmt.Fprintln(con.Stdout, r)
				lost += r.Lost
			}
			if exact && lost > 0 {
				return errors.New("records were lost")
			}
			return nil
		},
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&producers, "producer", []string{"http://orders:8080"}, "addresses of producers")
	flags.StringVar(&o.Counter, "counter", o.Counter, "address of the counter")
	flags.StringVar(&ledger, "ledger", "", "check a collection of a ledger instead of the counter, such as http://mail:8080/letters")
	flags.DurationVar(&o.Within, "within", o.Within, "how long records may take to arrive")
	flags.BoolVar(&o.Resume, "resume", false, "resume paused producers afterwards")
	flags.BoolVar(&exact, "exact", false, "fail if a record was lost")
	return cmd
}
