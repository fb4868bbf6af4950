package network

import (
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestPeekTellsAnIdleConnectionFromDataAndFromItsEnd(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer listener.Close()
	client, err := net.Dial("tcp", listener.Addr().String())
	require.NoError(t, err)
	defer client.Close()
	server, err := listener.Accept()
	require.NoError(t, err)
	shows := func(wantEnded, wantData bool) func() bool {
		return func() bool {
			ended, data := Peek(client)
			return ended == wantEnded && data == wantData
		}
	}
	require.True(t, shows(false, false)())

	_, err = server.Write([]byte("x"))
	require.NoError(t, err)
	require.Eventually(t, shows(false, true), time.Minute, time.Millisecond)
	_, err = io.ReadFull(client, make([]byte, 1))
	require.NoError(t, err, "the data is still there")
	require.True(t, shows(false, false)())

	require.NoError(t, server.Close())
	require.Eventually(t, shows(true, false), time.Minute, time.Millisecond)
}

func TestARefusedConnectionIsRecognized(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	_, err = net.Dial("tcp", listener.Addr().String())
	require.True(t, Refused(err), err)
	require.False(t, Reset(err) || Unreachable(err) || NoPort(err), err)
}
