package track

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAResponseToAnUnseenRequestIsNotShownBesideAnother(t *testing.T) {
	const get, earlier, miss = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n", "-LOADING wait\r\n", "$-1\r\n"
	for name, c := range map[string]struct {
		silence time.Duration
		packets []string
		shown   int
	}{
		"a busy connection":     {0, []string{get, earlier, miss, get, miss}, 1},
		"behind a slow request": {time.Second, []string{get, earlier + miss, get, miss}, 1},
		"in a pipeline":         {time.Second, []string{get, get, earlier, get, miss, miss, miss, get, miss}, 1},
		"an idle connection":    {time.Second, []string{get, miss, get, miss}, 2},
	} {
		conn := newTalk()
		conn.pass(c.silence)
		for _, data := range c.packets {
			conn.packet(data == get, ackBit, data)
			conn.pass(time.Millisecond)
		}
		require.Len(t, conn.exchanges, c.shown, name)
		for _, e := range conn.exchanges {
			require.Equal(t, "miss", e.Status, name)
		}
	}
}

func TestAnExchangeShowsWhetherItsWriteCanBeRepeated(t *testing.T) {
	message := func(kind, body string) string { return kind + string([]byte{0, 0, 0, byte(len(body) + 4)}) + body }
	for _, c := range []struct {
		statement, tag string
		want           telemetry.WriteEffect
	}{
		{"INSERT INTO a VALUES ('update')", "INSERT 0 10", telemetry.WriteEffect{}},
		{"INSERT INTO a VALUES (1) ON CONFLICT DO NOTHING", "INSERT 0 0", telemetry.WriteEffect{NoRows: true}},
		{"INSERT INTO a VALUES (1) ON DUPLICATE KEY UPDATE n=1", "INSERT 0 1", telemetry.WriteEffect{Idempotent: true}},
		{"UPDATE a SET n = -1, t = now() + $1 WHERE n - 1 > 0", "UPDATE 1", telemetry.WriteEffect{Idempotent: true}},
		{`UPDATE a SET m = 2, "n" = ("a"."n" - 5)`, "UPDATE 1", telemetry.WriteEffect{}},
	} {
		conn := newTalk().another()
		conn.client(message("Q", c.statement+"\x00"))
		conn.server(message("C", c.tag+"\x00") + message("Z", "I"))
		require.Equal(t, c.want, conn.exchanges[0].Write, c.statement)
	}
	conn := newTalk().another()
	var keys []string
	headers := []string{"Idempotency-Key: secret", "x-idempotency-key: secret", "Idempotency-Key: b", "A: b"}
	for i, header := range headers {
		conn.client("POST /pay HTTP/1.1\r\n" + header + "\r\n\r\n")
		conn.server("HTTP/1.1 204 No Content\r\n\r\n")
		keys = append(keys, conn.exchanges[i].Write.Key)
	}
	require.Equal(t, keys[0], keys[1])
	require.NotContains(t, []string{"", "secret", keys[2]}, keys[0])
	require.Empty(t, keys[3])
}
