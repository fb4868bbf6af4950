//go:build linux

package capture

import (
	"errors"
	"fmt"
	"time"

	"github.com/gopacket/gopacket/afpacket"
	"golang.org/x/sys/unix"
)

// The kernel hands over a block of packets when it is full or after blockTimeout. A block holds the largest segment.
const (
	blockSize    = 128 << 10
	blocks       = 128
	blockTimeout = 50 * time.Millisecond
	// pollTimeout ends the wait for a block. All packets from before the wait have then been read.
	pollTimeout = 2 * blockTimeout
)

// Check returns the reason why this process cannot read packets, or nil.
func Check() error {
	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return explain(err)
	}
	return unix.Close(fd)
}

// open returns a socket on all interfaces of the thread's network namespace. It changes none of them.
func open() (*afpacket.TPacket, error) {
	socket, err := afpacket.NewTPacket(afpacket.SocketDgram, afpacket.TPacketVersion3,
		afpacket.OptBlockSize(blockSize), afpacket.OptNumBlocks(blocks),
		afpacket.OptBlockTimeout(blockTimeout), afpacket.OptPollTimeout(pollTimeout))
	if err != nil {
		return nil, explain(err)
	}
	return socket, nil
}

func explain(err error) error {
	switch {
	case errors.Is(err, unix.EPERM), errors.Is(err, unix.EACCES):
		return errors.New("the wire may not open a packet socket: it needs the capability NET_RAW")
	case errors.Is(err, unix.EAFNOSUPPORT):
		return errors.New("the kernel has no packet sockets (CONFIG_PACKET)")
	}
	return fmt.Errorf("open a packet socket: %w", err)
}
