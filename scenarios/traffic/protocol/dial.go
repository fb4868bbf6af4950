package protocol

import (
	"context"
	"net"
	"slices"
	"sync/atomic"
	"syscall"
	"time"
)

// lateHandshake is less than an engine needs to give the address of one container to another one.
const lateHandshake = 200 * time.Millisecond

// dialer connects to the server that has a name now.
//
// While containers are recreated, the kernel repeats a handshake until anybody answers at the old address. That can be
// another service with the same port, which would get the workload's requests for as long as the connection is kept.
type dialer struct {
	// connect also returns how long the handshake took, without the lookup.
	connect func(ctx context.Context, network, address string) (net.Conn, time.Duration, error)
	lookup  func(ctx context.Context, network, host string) ([]net.IP, error)
}

var systemDialer = dialer{connect: timedConnect, lookup: net.DefaultResolver.LookupIP}

func (d dialer) dial(ctx context.Context, network, address string) (net.Conn, error) {
	conn, took, err := d.connect(ctx, network, address)
	if err == nil && took >= lateHandshake && d.moved(ctx, address, conn.RemoteAddr()) {
		_ = conn.Close()
		conn, _, err = d.connect(ctx, network, address)
	}
	return conn, err
}

// moved reports whether a name no longer leads to a peer. Public names are left out, because they often rotate among
// equal servers. A failed lookup counts: a container has no name while it is recreated.
func (d dialer) moved(ctx context.Context, address string, peer net.Addr) bool {
	tcp, ok := peer.(*net.TCPAddr)
	if !ok || !tcp.IP.IsPrivate() {
		return false
	}
	host, _, _ := net.SplitHostPort(address) // it has been dialled
	current, err := d.lookup(ctx, "ip", host)
	return err != nil || !slices.ContainsFunc(current, tcp.IP.Equal)
}

func timedConnect(ctx context.Context, network, address string) (net.Conn, time.Duration, error) {
	start := time.Now()
	var resolved atomic.Int64 // since start; IPv4 and IPv6 may be tried at the same time
	timed := net.Dialer{Control: func(string, string, syscall.RawConn) error {
		resolved.CompareAndSwap(0, int64(time.Since(start)))
		return nil
	}}
	conn, err := timed.DialContext(ctx, network, address)
	return conn, time.Since(start) - time.Duration(resolved.Load()), err
}
