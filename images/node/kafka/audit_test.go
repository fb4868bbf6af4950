package kafka_test

import (
	"log/slog"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/kafka/consumer"
	"github.com/ddsctl/ddsctl/images/node/kafka/counter"
	"github.com/ddsctl/ddsctl/images/node/kafka/producer"
	"github.com/ddsctl/ddsctl/images/node/ledger"
)

// sending is a producer that has sent some records and continues to send.
func sending(t *testing.T, addresses []string, o producer.Options) string {
	o.Name, o.Brokers, o.Topic, o.Rate = "o", addresses, "orders", 100
	p, err := producer.New(o)
	require.NoError(t, err)
	url, _ := served(t, p.Serve)
	eventually(t, "records are acknowledged", func() bool { return p.Status().Acked > 20 })
	return url
}

func TestATopicIsHeldAgainstWhatBelongsThere(t *testing.T) {
	addresses := brokers(t)
	sending(t, addresses, producer.Options{Keys: 10}) // another producer, which never stops
	url := sending(t, addresses, producer.Options{Keys: 10, Classes: []string{"eu", "bot"}})
	topic, err := counter.NewLog(addresses, []string{"orders"}, slog.New(slog.DiscardHandler))
	require.NoError(t, err)
	defer topic.Close()
	all, err := counter.Audit(t.Context(), counter.AuditOptions{Producer: url, Seen: topic.Seen, Within: waitTimeout})
	require.NoError(t, err)
	require.True(t, all.Exact(), "%s", all)
	some, err := counter.Audit(t.Context(), counter.AuditOptions{Producer: url, Seen: topic.Seen, Within: waitTimeout, Match: "^eu-"})
	require.NoError(t, err)
	require.False(t, some.Exact())
	require.Zero(t, some.Lost+some.Repeated)
	require.InDelta(t, some.Acked, some.Surplus, 1, "half of the keys do not start with eu")
	_, err = counter.Audit(t.Context(), counter.AuditOptions{Producer: url, Seen: topic.Seen, Match: "("})
	require.ErrorContains(t, err, "400")
}

// A client that retries causes duplicates, unless the service can recognize the repeated request.
func TestEachLostAnswerIsOneMoreLetterOrNone(t *testing.T) {
	for _, keyed := range []bool{false, true} {
		addresses := brokers(t)
		url := sending(t, addresses, producer.Options{Keys: 10, Unkeyed: true})
		mail := ledger.New(ledger.Options{Same: "event", Idempotent: true, Lose: 0.3})
		mailURL, _ := served(t, mail.Serve)
		member(t, addresses, consumer.Options{Deliver: consumer.Post(mailURL+"/letters", keyed)})
		r, err := counter.Audit(t.Context(), counter.AuditOptions{Producer: url, Seen: counter.Ledger(mailURL+"/letters", http.DefaultClient), Within: 3 * waitTimeout})
		require.NoError(t, err)
		require.Zero(t, r.Lost+r.Surplus, "%s", r)
		eventually(t, "every lost answer, and nothing else, had somebody ask again", func() bool { return mail.Counts().Unexplained == 0 })
		require.Positive(t, mail.Counts().Lost)
		if keyed {
			require.Zero(t, mail.Counts().Duplicates)
		} else {
			require.Zero(t, mail.Counts().Replayed)
		}
	}
}
