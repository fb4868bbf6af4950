package kafka_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/images/node/kafka/counter"
	"github.com/ddsctl/ddsctl/images/node/kafka/producer"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

// firstRecord returns the first record of the topic orders that has a name.
func firstRecord(t *testing.T, addresses []string) (key string, entry counter.Entry) {
	client, err := kafka.Client(addresses, kgo.ConsumeTopics("orders"))
	require.NoError(t, err)
	defer client.Close()

	for {
		for _, record := range client.PollFetches(t.Context()).Records() {
			require.NoError(t, json.Unmarshal(record.Value, &entry))
			if entry.Name != "" {
				return string(record.Key), entry
			}
		}
	}
}

func TestANamedOrderIsLoggedWhenItIsSentAndWhenItIsBilledTwice(t *testing.T) {
	addresses, log := brokers(t), &bytes.Buffer{}
	p, err := producer.New(producer.Options{Brokers: addresses, Topic: "orders", ItemLog: itemlog.New(log)})
	require.NoError(t, err)
	served(t, p.Serve)
	send := func(query, body string) *httptest.ResponseRecorder {
		response := httptest.NewRecorder()
		p.Handler().ServeHTTP(response, httptest.NewRequest(http.MethodPost, "/send?"+query, strings.NewReader(body)))
		return response
	}

	require.Equal(t, http.StatusBadRequest, send("name=a:b", "").Code)
	require.Equal(t, http.StatusBadRequest, send("name=anna", "[1]").Code)
	require.Regexp(t, `^anna is in partition \d of orders, at offset 0`,
		send("name=anna&key=eu-anna", `{"item":"lamp"}`).Body.String())
	require.Zero(t, p.Status().Sent, "an audit must not miss it")

	key, order := firstRecord(t, addresses)
	require.Equal(t, "eu-anna", key)

	count, click := counter.New(), counter.Entry{Source: "clicks-1", Number: 1}
	count.ItemLog = itemlog.New(log)
	require.NoError(t, count.Add([]counter.Entry{order, click, click, order}))
	require.Equal(t, "item anna: sent: to orders, with the key eu-anna\nitem anna: billed twice\n", log.String())
}

func TestAProducerNamesASampleOfItsRecords(t *testing.T) {
	addresses := brokers(t)
	p, err := producer.New(producer.Options{Brokers: addresses, Topic: "orders", Rate: 100, NameEvery: 7})
	require.NoError(t, err)
	served(t, p.Serve)

	_, order := firstRecord(t, addresses)
	require.Zero(t, order.Number%7)
	require.Equal(t, kafka.ItemName(order.Source, order.Number), order.Name)
	require.NotEqual(t, order.Name, kafka.ItemName(order.Source+"0", order.Number))
}
