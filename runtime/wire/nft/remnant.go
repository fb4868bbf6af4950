//go:build linux

package nft

import (
	"errors"
	"fmt"

	"github.com/google/nftables"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Remnants lists the fences of copies that no longer exist. The kernel removes all other tables of ddsctl when their
// owner exits.
func Remnants() ([]wire.Remnant, error) {
	conn, err := nftables.New()
	if err != nil {
		return nil, fmt.Errorf("open a netfilter socket: %w", err)
	}
	tables, err := conn.ListTables()
	if err != nil {
		return nil, fmt.Errorf("list the tables: %w", err)
	}
	var left []wire.Remnant
	for _, t := range tables {
		if isAbandonedFence(conn, t) {
			left = append(left, wire.Remnant{Kind: wire.RemnantTable, Name: t.Name, Family: byte(t.Family)})
		}
	}
	return left, nil
}

// Sweep removes tables that Remnants has listed, unless they are in use by now.
func Sweep(remnants []wire.Remnant) error {
	var failed error
	for _, r := range remnants {
		if r.Kind != wire.RemnantTable {
			continue
		}
		conn, err := nftables.New()
		if err != nil {
			return fmt.Errorf("open a netfilter socket: %w", err)
		}
		table := &nftables.Table{Name: r.Name, Family: nftables.TableFamily(r.Family)}
		if !isAbandonedFence(conn, table) {
			continue
		}
		conn.DelTable(table)
		if err := conn.Flush(); err != nil && !errors.Is(err, unix.ENOENT) {
			failed = errors.Join(failed, fmt.Errorf("remove the table %s: %w", r.Name, err))
		}
	}
	return failed
}
