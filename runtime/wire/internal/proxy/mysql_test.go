package proxy_test

import (
	"encoding/binary"
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// `make servers-test` has the tests with MariaDB and real clients. These show the bytes, also those of MySQL 8.

// mysqlEnd is the client or the server of a connection through a link.
type mysqlEnd struct {
	net.Conn
	t *testing.T
}

func (e mysqlEnd) send(sequence byte, body string) {
	header := binary.LittleEndian.AppendUint32(nil, uint32(len(body))|uint32(sequence)<<24)
	_, err := e.Write(append(header, body...))
	require.NoError(e.t, err)
}

func (e mysqlEnd) expect(body string) {
	e.t.Helper()
	header := make([]byte, 4)
	_, err := io.ReadFull(e, header)
	require.NoError(e.t, err)
	got := make([]byte, binary.LittleEndian.Uint32(header)&(1<<24-1))
	_, err = io.ReadFull(e, got)
	require.NoError(e.t, err)
	require.Equal(e.t, body, string(got))
}

// pass sends a packet to the other end, which gets it unchanged.
func (e mysqlEnd) pass(to mysqlEnd, sequence byte, body string) {
	e.t.Helper()
	e.send(sequence, body)
	to.expect(body)
}

const (
	mysqlOK       = "\x00\x00\x00\x02\x00\x00\x00"
	mysqlDeadlock = "\xff\xbd\x04#40001Deadlock found when trying to get lock; try restarting transaction " +
		"(injected by ddsctl)"
	mysqlRollback = "ROLLBACK AND NO CHAIN NO RELEASE"
)

// connectMySQL returns a link with a fault, and the ends of a connection that has just been greeted.
func connectMySQL(t *testing.T, fault wire.RequestFault) (hits func() wire.Hits, client, server mysqlEnd) {
	listener := listen(t)
	l := newLink(t, "mysql", listener.Addr().String())
	rule := l.inject(t, fault)
	near, err := net.Dial("tcp", l.address)
	require.NoError(t, err)
	far, err := listener.Accept()
	require.NoError(t, err)
	t.Cleanup(func() { near.Close(); far.Close() })
	client, server = mysqlEnd{near, t}, mysqlEnd{far, t}
	server.pass(client, 0, "\x0a8.4.0\x00012345678901234567890")
	return rule.Hits, client, server
}

func logIn(client, server mysqlEnd) {
	client.pass(server, 1, "\x00\x02\x00\x00root")
	server.pass(client, 2, mysqlOK)
}

func TestADeadlockOfMySQLRollsBackWithOrWithoutAttributes(t *testing.T) {
	for _, query := range []string{"\x03", "\x03\x00\x01"} {
		hits, client, server := connectMySQL(t, wire.RequestFault{Action: wire.ActionError, Operation: "UPDATE b"})
		logIn(client, server)
		client.pass(server, 0, query+"UPDATE a SET n = 1")
		server.pass(client, 1, mysqlOK)
		client.send(0, query+"UPDATE b SET n = 1")
		server.expect(query + mysqlRollback)
		server.send(1, mysqlOK)
		client.expect(mysqlDeadlock)
		require.Equal(t, wire.Hits{Seen: 2, Count: 1, Caller: "a"}, hits())
	}
}

func TestAnyErrorForACommitOfMySQLRollsBackAndOthersDoNot(t *testing.T) {
	const timeout = "\xff\xb5\x04#HY000Lock wait timeout exceeded; try restarting transaction (injected by ddsctl)"
	_, client, server := connectMySQL(t, wire.RequestFault{Action: wire.ActionError, Status: "1205"})
	logIn(client, server)
	for _, c := range [][2]string{{"UPDATE a SET n = 1", "\x0e"}, {"COMMIT", "\x03" + mysqlRollback}} {
		client.send(0, "\x03"+c[0])
		server.expect(c[1])
		server.send(1, mysqlOK)
		client.expect(timeout)
	}
}

func TestMySQLGetsTheTypesAndLosesTheDataOfAnExecutionThatHasFailed(t *testing.T) {
	_, client, server := connectMySQL(t, wire.RequestFault{Action: wire.ActionError, First: 1})
	logIn(client, server)
	const id, value = "\x05\x00\x00\x00", "\x07\x00\x00\x00"
	const execute, withTypes = "\x17" + id + "\x00\x01\x00\x00\x00\x00", "\x01\x03\x00\xfc\x00"
	client.pass(server, 0, "\x16INSERT INTO a VALUES (?, ?)")
	server.pass(client, 1, "\x00"+id+"\x00\x00\x02\x00\x00\x00\x00")
	client.pass(server, 0, "\x18"+id+"\x01\x00a long text")
	client.send(0, execute+withTypes+value)
	server.expect("\x1a" + id)
	server.send(1, mysqlOK)
	server.expect("\x03\x00\x01" + mysqlRollback)
	server.send(1, "\xff\x28\x04#42000syntax")
	server.expect("\x03" + mysqlRollback)
	server.send(1, mysqlOK)
	client.expect(mysqlDeadlock)

	client.send(0, execute+"\x00"+value)
	server.expect(execute + withTypes + value)
	server.pass(client, 1, mysqlOK)
	client.pass(server, 0, execute+"\x00"+value)
}

func TestMySQLLosesAResponseAfterItsLastResult(t *testing.T) {
	hits, client, server := connectMySQL(t, wire.RequestFault{Action: wire.ActionLoseResponse})
	logIn(client, server)
	client.pass(server, 0, "\x03CALL charge()")
	server.send(1, "\x00\x00\x00\x0a\x00\x00\x00")
	server.send(2, mysqlOK)
	got, err := io.ReadAll(client)
	require.Error(t, err)
	require.Empty(t, got)
	require.Equal(t, 1, hits().Count)
}

func TestMySQLWithTLSOrCompressionGivesAReason(t *testing.T) {
	for capabilities, want := range map[string]string{
		"\x00\x0a\x00\x00": "TLS.*sslMode=DISABLED&allowPublicKeyRetrieval=true.*ssl_disabled=True",
		"\x20\x02\x00\x00": "compressed",
	} {
		hits, client, server := connectMySQL(t, wire.RequestFault{Action: wire.ActionError})
		client.pass(server, 1, capabilities)
		client.pass(server, 0, "\x03anything")
		require.Regexp(t, want, hits().Refused)
		const noPacket = "\x16\x03\x03\x00\x01a"
		io.WriteString(server, noPacket)
		got := make([]byte, len(noPacket))
		_, err := io.ReadFull(client, got)
		require.NoError(t, err)
		require.Equal(t, noPacket, string(got))
	}
}
