package control

import (
	"bytes"
	"context"
	"io"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// container has standard streams as Docker provides them: all clients write to one input, and get the whole output.
type container struct {
	stdin *io.PipeWriter
	stop  func()

	mu      sync.Mutex
	readers []*io.PipeWriter
}

type duplex struct {
	io.ReadCloser
	io.Writer
}

// runContainer serves handlers until the test ends or stop is called.
func runContainer(t *testing.T, handlers Handlers) *container {
	in, stdin := io.Pipe()
	ctx, cancel := context.WithCancel(t.Context())
	c := &container{stdin: stdin}
	served := make(chan error, 1)
	go func() { served <- ServeShared(ctx, duplex{in, c}, handlers) }()
	c.stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(t, <-served)
	})
	t.Cleanup(c.stop)
	return c
}

func (c *container) Write(p []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, reader := range c.readers {
		_, _ = reader.Write(p)
	}
	return len(p), nil
}

// dial connects a client that writes to stdin.
func (c *container) dial(t *testing.T, stdin io.Writer) *Client {
	out, stdout := io.Pipe()
	c.mu.Lock()
	c.readers = append(c.readers, stdout)
	c.mu.Unlock()

	client := DialShared(t.Context(), duplex{out, stdin})
	t.Cleanup(func() { _ = client.Close() })
	return client
}

func requireAdds(t *testing.T, client *Client) {
	t.Helper()
	var got int
	require.NoError(t, client.Call(t.Context(), "add", sum{2, 3}, &got))
	require.Equal(t, 5, got)
}

func TestClientsOfASharedStreamGetOnlyTheirOwnReplies(t *testing.T) {
	c := runContainer(t, handlers())
	var clients sync.WaitGroup
	for i := range 8 {
		client := c.dial(t, c.stdin)
		clients.Go(func() {
			for n := range 20 {
				sent, got := strings.Repeat(string(rune('a'+i))+" \n", n*500), ""
				if err := client.Call(t.Context(), "echo", sent, &got); err != nil || got != sent {
					t.Errorf("call %d of client %d got another reply: %v", n, i, err)
				}
			}
		})
	}
	clients.Wait()
}

// splitting writes something else into the middle of each frame that contains a word.
type splitting struct {
	out           io.Writer
	word, between string
}

func (s splitting) Write(p []byte) (int, error) {
	_, err := s.out.Write(bytes.Replace(p, []byte(s.word), []byte(s.word+s.between), 1))
	return len(p), err
}

func TestADamagedMessageIsNotRunAndEndsOnlyItsOwnSession(t *testing.T) {
	for name, between := range map[string]string{"cut in two": "\n", "mixed into valid JSON": "other"} {
		t.Run(name, func(t *testing.T) {
			c := runContainer(t, handlers())
			bystander, victim := c.dial(t, c.stdin), c.dial(t, splitting{c.stdin, "middle", between})
			requireAdds(t, bystander)
			requireAdds(t, victim)

			require.ErrorIs(t, victim.Call(t.Context(), "echo", "in the middle of it", nil), ErrClosed)
			requireAdds(t, bystander)
		})
	}
}

func TestHalfAMessageOfAKilledClientDisturbsNobody(t *testing.T) {
	var whole bytes.Buffer
	require.NoError(t, writeFrame(&whole, strings.Repeat("K", sessionLength), []byte(`{"id":1,"call":"add"}`)))

	c := runContainer(t, handlers())
	client := c.dial(t, c.stdin)
	for length := 1; length < whole.Len(); length++ {
		_, err := c.stdin.Write(whole.Bytes()[:length])
		require.NoError(t, err)
		requireAdds(t, client)
	}
}

func TestTheCallOfAClientThatHasGoneIsCancelled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cancelled := make(chan struct{})
		c := runContainer(t, Handlers{"forever": Func(func(ctx context.Context, _ struct{}) (int, error) {
			<-ctx.Done()
			close(cancelled)
			return 0, ctx.Err()
		})})
		client := c.dial(t, c.stdin)
		go func() { _ = client.Call(t.Context(), "forever", nil, nil) }()
		synctest.Wait()

		require.NoError(t, client.Close())
		<-cancelled // synctest fails the test if this never happens
	})
}

func TestASharedConnectionLastsWhileItIsUsed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := runContainer(t, handlers())
		client := c.dial(t, c.stdin)
		for range 6 {
			time.Sleep(idleTimeout - time.Second)
			requireAdds(t, client)
		}

		time.Sleep(idleTimeout + time.Second)
		require.ErrorIs(t, client.Err(), ErrClosed)
	})
}

func TestACallFailsIfNobodyServesTheSharedStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := runContainer(t, handlers())
		require.ErrorIs(t, c.dial(t, io.Discard).Call(t.Context(), "add", sum{}, nil), ErrClosed)
	})
}

func TestTheEndOfAHelperEndsItsSharedSessions(t *testing.T) {
	c := runContainer(t, handlers())
	client := c.dial(t, c.stdin)
	requireAdds(t, client)

	c.stop()
	<-client.Done()
	require.ErrorIs(t, client.Err(), ErrClosed)
}
