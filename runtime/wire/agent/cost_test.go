//go:build linux

package agent_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// The paths between two nodes that the benchmark compares.
const (
	without   = "without"   // a bridge without rules
	with      = "with"      // the same bridge with the wire's rules
	toxiproxy = "toxiproxy" // a proxy between the nodes, on a bridge without rules
)

// TestTheCostOfTheWire prints measurements for bench/wire.sh. Each round measures every path: the throughput in
// gigabytes per second over ten links at once, and the round trip time of a small packet in seconds. The order
// of the paths changes from round to round.
func TestTheCostOfTheWire(t *testing.T) {
	rounds, err := strconv.Atoi(os.Getenv("DDSCTL_BENCH_WIRE"))
	if err != nil {
		t.Skip("only bench/wire.sh asks for it")
	}
	const links, size, trips = 10, 64 << 20, 300 // short, so that other load on the machine affects all paths alike
	c := newCourse(t, links)
	c.startProxy(t, os.Getenv("DDSCTL_BENCH_TOXIPROXY"))
	ways := []string{with, without, toxiproxy}
	for _, way := range ways {
		c.run(t, way, links, size, trips) // a warm-up that is not measured
	}
	for round := range rounds {
		for i := range ways {
			way := ways[(round+i)%len(ways)]
			took, trip := c.run(t, way, links, size, trips)
			fmt.Printf("cost %s %.4f %.9f\n", way, float64(size)/took.Seconds()/1e9, trip.Seconds())
		}
	}
}

// course is a client with a link to each of several servers.
type course struct {
	lab     *netlab.Lab
	servers []net.Listener
	proxied []string // Toxiproxy's address for each server
}

func newCourse(t *testing.T, servers int) *course {
	names := []string{"client", "proxy"}
	for i := range servers {
		names = append(names, fmt.Sprintf("server%d", i))
	}
	c := &course{lab: netlab.New(t, names...)}
	for _, name := range names[2:] {
		node := c.lab.Nodes[name]
		node.Do(t, func() error {
			listener, err := net.Listen("tcp", netip.AddrPortFrom(node.Address, servicePort).String())
			if err == nil {
				c.servers = append(c.servers, listener)
			}
			return err
		})
	}
	t.Cleanup(func() {
		for _, s := range c.servers {
			_ = s.Close()
		}
	})
	return c
}

func (c *course) startProxy(t *testing.T, program string) {
	var servers []string
	for _, s := range c.servers {
		servers = append(servers, s.Addr().String())
	}
	c.proxied = startToxiproxy(t, c.lab, program, servers...)
	accepted, err := c.servers[len(c.servers)-1].Accept() // the connection that checked whether the server is up
	require.NoError(t, err)
	require.NoError(t, accepted.Close())
}

// startToxiproxy starts Toxiproxy in the node proxy, and returns the address on which it listens for each server.
func startToxiproxy(t *testing.T, lab *netlab.Lab, program string, servers ...string) (addresses []string) {
	type proxy struct {
		Name     string `json:"name"`
		Listen   string `json:"listen"`
		Upstream string `json:"upstream"`
		Enabled  bool   `json:"enabled"`
	}
	node := lab.Nodes["proxy"]
	var proxies []proxy
	for i, server := range servers {
		addresses = append(addresses, netip.AddrPortFrom(node.Address, uint16(servicePort+i)).String())
		proxies = append(proxies, proxy{fmt.Sprint(i), addresses[i], server, true})
	}
	config, err := json.Marshal(proxies)
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "toxiproxy.json")
	require.NoError(t, os.WriteFile(file, config, 0o600))
	cmd := exec.Command(program, "-config", file, "-host", node.Address.String())
	node.Do(t, cmd.Start)
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	last := addresses[len(addresses)-1]
	require.Eventually(t, func() bool {
		return node.Run(func() error {
			conn, err := net.DialTimeout("tcp", last, time.Second)
			if err == nil {
				err = conn.Close()
			}
			return err
		}) == nil
	}, 20*time.Second, 50*time.Millisecond, "toxiproxy does not listen")
	return addresses
}

// run returns the time in which size bytes pass over all links together, and the median round trip time over the first
// link.
func (c *course) run(t *testing.T, way string, links, size, trips int) (took, trip time.Duration) {
	if way == with {
		var table *nft.Table
		c.lab.Host.Do(t, func() (err error) {
			table, err = nft.Open("cost")
			return err
		})
		require.NoError(t, table.Apply(nft.Build(c.lab.Topology("cost").Networks, nil, nft.Queue{})))
		defer func() {
			counts, err := table.Read(nft.LinksSet(false))
			require.NoError(t, errors.Join(err, table.Close()))
			var counted uint64
			for _, count := range counts {
				counted += count.Bytes
			}
			require.GreaterOrEqual(t, counted, uint64(size), "the wire did not count all bytes")
		}()
	}
	var clients, servers []net.Conn
	for i := range links {
		address := c.servers[i].Addr().String()
		if way == toxiproxy {
			address = c.proxied[i]
		}
		c.lab.Nodes["client"].Do(t, func() error {
			conn, err := net.Dial("tcp", address)
			if err == nil {
				clients = append(clients, conn)
			}
			return err
		})
		server, err := c.servers[i].Accept()
		require.NoError(t, err)
		servers = append(servers, server)
	}
	defer func() {
		for i := range clients {
			_, _ = clients[i].Close(), servers[i].Close()
		}
	}()
	return flood(t, clients, servers, int64(size/links)), echoes(t, clients[0], servers[0], trips)
}

// flood sends n bytes over each connection, all connections at once.
func flood(t *testing.T, clients, servers []net.Conn, each int64) time.Duration {
	var all errgroup.Group
	begin := time.Now()
	for i := range clients {
		all.Go(func() error {
			_, err := io.CopyBuffer(struct{ io.Writer }{clients[i]}, io.LimitReader(zeros{}, each), make([]byte, block))
			return err
		})
		all.Go(func() error {
			n, err := io.CopyBuffer(struct{ io.Writer }{io.Discard}, io.LimitReader(servers[i], each), make([]byte, block))
			if err == nil && n != each {
				err = fmt.Errorf("%d of %d bytes arrived", n, each)
			}
			return err
		})
	}
	require.NoError(t, all.Wait())
	return time.Since(begin)
}

// echoes returns the median of n round trips of a small message.
func echoes(t *testing.T, client, server net.Conn, n int) time.Duration {
	const size = 64
	var echo errgroup.Group
	echo.Go(func() error {
		_, err := io.CopyN(struct{ io.Writer }{server}, struct{ io.Reader }{server}, int64(n*size))
		return err
	})
	message, took := make([]byte, size), make([]time.Duration, n)
	for i := range took {
		begin := time.Now()
		_, err := client.Write(message)
		require.NoError(t, err)
		_, err = io.ReadFull(client, message)
		require.NoError(t, err)
		took[i] = time.Since(begin)
	}
	require.NoError(t, echo.Wait())
	slices.Sort(took)
	return took[n/2]
}
