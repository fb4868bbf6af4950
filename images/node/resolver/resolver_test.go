//go:build linux

package resolver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// loopback returns the nth address of this process. The port is always 53, so two runs of these tests need their own.
func loopback(n int) string {
	pid := os.Getpid() // at most 22 bits
	return fmt.Sprintf("127.%d.%d.%d", 1+pid>>14%250, pid>>6&0xff, pid&0x3f<<2|n)
}

var original = "# of the engine\nsearch lab\nnameserver " + loopback(1) + "\nnameserver " + loopback(2) +
	"\noptions ndots:0\n"

// nameServer starts a name server on port 53 of a loopback address. It sends no answer if answer returns nil.
func nameServer(t *testing.T, address string, answer func(query []byte) []byte) {
	t.Helper()
	conn, err := net.ListenPacket("udp4", address+":53")
	if errors.Is(err, syscall.EACCES) {
		ostest.NeedsRoot(t, "listen on port 53")
	}
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	go func() {
		buffer := make([]byte, maxMessage)
		for {
			n, from, err := conn.ReadFrom(buffer)
			if err != nil {
				return
			}
			if message := answer(buffer[:n]); message != nil {
				_, _ = conn.WriteTo(message, from)
			}
		}
	}()
}

// ahead is a name server that knows every name.
func ahead(t *testing.T) {
	t.Helper()
	nameServer(t, loopback(1), func(query []byte) []byte { return failure(query, 0) })
}

func TestLookupsFailOrAreDelayedUntilTheFaultEnds(t *testing.T) {
	ahead(t)
	for name, fault := range map[string]Fault{
		"delay":      {Delay: 300 * time.Millisecond},
		"nxdomain":   {Fail: NXDomain},
		"servfail":   {Fail: ServFail, Name: "redis-*"},
		"no answer":  {Fail: Timeout, Name: "redis-?"},
		"slow error": {Fail: NXDomain, Delay: 200 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "resolv.conf")
			require.NoError(t, os.WriteFile(file, []byte(original), 0o600))
			inEffect, err := Check(t.Context(), fault, file)
			require.NoError(t, err)
			require.False(t, inEffect, "it has not begun")

			ctx, cancel := context.WithCancel(t.Context())
			ready, ended := make(chan struct{}), make(chan error, 1)
			go func() { ended <- Serve(ctx, fault, file, func() { close(ready) }) }()
			select {
			case <-ready:
			case err := <-ended:
				t.Fatal(err)
			}
			inEffect, err = Check(t.Context(), fault, file)
			require.NoError(t, err)
			require.True(t, inEffect)
			servers, err := servers(file)
			require.NoError(t, err)
			require.Len(t, servers, 1)
			if fault.Name != "" {
				answer, err := ask(t.Context(), "udp", net.JoinHostPort(servers[0], "53"), query("other"), 10*time.Second)
				require.NoError(t, err)
				require.Zero(t, answer[3]&0xf, "other names are found")
			}
			cancel()
			require.NoError(t, <-ended)
			restored, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Equal(t, original, string(restored))
		})
	}
}

func TestAnAnswerOverTCPHasTheSameFault(t *testing.T) {
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	require.NoError(t, err)
	go server{fault: Fault{Fail: NXDomain}}.connections(t.Context(), listener)
	defer func() { _ = listener.Close() }()
	answer, err := ask(t.Context(), "tcp", listener.Addr().String(), query("db"), 10*time.Second)
	require.NoError(t, err)
	require.Equal(t, codes[NXDomain], answer[3]&0xf)
	require.Equal(t, query("db")[header:], answer[header:])
}

func TestTheFileIsRestoredAfterAProcessThatWasKilled(t *testing.T) {
	file := filepath.Join(t.TempDir(), "resolv.conf")
	require.NoError(t, os.WriteFile(file, []byte(original), 0o600))
	require.NoError(t, replace(file, "127.1.2.3"))
	for range 2 {
		require.NoError(t, Restore(file))
		restored, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Equal(t, original, string(restored))
	}
}

func FuzzQuestion(f *testing.F) {
	f.Add(query("db.lab"))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, message []byte) {
		if _, end, ok := question(message); ok {
			require.LessOrEqual(t, end, len(message))
			failure(message[:end], 3)
		}
	})
}
