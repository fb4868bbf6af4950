//go:build linux

package nft

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/nftables"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/handover"
)

// retiredChain marks a table that has no rules, and only exists so that its chains do not leave their hooks.
const retiredChain = "retired"

// Retire removes the rules like Close, but does not disturb another lab that delays packets: the empty chains stay at
// their hooks until that lab's wire closes the socket that owns them.
func (t *Table) Retire() error {
	if !handover.Needed() {
		return t.Close()
	}
	empty := Ruleset{Chains: []Chain{{Name: retiredChain, Layer: t.first}}}
	err := t.Apply(empty.Keeping(t.Ruleset()))
	if err == nil {
		err = t.passSocket()
	}
	return errors.Join(err, t.Close())
}

func (t *Table) passSocket() error {
	raw, err := t.socket.SyscallConn()
	if err != nil {
		return fmt.Errorf("get the socket of %s: %w", t.name, err)
	}
	var passing error
	err = raw.Control(func(fd uintptr) { passing = handover.Pass(int(fd)) })
	return errors.Join(err, passing)
}

// currentName returns the name for a project's table. It has a number if retired tables still have the usual name. If
// a wire of the project is running, it is the name of that wire's table, so that creating it fails.
func currentName(project string, layer Layer) string {
	usual := TableName(project)
	conn := &nftables.Conn{}
	tables, err := conn.ListTablesOfFamily(layer.tableFamily())
	if err != nil {
		return usual // creating the table reports what is wrong
	}
	var retired []string
	for _, table := range tables {
		if table.Name != usual && !strings.HasPrefix(table.Name, usual+"/") {
			continue
		}
		if _, err := conn.ListChain(table, retiredChain); err != nil {
			return table.Name
		}
		retired = append(retired, table.Name)
	}
	name := usual
	for number := 2; slices.Contains(retired, name); number++ {
		name = fmt.Sprintf("%s/%d", usual, number)
	}
	return name
}
