//go:build linux

package nft

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"os/exec"
	"testing"
	"time"

	"github.com/google/nftables"
	"github.com/stretchr/testify/require"
	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/handover"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

const fenced = "shop"

// fencedLab returns a network whose bridge belongs to the project fenced, and a machine outside it.
func fencedLab(t *testing.T) (*netlab.Lab, *netlab.Namespace) {
	t.Helper()
	lab := netlab.New(t, "web", "db")
	outside := lab.Outside(t)
	lab.Host.Do(t, func() error {
		bridge, err := netlink.LinkByName(netlab.Bridge)
		if err != nil {
			return err
		}
		return netlink.LinkSetName(bridge, wire.FencedBridge(fenced, "default"))
	})
	return lab, outside
}

func fenceTables(t *testing.T, lab *netlab.Lab) (tables []*nftables.Table) {
	t.Helper()
	lab.Host.Do(t, func() (err error) {
		tables, err = fences(&nftables.Conn{})
		return err
	})
	return tables
}

// echo answers on a TCP and a UDP port until the test ends.
func echo(t *testing.T, at *netlab.Namespace, address netip.AddrPort) {
	t.Helper()
	var stream *net.TCPListener
	var datagrams *net.UDPConn
	at.Do(t, func() (err error) {
		if stream, err = net.ListenTCP("tcp", net.TCPAddrFromAddrPort(address)); err != nil {
			return err
		}
		datagrams, err = net.ListenUDP("udp", net.UDPAddrFromAddrPort(address))
		return err
	})
	t.Cleanup(func() { require.NoError(t, errors.Join(stream.Close(), datagrams.Close())) })

	go func() {
		for conn, err := stream.Accept(); err == nil; conn, err = stream.Accept() {
			_, _ = io.CopyN(conn, conn, 1)
			_ = conn.Close()
		}
	}()
	go func() {
		data := make([]byte, 1)
		for _, from, err := datagrams.ReadFrom(data); err == nil; _, from, err = datagrams.ReadFrom(data) {
			_, _ = datagrams.WriteTo(data, from)
		}
	}()
}

// call sends a byte and waits for its echo.
func call(ctx context.Context, from *netlab.Namespace, network string, to netip.AddrPort) error {
	const timeout = 20 * time.Second
	return from.Run(func() error {
		conn, err := (&net.Dialer{Timeout: timeout}).DialContext(ctx, network, to.String())
		if err != nil {
			return err
		}
		defer func() { _ = conn.Close() }()

		_ = conn.SetDeadline(time.Now().Add(timeout))
		if _, err := conn.Write([]byte{1}); err != nil {
			return err
		}
		_, err = conn.Read(make([]byte, 1))
		return err
	})
}

