//go:build linux

package nft

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/google/nftables"
	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// socketBuffer holds the largest change in one transaction: a partition that splits 500 nodes in half.
const socketBuffer = 32 << 20

// Table holds a lab's rules in the kernel: one nftables table, and more with the same name in other layers while a fault needs them.
// The kernel removes them when the process ends or calls Close. Methods are safe for concurrent use.
type Table struct {
	name    string
	first   Layer // its table exists as long as the Table
	refused refusal

	mu     sync.Mutex     // serializes changes
	owner  *nftables.Conn // owns the tables: the kernel lets no other socket change them
	socket *netlink.Conn  // the same socket, for messages that the library cannot build
	layers map[Layer]*nftables.Table
	calls  *bridgeCalls
	now    Ruleset
	closed bool

	setIDs uint32 // the last one used

	reading sync.Mutex
	reader  *nftables.Conn // reads counters while owner makes changes
}

// TableName returns the name of a project's table.
func TableName(project string) string { return "ddsctl-" + project }

// Open creates a project's table in the bridge family, without rules. It fails if another process holds a table with that name.
func Open(project string) (*Table, error) {
	return open(currentName(project, Bridge), Bridge, refusedByEnvironment())
}

// Open creates a project's table on the kernel that was probed, without rules. It fails if another process holds a table with that
// name.
func (f Found) Open(project string) (*Table, error) {
	if err := f.Err(); err != nil {
		return nil, err
	}
	first := Bridge
	if f.Place == InRouting || f.Place == AmongPods {
		first = IP4
	}
	return open(currentName(project, first), first, f.refused)
}

func open(name string, first Layer, refused refusal) (*Table, error) {
	t := &Table{name: name, first: first, refused: refused, layers: map[Layer]*nftables.Table{}}
	var err error
	if t.owner, err = nftables.New(nftables.AsLasting(), nftables.WithSockOptions(func(c *netlink.Conn) error {
		t.socket = c
		return errors.Join(c.SetReadBuffer(socketBuffer), c.SetWriteBuffer(socketBuffer))
	})); err != nil {
		return nil, fmt.Errorf("open a netfilter socket: %w", err)
	}
	if err := t.create(first); err != nil {
		_ = t.owner.CloseLasting()
		return nil, err
	}
	if t.reader, err = nftables.New(nftables.AsLasting(), nftables.WithSockOptions(func(c *netlink.Conn) error {
		return c.SetReadBuffer(socketBuffer)
	})); err != nil {
		_ = t.owner.CloseLasting()
		return nil, fmt.Errorf("open a netfilter socket: %w", err)
	}
	if t.calls, err = openBridgeCalls(); err != nil {
		return nil, errors.Join(err, t.owner.CloseLasting(), t.reader.CloseLasting())
	}
	return t, nil
}

// create makes the layer's table.
func (t *Table) create(layer Layer) error {
	table := &nftables.Table{Name: t.name, Family: layer.tableFamily()}
	err := t.refused.layer(layer)
	if err == nil {
		err = createOwned(t.socket, table)
	}
	if err != nil {
		return fmt.Errorf("create the nftables table %s %s: %w", layer.word(), t.name, explain(err, layer))
	}
	t.layers[layer] = table
	return nil
}

func (l Layer) tableFamily() nftables.TableFamily {
	return map[Layer]nftables.TableFamily{
		Bridge: nftables.TableFamilyBridge, Netdev: nftables.TableFamilyNetdev,
		IP4: nftables.TableFamilyIPv4, IP6: nftables.TableFamilyIPv6,
	}[l]
}

// word returns the layer's name in nft(8).
func (l Layer) word() string { return cmp.Or(string(l), "bridge") }

func explain(err error, layer Layer) error {
	switch {
	case errors.Is(err, os.ErrExist), errors.Is(err, unix.EPERM) && os.Geteuid() == 0:
		return hint.Wrap(err, "another wire helper of this project may be running on this host, or this one lacks NET_ADMIN")
	case errors.Is(err, unix.EINVAL), errors.Is(err, unix.EOPNOTSUPP), errors.Is(err, unix.EAFNOSUPPORT):
		return hint.Wrap(err, "the wire needs Linux 5.12 or later with nftables' %s family", layer.word())
	default:
		return err
	}
}

