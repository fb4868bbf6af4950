// Package resolver delays or fails the name lookups of a container. It answers them in place of the container's own name
// server, whose address it replaces in /etc/resolv.conf, and forwards them if they may succeed.
//
//	fault := resolver.Fault{Delay: 2 * time.Second, Name: "redis*"}
//	err := resolver.Serve(ctx, fault, resolver.File, ready) // until ctx ends
package resolver

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"path"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// File is the file with the addresses of a container's name servers.
const File = "/etc/resolv.conf"

// Ways in which lookups fail.
const (
	NXDomain = "nxdomain" // the name does not exist
	ServFail = "servfail" // the server has an error
	Timeout  = "timeout"  // there is no answer
)

// codes are the response codes of the failures that have an answer.
var codes = map[string]byte{ServFail: 2, NXDomain: 3}

// Fault describes what happens to lookups.
type Fault struct {
	Delay time.Duration
	Fail  string // NXDomain, ServFail or Timeout; "" if lookups succeed
	Name  string // pattern of the affected names; "" means all
}

// matches reports whether the fault affects a name.
func (f Fault) matches(name string) bool {
	name = strings.TrimSuffix(name, ".")
	whole, _ := path.Match(f.Name, name) // a malformed pattern matches nothing
	asWritten, _ := path.Match(f.Name, strings.TrimSuffix(name, podmanDomain))
	return f.Name == "" || whole || asWritten
}

// podmanDomain is the search domain of Podman's containers.
const podmanDomain = ".dns.podman"

// answerTimeout limits how long a name server may take.
const answerTimeout = 10 * time.Second

// maxMessage is the maximum size of a DNS message.
const maxMessage = 65535

// server answers lookups.
type server struct {
	fault Fault
	ahead []string // the addresses of the container's own name servers
}

// Serve answers the container's lookups until ctx ends, and then restores the file. It calls ready when it is in use.
func Serve(ctx context.Context, fault Fault, file string, ready func()) (err error) {
	ahead, err := servers(file)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// Every address below 127 belongs to the loopback interface. Others may listen on the usual ones.
	address := fmt.Sprintf("127.%d.%d.%d", 1+rand.IntN(250), rand.IntN(250), 1+rand.IntN(250))
	packets, err := new(net.ListenConfig).ListenPacket(ctx, "udp4", net.JoinHostPort(address, "53"))
	if err != nil {
		return err
	}
	streams, err := new(net.ListenConfig).Listen(ctx, "tcp4", net.JoinHostPort(address, "53"))
	if err != nil {
		return errors.Join(err, packets.Close())
	}
	s := server{fault: fault, ahead: ahead}
	var work sync.WaitGroup
	defer work.Wait()
	defer cancel()
	context.AfterFunc(ctx, func() { _, _ = packets.Close(), streams.Close() })
	work.Go(func() { s.datagrams(ctx, packets) })
	work.Go(func() { s.connections(ctx, streams) })
	if err := replace(file, address); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, Restore(file)) }()
	ready()
	<-ctx.Done()
	return nil
}

func (s server) datagrams(ctx context.Context, on net.PacketConn) {
	for {
		query := make([]byte, maxMessage)
		n, from, err := on.ReadFrom(query)
		if err != nil {
			return // closed
		}
		go func() {
			if answer := s.answer(ctx, "udp", query[:n]); answer != nil {
				_, _ = on.WriteTo(answer, from)
			}
		}()
	}
}

func (s server) connections(ctx context.Context, on net.Listener) {
	for {
		conn, err := on.Accept()
		if err != nil {
			return // closed
		}
		go func() {
			defer func() { _ = conn.Close() }()
			stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
			defer stop()
			for {
				query, err := receive(conn)
				if err != nil {
					return
				}
				answer := s.answer(ctx, "tcp", query)
				if answer == nil || send(conn, answer) != nil {
					return
				}
			}
		}()
	}
}

// receive and send transfer a message over TCP, where its length precedes it.
func receive(from io.Reader) ([]byte, error) {
	var size [2]byte
	if _, err := io.ReadFull(from, size[:]); err != nil {
		return nil, err
	}
	message := make([]byte, binary.BigEndian.Uint16(size[:]))
	_, err := io.ReadFull(from, message)
	return message, err
}

func send(to io.Writer, message []byte) error {
	_, err := to.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(message))), message...))
	return err
}

// answer returns the answer to a query, or nil if there is none.
func (s server) answer(ctx context.Context, network string, query []byte) []byte {
	name, end, ok := question(query)
	if ok && s.fault.matches(name) {
		if stoppable.Sleep(ctx, s.fault.Delay) != nil {
			return nil
		}
		if s.fault.Fail == Timeout {
			return nil
		}
		if code, fails := codes[s.fault.Fail]; fails {
			return failure(query[:end], code)
		}
	}
	for _, server := range s.ahead {
		if answer, err := ask(ctx, network, net.JoinHostPort(server, "53"), query, answerTimeout); err == nil {
			return answer
		}
	}
	return nil
}

// ask sends a query to a server.
func ask(ctx context.Context, network, address string, query []byte, within time.Duration) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	defer func() { _ = conn.Close() }()
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	defer stop()
	if network == "tcp" {
		if err := send(conn, query); err != nil {
			return nil, err
		}
		return receive(conn)
	}
	if _, err := conn.Write(query); err != nil {
		return nil, err
	}
	answer := make([]byte, maxMessage)
	n, err := conn.Read(answer)
	return answer[:n], err
}

// header is the size of a message's header.
const header = 12

// question returns the name that a query asks for, and the end of the question.
func question(query []byte) (name string, end int, ok bool) {
	if len(query) < header || binary.BigEndian.Uint16(query[4:]) != 1 {
		return "", 0, false
	}
	var labels []string
	for i := header; i < len(query); {
		size := int(query[i])
		i++
		switch {
		case size == 0:
			const kindAndClass = 4
			return strings.ToLower(strings.Join(labels, ".")), i + kindAndClass, i+kindAndClass <= len(query)
		case size > 63 || i+size > len(query):
			return "", 0, false
		}
		labels = append(labels, string(query[i:i+size]))
		i += size
	}
	return "", 0, false
}

// failure returns the answer to a query that consists only of a header and a question.
func failure(query []byte, code byte) []byte {
	answer := append([]byte(nil), query...)
	answer[2] |= 0x80       // a response
	answer[3] = 0x80 | code // recursion is available
	clear(answer[6:header]) // no records
	return answer
}
