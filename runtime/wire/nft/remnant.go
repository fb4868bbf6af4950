//go:build linux

package nft

import (
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"github.com/google/nftables"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Remnants lists the tables with ddsctl's names that no process owns, except those of the given projects. The kernel
// removes a table when its owner exits. A table without an owner was created by an early version of ddsctl, whose
// tables had none. It also lists the fences of copies that no longer exist.
func Remnants(projects []string) ([]wire.Remnant, error) {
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
		inUse := slices.ContainsFunc(projects, func(p string) bool {
			return t.Name == TableName(p) || strings.HasPrefix(t.Name, TableName(p)+"-lanes-")
		})
		isOwnerless := strings.HasPrefix(t.Name, TableName("")) && !owned(t) && !inUse
		if isOwnerless || isAbandonedFence(conn, t) {
			left = append(left, wire.Remnant{Kind: wire.RemnantTable, Name: t.Name, Family: byte(t.Family)})
		}
	}
	return left, nil
}

// owned reports whether a process owns the table. The kernel sends the flags in big-endian order, and the library reads
// them in the machine's own order. The function therefore checks the flag's bit at both ends; neither bit has another
// meaning.
func owned(t *nftables.Table) bool {
	return t.Flags&(ownerFlag|bits.ReverseBytes32(ownerFlag)) != 0
}

// Sweep removes tables that Remnants has listed. It keeps tables that have an owner by now, because the kernel removes
// those.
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
		if !strings.HasPrefix(r.Name, TableName("")) && !isAbandonedFence(conn, table) {
			continue
		}
		conn.DelTable(table)
		if err := conn.Flush(); err != nil && !errors.Is(err, unix.ENOENT) && !errors.Is(err, unix.EPERM) {
			failed = errors.Join(failed, fmt.Errorf("remove the table %s: %w", r.Name, err))
		}
	}
	return failed
}
