//go:build linux

package netlab

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// Rules returns all nftables rules in the lab's host namespace as text, or "" if there are none. The content of each
// rule is replaced by a hash, because the text is only used for comparison.
func (l *Lab) Rules(t testing.TB) string {
	t.Helper()
	return RulesIn(t, l.Host, "")
}

// RulesIn returns the nftables rules in a namespace. It only reads the tables whose names end with suffix, because
// the library cannot decode every rule that a real host may have.
func RulesIn(t testing.TB, n *Namespace, suffix string) string {
	t.Helper()
	var text string
	n.Do(t, func() error {
		// A table may disappear while it is read, because the kernel removes it step by step.
		again := time.NewTicker(5 * time.Millisecond)
		defer again.Stop()
		var err error
		for begin := time.Now(); time.Since(begin) < 5*time.Second; <-again.C {
			// The library does not wrap this error everywhere.
			if text, err = rules(suffix); err == nil || !strings.Contains(err.Error(), unix.ENOENT.Error()) {
				break
			}
		}
		return err
	})
	return text
}

// Tables returns the names of the nftables tables in a namespace, without decoding their rules.
func Tables(t testing.TB, n *Namespace) (names []string) {
	t.Helper()
	n.Do(t, func() error {
		conn, err := nftables.New()
		if err != nil {
			return err
		}
		tables, err := conn.ListTables()
		for _, table := range tables {
			names = append(names, table.Name)
		}
		return err
	})
	return names
}

func rules(suffix string) (string, error) {
	var b strings.Builder
	conn, err := nftables.New()
	if err != nil {
		return "", err
	}
	tables, err := conn.ListTables()
	if err != nil {
		return "", err
	}
	slices.SortFunc(tables, func(x, y *nftables.Table) int {
		return cmp.Or(cmp.Compare(x.Family, y.Family), strings.Compare(x.Name, y.Name))
	})
	for _, table := range tables {
		if !strings.HasSuffix(table.Name, suffix) {
			continue
		}
		fmt.Fprintf(&b, "table %d %s\n", table.Family, table.Name)
		if err := describe(&b, conn, table); err != nil {
			return "", fmt.Errorf("table %s: %w", table.Name, err)
		}
	}
	return b.String(), nil
}

func describe(b *strings.Builder, conn *nftables.Conn, table *nftables.Table) error {
	sets, err := conn.GetSets(table)
	if err != nil {
		return err
	}
	slices.SortFunc(sets, func(x, y *nftables.Set) int { return strings.Compare(x.Name, y.Name) })
	for _, set := range sets {
		fmt.Fprintf(b, "  set %s\n", set.Name)
		if set.Dynamic {
			continue // its elements depend on traffic
		}
		elements, err := conn.GetSetElements(set)
		if err != nil {
			return err
		}
		slices.SortFunc(elements, func(x, y nftables.SetElement) int { return bytes.Compare(x.Key, y.Key) })
		for _, element := range elements {
			fmt.Fprintf(b, "    %x", element.Key)
			if element.VerdictData != nil {
				fmt.Fprintf(b, " : %s", element.VerdictData.Chain)
			}
			b.WriteString("\n")
		}
	}
	chains, err := conn.ListChainsOfTableFamily(table.Family)
	if err != nil {
		return err
	}
	slices.SortFunc(chains, func(x, y *nftables.Chain) int { return strings.Compare(x.Name, y.Name) })
	for _, chain := range chains {
		if chain.Table.Name != table.Name {
			continue
		}
		fmt.Fprintf(b, "  chain %s\n", chain.Name)
		rules, err := conn.GetRules(table, chain)
		if err != nil {
			return err
		}
		for _, rule := range rules {
			b.WriteString("   ")
			for _, e := range rule.Exprs {
				raw, err := expr.Marshal(byte(table.Family), e)
				if err != nil {
					return err
				}
				fmt.Fprintf(b, " %s:%x", strings.TrimPrefix(fmt.Sprintf("%T", e), "*expr."), sha256.Sum224(raw))
			}
			b.WriteString("\n")
		}
	}
	return nil
}

// Emulators returns the devices in a namespace that delay packets with a queueing discipline, or were created for one.
func Emulators(t testing.TB, n *Namespace) (names []string) {
	t.Helper()
	n.Do(t, func() error {
		links, err := netlink.LinkList()
		if err != nil {
			return err
		}
		for _, link := range links {
			disciplines, err := netlink.QdiscList(link)
			if err != nil {
				return err
			}
			if link.Type() == "ifb" || slices.ContainsFunc(disciplines, func(q netlink.Qdisc) bool { return q.Type() == "netem" || q.Type() == "htb" }) {
				names = append(names, link.Attrs().Name)
			}
		}
		return nil
	})
	return names
}