// ownerFlag is the kernel's NFT_TABLE_F_OWNER: the kernel removes the table when the socket that created it is closed.
const ownerFlag = 0x2

// createOwned creates a table with the owner flag, which the library does not support.
func createOwned(socket *netlink.Conn, table *nftables.Table) error {
	return transact(socket, unix.NFT_MSG_NEWTABLE, netlink.Create|netlink.Excl, table.Family, []netlink.Attribute{
		{Type: unix.NFTA_TABLE_NAME, Data: []byte(table.Name + "\x00")},
		{Type: unix.NFTA_TABLE_FLAGS, Data: binary.BigEndian.AppendUint32(nil, ownerFlag)},
	})
}

// transact sends one message that the library cannot build, in a transaction of its own.
func transact(socket *netlink.Conn, kind uint16, flags netlink.HeaderFlags, family nftables.TableFamily, attributes []netlink.Attribute) error {
	raw, err := netlink.MarshalAttributes(attributes)
	if err != nil {
		return err
	}
	header := func(family byte, resource uint16) []byte {
		return binary.BigEndian.AppendUint16([]byte{family, unix.NFNETLINK_V0}, resource)
	}
	message := func(kind uint16, flags netlink.HeaderFlags, data []byte) netlink.Message {
		return netlink.Message{Header: netlink.Header{Type: netlink.HeaderType(kind), Flags: netlink.Request | flags}, Data: data}
	}
	if _, err := socket.SendMessages([]netlink.Message{
		message(unix.NFNL_MSG_BATCH_BEGIN, 0, header(0, unix.NFNL_SUBSYS_NFTABLES)),
		message(unix.NFNL_SUBSYS_NFTABLES<<8|kind, netlink.Acknowledge|flags, append(header(byte(family), 0), raw...)),
		message(unix.NFNL_MSG_BATCH_END, 0, header(0, unix.NFNL_SUBSYS_NFTABLES)),
	}); err != nil {
		return err
	}
	_, err = socket.Receive()
	return err
}

// Apply changes the kernel's rules to the ruleset in one transaction. If it returns an error, nothing has changed.
func (t *Table) Apply(want Ruleset) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	needed := want.layers()
	var bridges []string
	if needed[IP4] || needed[IP6] {
		bridges = want.Bridges
	}
	if err := t.calls.enable(bridges); err != nil {
		return err
	}
	ops := Diff(t.now, want)
	if err := t.refused.steps(ops); err != nil {
		return err
	}
	for layer := range needed {
		if t.layers[layer] != nil {
			continue
		}
		if err := t.create(layer); err != nil {
			return err
		}
	}
	if len(ops) > 0 {
		if err := t.change(ops, needed); err != nil {
			return err
		}
	}
	t.now = want
	t.calls.restore(bridges)
	return nil
}

// change carries out the steps, and removes the tables of layers that are no longer needed.
func (t *Table) change(ops []Op, needed map[Layer]bool) error {
	for _, op := range ops {
		if err := t.add(op); err != nil {
			return fmt.Errorf("%v: %w", op, err)
		}
	}
	var idle []Layer
	for layer, table := range t.layers {
		if layer != t.first && !needed[layer] {
			idle = append(idle, layer)
			t.owner.DelTable(table)
		}
	}
	if err := t.owner.Flush(); err != nil {
		return fmt.Errorf("change the rules of %s: %w", t.name, err)
	}
	for _, layer := range idle {
		delete(t.layers, layer)
	}
	return nil
}

// Ruleset returns the ruleset of the last successful Apply.
func (t *Table) Ruleset() Ruleset {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.now
}

// Close removes the rules.
func (t *Table) Close() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return nil
	}
	t.closed = true
	t.reading.Lock()
	defer t.reading.Unlock()
	return errors.Join(t.owner.CloseLasting(), t.reader.CloseLasting(), t.calls.close())
}
