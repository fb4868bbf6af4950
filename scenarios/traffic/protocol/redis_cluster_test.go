package protocol

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// words reads the commands of a connection, and answers each with the result of the function.
func words(answer func(words []string) string) func(net.Conn) {
	return func(conn net.Conn) {
		in := bufio.NewReader(conn)
		for {
			var count int
			if _, err := fmt.Fscanf(in, "*%d\r\n", &count); err != nil {
				return
			}
			var command []string
			for range count {
				var length int
				if _, err := fmt.Fscanf(in, "$%d\r\n", &length); err != nil {
					return
				}
				word := make([]byte, length+2)
				if _, err := io.ReadFull(in, word); err != nil {
					return
				}
				command = append(command, string(word[:length]))
			}
			if _, err := io.WriteString(conn, answer(command)); err != nil {
				return
			}
		}
	}
}

func TestAKeyHasItsSlotOfRedisCluster(t *testing.T) {
	// Values of CLUSTER KEYSLOT.
	for key, want := range map[string]int{"123456789": 12739, "foo": 12182, "{user1000}.following": slotOf([]byte("user1000")), "foo{}{bar}": slotOf([]byte("foo{}{bar}"))} {
		require.Equal(t, want, slotOf([]byte(key)), key)
	}
}

func TestARequestGoesToTheMemberOfAClusterThatHasItsKey(t *testing.T) {
	var second string
	var redirections, asked atomic.Int64
	other := listen(t, words(func(w []string) string {
		if w[0] == "ASKING" {
			asked.Add(1)
			return "+OK\r\n"
		}
		return "$2\r\nhi\r\n"
	}))
	second = other
	first := listen(t, words(func(w []string) string {
		slot := slotOf([]byte(w[1]))
		switch {
		case w[0] == "CLUSTER": // only redirections teach the client, and it stays with this member
			return "-NOPERM this user has no permissions\r\n"
		case w[1] == "moving":
			return fmt.Sprintf("-ASK %d %s\r\n", slot, second)
		case slot%2 == 1:
			redirections.Add(1)
			return fmt.Sprintf("-MOVED %d %s\r\n", slot, second)
		}
		return "$-1\r\n"
	}))
	c := opened(t, "redis://"+first)
	read := workload.Operation{Operation: workload.Read}
	hits := 0
	for range 3 {
		for i := range 20 {
			if c.must(read, fmt.Sprintf("key:%d", i), "").Found == FoundHit {
				hits++
			}
		}
	}
	require.Positive(t, hits)
	require.Equal(t, int64(hits/3), redirections.Load(), "each slot is learned once")
	require.Equal(t, FoundHit, c.must(read, "moving", "").Found)
	require.Equal(t, int64(1), asked.Load())
}

func TestPipelinedRequestsGetTheirOwnReplies(t *testing.T) {
	var batches atomic.Int64
	address := listen(t, func(conn net.Conn) {
		buffer := make([]byte, 64<<10)
		for { // answers what arrives together, together
			n, err := conn.Read(buffer)
			if err != nil {
				return
			}
			batches.Add(1)
			var out strings.Builder
			for line := range strings.SplitSeq(string(buffer[:n]), "\r\n") {
				if number, ok := strings.CutPrefix(line, "key:"); ok {
					if strings.HasSuffix(number, "7") {
						out.WriteString("-ERR no seven\r\n")
					} else if strings.HasSuffix(number, "3") {
						out.WriteString("$-1\r\n")
					} else {
						out.WriteString("$1\r\nx\r\n")
					}
				}
			}
			if _, err := io.WriteString(conn, out.String()); err != nil {
				return
			}
		}
	})
	c := opened(t, "redis://"+address, func(c *Config) { c.Streams = 10 })
	var clients sync.WaitGroup
	var wrong atomic.Int64
	for part := range 10 {
		clients.Go(func() {
			for range 100 {
				answer, err := c.do(workload.Operation{Operation: workload.Read}, fmt.Sprintf("key:%d", part), "")
				if (err != nil) != (part == 7) || err == nil && (answer.Found == FoundMiss) != (part == 3) {
					wrong.Add(1)
				}
			}
		})
	}
	clients.Wait()
	require.Zero(t, wrong.Load())
	require.Less(t, batches.Load(), int64(1000), "several requests were sent at once")
}

func TestPipelinedRequestsOfABrokenConnectionAllFail(t *testing.T) {
	address := listen(t, func(conn net.Conn) { _, _ = conn.Read(make([]byte, 1)) })
	c := opened(t, "redis://"+address, func(c *Config) { c.Streams = 5 })
	var clients sync.WaitGroup
	var failed atomic.Int64
	for range 5 {
		clients.Go(func() {
			if _, err := c.do(workload.Operation{Operation: workload.Ping}, "", ""); err != nil && Broken(err) {
				failed.Add(1)
			}
		})
	}
	clients.Wait()
	require.Equal(t, int64(5), failed.Load())
}
