package protocol

import (
	"strings"
	"testing"

	pg "github.com/jackc/pgx/v5/pgproto3"
	"github.com/stretchr/testify/require"
)

// pgBytes encodes messages as the driver pgx does.
func pgBytes(messages ...pg.Message) string {
	var data []byte
	for _, m := range messages {
		var err error
		if data, err = m.Encode(data); err != nil {
			panic(err)
		}
	}
	return string(data)
}

func postgresConversations() []conversation {
	ask := func(m ...pg.Message) packet { return client(pgBytes(m...)) }
	reply := func(m ...pg.Message) packet { return server(pgBytes(m...)) }
	done := func(tag string) pg.Message { return &pg.CommandComplete{CommandTag: []byte(tag)} }
	fail := func(code string) pg.Message { return &pg.ErrorResponse{Severity: "ERROR", Code: code, Message: secret} }
	bind := func(name string) pg.Message {
		return &pg.Bind{PreparedStatement: name, Parameters: [][]byte{[]byte(secret)}}
	}
	ready, bound, execute, sync := &pg.ReadyForQuery{TxStatus: 'I'}, &pg.BindComplete{}, &pg.Execute{}, &pg.Sync{}
	row := &pg.DataRow{Values: [][]byte{[]byte(strings.Repeat(secret, 1000))}}
	startup := ask(&pg.StartupMessage{ProtocolVersion: pg.ProtocolVersion30, Parameters: map[string]string{"user": secret}})
	return []conversation{
		{"startup without TLS, and a query with a notice", []packet{
			ask(&pg.SSLRequest{}), server("N"), startup, reply(&pg.AuthenticationCleartextPassword{}),
			ask(&pg.PasswordMessage{Password: secret}), reply(&pg.AuthenticationOk{}, ready),
			ask(&pg.Query{String: "select '" + strings.Repeat(secret, 1000) + "'"}),
			reply(&pg.NoticeResponse{Code: "01000"}, row, done("SELECT 1"), ready), ask(&pg.Terminate{}),
		}, []string{"> connect auxiliary", "< connect: ok", "> connect auxiliary", "< connect: ok",
			"> SELECT", "< SELECT: ok"}},
		{"pg_isready leaves when it is asked for a password", []packet{
			startup, reply(&pg.AuthenticationSASL{AuthMechanisms: []string{"SCRAM-SHA-256"}}),
		}, []string{"> connect auxiliary", "< connect: ok"}},
		{"a wrong password", []packet{
			startup, reply(&pg.AuthenticationCleartextPassword{}),
			ask(&pg.PasswordMessage{Password: secret}), reply(fail("28P01")),
		}, []string{"> connect auxiliary", "< connect: ok", "> connect auxiliary", "< connect: 28P01 failed"}},
		{"several statements in a query", []packet{
			ask(&pg.Query{String: "begin; update t; oops"}), reply(done("BEGIN"), done("UPDATE 1"), fail("42601"), ready),
		}, []string{"> BEGIN", "> UPDATE blocking", "< UPDATE: ok",
			"< BEGIN: ok", "> QUERY blocking", "< QUERY: 42601 failed"}},
		{"a query lasts until its last statement has ended", []packet{
			ask(&pg.Query{String: "select a; update t"}), reply(done("SELECT 9000")), reply(done("UPDATE 1"), ready),
		}, []string{"> SELECT", "> UPDATE blocking", "< UPDATE: ok", "< SELECT: ok"}},
		{"a statement that was prepared before gets its name from the first response", []packet{
			ask(bind("s1"), execute, sync), reply(bound, done("INSERT 0 1"), ready),
			ask(bind("s1"), execute, sync), reply(bound, fail("23505"), ready),
		}, []string{"> EXECUTE", "< EXECUTE: ok", "> INSERT", "< INSERT: 23505"}},
		{"an error skips the rest of a pipeline", []packet{
			ask(&pg.Parse{Name: "a", Query: "delete from t"}, sync), reply(&pg.ParseComplete{}, ready),
			ask(bind("a"), execute, bind("a"), execute, bind("a"), execute, sync, bind("a"), execute, sync),
			reply(bound, done("DELETE 1"), bound, fail("40P01"), ready, bound, done("DELETE 1"), ready),
		}, []string{"> PREPARE auxiliary", "< PREPARE: ok", "> DELETE", "> DELETE", "> DELETE", "> DELETE",
			"< DELETE: ok", "< DELETE: 40P01 failed", "< DELETE: skipped failed", "< DELETE: ok"}},
		{"the commit fails", []packet{
			ask(&pg.Parse{Query: "update t"}, bind(""), execute, sync), reply(bound, done("UPDATE 1"), fail("40001"), ready),
		}, []string{"> UPDATE", "< UPDATE: 40001 failed"}},
		{"COPY ignores the first Sync", []packet{
			ask(&pg.Parse{Query: "copy t from stdin"}, bind(""), execute, sync), reply(bound, &pg.CopyInResponse{}),
			ask(&pg.CopyData{Data: []byte(secret)}, &pg.CopyDone{}, sync), reply(done("COPY 1"), ready),
			ask(&pg.Query{String: "commit"}), reply(done("COMMIT"), ready),
		}, []string{"> COPY", "< COPY: ok", "> COMMIT", "< COMMIT: ok"}},
	}
}

func TestPostgres(t *testing.T) { checkConversations(t, postgresProtocol, postgresConversations()) }

func TestPostgresEndsAtTLS(t *testing.T) {
	packets := []packet{client(pgBytes(&pg.SSLRequest{})), server("S")}
	require.ErrorIs(t, feed(postgresProtocol.New(newTranscript(t)), packets, whole), errEncrypted)
}

func FuzzPostgres(f *testing.F) { fuzzParser(f, postgresProtocol, postgresConversations()) }