func TestAFenceRefusesAndCountsWhatLeavesAndNothingElse(t *testing.T) {
	lab, outside := fencedLab(t)
	web, before := lab.Nodes["web"], lab.Rules(t)
	const closedPort, allowedPort = 25, 443
	var allowed []egress.Host
	for _, v6 := range []bool{false, true} {
		for _, server := range []*netlab.Namespace{lab.Host, outside, lab.Nodes["db"]} {
			echo(t, server, netip.AddrPortFrom(server.Addr(v6), closedPort))
			echo(t, server, netip.AddrPortFrom(server.Addr(v6), allowedPort))
		}
		allowed = append(allowed, egress.Host{Subnet: egress.Only(outside.Addr(v6)), Port: allowedPort})
	}

	lab.Host.Do(t, func() error { return CloseFence(fenced, allowed) })
	var want []wire.Refused
	for _, v6 := range []bool{false, true} {
		for _, network := range []string{"tcp", "udp"} {
			try := func(from, to *netlab.Namespace, port uint16) error {
				return call(t.Context(), from, network, netip.AddrPortFrom(to.Addr(v6), port))
			}
			refused := func(to *netlab.Namespace, port uint16) {
				require.ErrorIs(t, try(web, to, port), unix.ECONNREFUSED, "%s %v", network, to.Addr(v6))
				want = append(want, wire.Refused{
					From: web.Addr(v6), TTL: 64, To: to.Addr(v6), Port: port, Protocol: network, Count: 1,
				})
			}

			refused(outside, closedPort)
			refused(lab.Host, allowedPort)
			require.NoError(t, try(web, outside, allowedPort))
			require.NoError(t, try(web, lab.Nodes["db"], closedPort))
			require.NoError(t, try(lab.Host, lab.Nodes["db"], closedPort))
			require.NoError(t, try(outside, lab.Host, closedPort))
		}
	}

	if program, err := exec.LookPath("nft"); err == nil { // an administrator can still list the host's rules
		lab.Host.Do(t, exec.CommandContext(t.Context(), program, "list", "ruleset").Run)
	}

	var counted []wire.Refused
	lab.Host.Do(t, func() error { return CloseFence(fenced, nil) }) // keeps the counters
	lab.Host.Do(t, func() (err error) {
		counted, err = ReadFence(fenced)
		return err
	})
	require.ElementsMatch(t, want, counted)
	server := netip.AddrPortFrom(outside.Address, allowedPort)
	require.ErrorIs(t, call(t.Context(), web, "tcp", server), unix.ECONNREFUSED, "it is no longer allowed")

	lab.Host.Do(t, func() error { return errors.Join(RemoveFence(fenced), RemoveFence(fenced)) })
	require.NoError(t, call(t.Context(), web, "tcp", server))
	require.Equal(t, before, lab.Rules(t))
}

func TestAFenceLeavesItsHooksOnlyWhenNoPacketsWait(t *testing.T) {
	lab, outside := fencedLab(t)
	server := netip.AddrPortFrom(outside.Address, 25)
	echo(t, outside, server)
	var keeper *handover.Keeper
	lab.Host.Do(t, func() (err error) {
		keeper, err = handover.Listen()
		return errors.Join(err, CloseFence("other", nil), CloseFence(fenced, nil))
	})

	lab.Host.Do(t, func() error { return errors.Join(RemoveFence("other"), RemoveFence(fenced)) })
	require.Contains(t, fenceTables(t, lab), family{}.fence("other"))
	require.NoError(t, call(t.Context(), lab.Nodes["web"], "tcp", server))

	lab.Host.Do(t, func() error { return errors.Join(CloseFence(fenced, nil), keeper.Close(), RemoveRetiredFences()) })
	require.NotContains(t, fenceTables(t, lab), family{}.fence("other"))
	require.ErrorIs(t, call(t.Context(), lab.Nodes["web"], "tcp", server), unix.ECONNREFUSED, "it was closed again")
}

func TestAFenceIsOnlySweptIfItsCopyHasGone(t *testing.T) {
	lab, _ := fencedLab(t)
	all := []string{fenced, "starting", "gone"}
	var remnants []wire.Remnant

	lab.Host.Do(t, func() (err error) {
		conn := &nftables.Conn{}
		for _, project := range all {
			err = errors.Join(err, CloseFence(project, nil))
			if project != "starting" { // as after startTimeout
				conn.FlushSet(&nftables.Set{Table: family{}.fence(project), Name: startingSet})
			}
		}
		return errors.Join(err, conn.Flush())
	})
	lab.Host.Do(t, func() (err error) {
		remnants, err = Remnants()
		return err
	})
	require.Equal(t, []wire.Remnant{{Kind: wire.RemnantTable, Name: fenceName + "gone", Family: unix.NFPROTO_IPV4}},
		remnants)

	listed := fenceTables(t, lab)
	for _, table := range listed {
		stale := wire.Remnant{Kind: wire.RemnantTable, Name: table.Name, Family: byte(table.Family)}
		lab.Host.Do(t, func() error { return Sweep([]wire.Remnant{stale}) })
	}
	left := fenceTables(t, lab)
	require.Len(t, left, len(listed)-1)
	require.NotContains(t, left, family{}.fence("gone"))
}
