package protocol

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// myPackets frames bodies as packets, numbered from first.
func myPackets(first byte, bodies ...string) string {
	var b strings.Builder
	for i, body := range bodies {
		b.Write([]byte{byte(len(body)), byte(len(body) >> 8), byte(len(body) >> 16), first + byte(i)})
		b.WriteString(body)
	}
	return b.String()
}

const (
	myGreeting = "\x0a11.8.3-MariaDB\x00\x05\x00\x00\x0012345678\x00\xfe\xff\x21\x02\x00\xff\x81"
	myOK       = "\x00\x00\x00\x02\x00\x00\x00"
	myEOF      = "\xfe\x00\x00\x02\x00"
	myEnd      = "\xfe\x00\x00\x02\x00\x00\x00" // replaces myEOF with CLIENT_DEPRECATE_EOF
	myColumn   = "\x03def\x00\x00\x00\x06" + secret
	myExecute  = "\x17\x07\x00\x00\x00\x00\x01\x00\x00\x00" + secret
)

func mysqlConversations() []conversation {
	ask := func(body string) packet { return client(myPackets(0, body)) }
	reply := func(bodies ...string) packet { return server(myPackets(1, bodies...)) }
	const row, failure = "\x06" + secret, "\xff\xbd\x04#40001" + secret
	return []conversation{
		{"authentication with another plugin", []packet{
			server(myPackets(0, myGreeting)), client(myPackets(1, "\x8d\xa2\x0a\x00"+secret)), server(myPackets(2, "\xfeplugin\x00")),
			client(myPackets(3, secret)), server(myPackets(4, myOK)), ask("\x0e"), reply(myOK), ask("\x01"),
		}, []string{"> connect auxiliary", "< connect: ok", "> PING", "< PING: ok"}},
		{"too many connections", []packet{server(myPackets(0, "\xff\x10\x04Too many connections"))},
			[]string{"> connect auxiliary blocking", "< connect: 1040 failed"}},
		{"result sets with and without EOF packets", []packet{
			ask("\x03select 1"), reply("\x01", myColumn, myEOF, "\x00", row, myEOF),
			ask("\x03\x00\x01show tables"), reply("\x01", myColumn, row, myEnd),
			ask("\x03select 2"), reply("\x01", myColumn, myEOF, row, failure),
		}, []string{"> SELECT", "< SELECT: ok", "> SHOW", "< SHOW: ok", "> SELECT", "< SELECT: 1213 failed"}},
		{"a duplicate key is no failure", []packet{
			ask("\x03insert into t values (1)"), reply("\xff\x26\x04#23000" + secret),
		}, []string{"> INSERT", "< INSERT: 1062"}},
		{"several results", []packet{
			ask("\x03call p()"), reply("\x01", myColumn, myEOF, row, "\xfe\x00\x00\x0a\x00", "\x00\xfc\x00\x01\x00\x0a\x00\x00\x00", failure),
		}, []string{"> CALL", "< CALL: 1213 failed"}},
		{"prepared statements", []packet{
			ask(myExecute), reply("\x01\x00", myEOF, "\x00\x00"+row, myEOF),
			client(myPackets(0, "\x19\x07\x00\x00\x00"), myPackets(0, "\x16insert into t values (?)")),
			reply("\x00\x07\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00", myColumn, myEOF),
			ask("\x18\x07\x00\x00\x00\x00\x00" + secret), ask(myExecute), reply(failure),
		}, []string{"> EXECUTE", "< EXECUTE: ok", "> PREPARE auxiliary", "< PREPARE: ok",
			"> INSERT", "< INSERT: 1213 failed"}},
		{"a file", []packet{
			ask("\x03load data local"), reply("\xfb" + secret), client(myPackets(255, secret, secret, "")), server(myPackets(2, myOK)),
		}, []string{"> LOAD", "< LOAD: ok"}},
	}
}

func TestMySQL(t *testing.T) { checkConversations(t, mysqlProtocol, mysqlConversations()) }

func TestMySQLPacketsOf16MBAreContinued(t *testing.T) {
	filled := func(start string) string { return start + strings.Repeat(" ", mysqlMaxPacket-len(start)) }
	o := newTranscript(t)
	require.NoError(t, feed(mysqlProtocol.New(o), []packet{
		client(myPackets(0, filled("\x03select"), "\x03drop")),
		server(myPackets(2, "\x01", myColumn, filled("\xfe"), myEnd, "\xff\x25\x05")),
	}, whole))
	require.Equal(t, []string{"> SELECT", "< SELECT: 1317 failed"}, o.lines)
}

func TestAStatementOfMySQLKeepsItsNameBehindAttributesAndSettings(t *testing.T) {
	const insert = "INSERT INTO charges (amount) VALUES (7)"
	const trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
	for text, want := range map[string]string{
		"\x01\x01\x00\x01\xfe\x00\x0btraceparent\x37" + trace + insert: "INSERT charges",
		// A number, a NULL, a date and a long text.
		"\x04\x01\x02\x01\x08\x00\x01a\x03\x00\x01b\x0a\x00\x01c\xfc\x00\x01dDROP t;;\x04DO 1\xfc\x2c\x01" +
			strings.Repeat("DROP ", 60) + insert: "INSERT charges",
		"\x01\x01\x00\x01\xfe\x00\x01a\x40" + insert:       "",
		"SET STATEMENT max_statement_time=5 FOR " + insert: "INSERT charges",
	} {
		packet, reader := []byte(myPackets(0, "\x03"+text)), &keyReader{name: "no request"}
		require.True(t, mysqlProtocol.Starts(packet), text)
		require.NoError(t, mysqlProtocol.New(reader).Client(packet))
		require.Equal(t, want, reader.name, text)
	}
}

func TestMySQLEndsAtTLS(t *testing.T) {
	packets := []packet{server(myPackets(0, myGreeting)), client(myPackets(1, "\x8d\xaa\x0a\x00"))}
	require.ErrorIs(t, feed(mysqlProtocol.New(newTranscript(t)), packets, whole), errEncrypted)
}

func FuzzMySQL(f *testing.F) { fuzzParser(f, mysqlProtocol, mysqlConversations()) }
