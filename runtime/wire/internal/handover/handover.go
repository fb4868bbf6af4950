//go:build linux

// Package handover lets a wire that ends leave a file open in the wire of another lab.
//
// If a chain leaves a netfilter hook, the kernel drops the packets in all queues of the network namespace. A wire's
// chains exist as long as the socket that created them. So a wire that ends passes this socket to one that delays
// packets, which closes it when it no longer does.
//
// The wires find each other by abstract Unix sockets, which belong to the network namespace of the calling thread.
// They only talk to processes of the same user.
package handover

import (
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// maxKeepers is the number of addresses at which Keepers listen.
const maxKeepers = 64

// timeout limits the wait for the other end of a connection, which may be frozen.
const timeout = time.Second

func address(number int) *net.UnixAddr {
	return &net.UnixAddr{Net: "unix", Name: fmt.Sprintf("@ddsctl-keeper-%d", number)}
}

// Keeper keeps the files that other wires pass to it.
type Keeper struct {
	listener *net.UnixListener
	done     chan struct{}
	files    []int // belongs to receive until done is closed
}

// Listen returns a Keeper at the first free address.
func Listen() (*Keeper, error) {
	var err error
	for number := range maxKeepers {
		var listener *net.UnixListener
		if listener, err = net.ListenUnix("unix", address(number)); err == nil {
			k := &Keeper{listener: listener, done: make(chan struct{})}
			go k.receive()
			return k, nil
		}
	}
	return nil, fmt.Errorf("listen for the wires of other labs: %w", err)
}

func (k *Keeper) receive() {
	defer close(k.done)
	for {
		conn, err := k.listener.AcceptUnix()
		if err != nil {
			return
		}
		if sameUser(conn) {
			k.files = append(k.files, read(conn)...)
		}
		_ = conn.Close()
	}
}

// read returns the file that the other end sends, if it sends one.
func read(conn *net.UnixConn) []int {
	const descriptorSize = 4
	control := make([]byte, unix.CmsgSpace(descriptorSize))
	_ = conn.SetDeadline(time.Now().Add(timeout))
	_, n, _, _, err := conn.ReadMsgUnix(make([]byte, 1), control)
	if err != nil {
		return nil
	}
	messages, err := unix.ParseSocketControlMessage(control[:n])
	if err != nil || len(messages) == 0 {
		return nil
	}
	files, _ := unix.ParseUnixRights(&messages[0])
	return files
}

// Close passes the files on to another Keeper, if there is one, and closes them.
func (k *Keeper) Close() error {
	err := k.listener.Close()
	<-k.done
	for _, file := range k.files {
		err = errors.Join(err, Pass(file), unix.Close(file))
	}
	return err
}

// Needed reports whether a Keeper listens, which means that packets may be waiting.
func Needed() bool {
	conn := dial()
	if conn != nil {
		_ = conn.Close()
	}
	return conn != nil
}

// Pass gives a Keeper a copy of a file descriptor. It does nothing if none listens.
func Pass(file int) error {
	conn := dial()
	if conn == nil {
		return nil
	}
	defer func() { _ = conn.Close() }()
	_ = conn.SetDeadline(time.Now().Add(timeout))
	if _, _, err := conn.WriteMsgUnix([]byte{0}, unix.UnixRights(file), nil); err != nil {
		return fmt.Errorf("pass a socket to the wire of another lab: %w", err)
	}
	return nil
}

// dial connects to a Keeper, or returns nil.
func dial() *net.UnixConn {
	for number := range maxKeepers {
		conn, err := net.DialUnix("unix", nil, address(number))
		if err != nil {
			continue
		}
		if sameUser(conn) {
			return conn
		}
		_ = conn.Close()
	}
	return nil
}

func sameUser(conn *net.UnixConn) (same bool) {
	raw, err := conn.SyscallConn()
	if err != nil {
		return false
	}
	_ = raw.Control(func(fd uintptr) {
		peer, err := unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED)
		same = err == nil && int(peer.Uid) == os.Geteuid()
	})
	return same
}
