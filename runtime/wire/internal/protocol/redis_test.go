package protocol

import (
	"fmt"
	"strings"
	"testing"
)

// resp encodes an array of strings. A ? stands for the secret.
func resp(words string) string {
	fields := strings.Fields(strings.ReplaceAll(words, "?", secret))
	text := fmt.Sprintf("*%d\r\n", len(fields))
	for _, field := range fields {
		text += fmt.Sprintf("$%d\r\n%s\r\n", len(field), field)
	}
	return text
}

var redisConversations = []conversation{
	{"pipelining", []packet{
		client(resp("set ? "+strings.Repeat("?", 500)), resp("GET ?"), resp("GET ?"), resp("HGET ? ?")),
		server("+OK\r\n$8\r\n\r\n", secret, "\r\n$-1\r\n_\r\n"),
	}, []string{"> SET", "> GET", "> GET", "> HGET", "< SET: ok", "< GET: ok", "< GET: miss", "< HGET: miss"}},
	{"errors", []packet{
		client(resp("INCR ?"), resp("GET ?"), resp("EVAL ? 0"), resp("DEL ?"), resp("?")),
		server("-WRONGTYPE ", secret, "\r\n-MOVED 1 a:1\r\n-HUNTER\r\n!10\r\nOOM ", secret, "\r\n-ERR unknown ", secret, "\r\n"),
	}, []string{
		"> INCR", "> GET", "> EVAL", "> DEL", "> (unknown)",
		"< INCR: WRONGTYPE failed", "< GET: MOVED", "< EVAL: ERR failed", "< DEL: OOM failed", "< (unknown): ERR failed",
	}},
	{"inline commands", []packet{
		client("PING\r\n"), server("+PONG\r\n"), client("\r\nauth ", secret, "\n"), server("-WRONGPASS no\r\n"),
	}, []string{"> PING", "< PING: ok", "> AUTH", "< AUTH: WRONGPASS failed"}},
	{"subcommands", []packet{
		client(resp("cluster slots"), resp("CLIENT ?"), resp("GET slots")),
	}, []string{"> CLUSTER SLOTS", "> CLIENT", "> GET"}},
	{"a transaction with nested replies", []packet{
		client(resp("MULTI"), resp("SCAN 0"), resp("EXEC")), server("+OK\r\n+QUEUED\r\n*2\r\n*2\r\n:1\r\n*0\r\n"),
		client(resp("GET ?")), server("-ERR inner\r\n$-1\r\n"),
	}, []string{"> MULTI", "> SCAN", "> EXEC", "< MULTI: ok", "< SCAN: ok", "> GET",
		"< EXEC: ERR failed", "< GET: miss"}},
	{"a transaction that succeeds", []packet{client(resp("EXEC")), server("*2\r\n+OK\r\n:1\r\n")},
		[]string{"> EXEC", "< EXEC: ok"}},
	{"refusals that clients expect", []packet{
		client(resp("CLIENT MAINT_NOTIFICATIONS ON"), resp("HELLO 3"), resp("EVALSHA ? 0")),
		server("-ERR unknown subcommand 'MAINT_NOTIFICATIONS'\r\n-NOPROTO no\r\n-NOSCRIPT No matching script\r\n"),
	}, []string{
		"> CLIENT MAINT_NOTIFICATIONS", "> HELLO", "> EVALSHA",
		"< CLIENT MAINT_NOTIFICATIONS: ERR", "< HELLO: NOPROTO", "< EVALSHA: NOSCRIPT",
	}},
	{"a handshake that fails", []packet{
		client(resp("HELLO 3 AUTH a ?"), resp("CLIENT SETINFO a b")),
		server("-WRONGPASS no\r\n-ERR max number of clients reached\r\n"),
	}, []string{"> HELLO", "> CLIENT SETINFO", "< HELLO: WRONGPASS failed", "< CLIENT SETINFO: ERR failed"}},
	{"a limit in seconds", []packet{client(resp("BLPOP 7 8 1.5"))}, []string{"> BLPOP blocking limit=1.5s"}},
	{"a limit before the keys", []packet{client(resp("BLMPOP 2 1 7 LEFT"))}, []string{"> BLMPOP blocking limit=2s"}},
	{"a limit in milliseconds", []packet{client(resp("XREAD BLOCK 250 STREAMS ? 7"), resp("BLPOP ? 1"))},
		[]string{"> XREAD blocking limit=250ms", "> BLPOP blocking"}},
	{"RESP3", []packet{
		client(resp("HELLO 3"), resp("GET ?")), server("%2\r\n+a\r\n~2\r\n#t\r\n,1.5\r\n|1\r\n+k\r\n+v\r\n+b\r\n=5\r\ntxt:x\r\n"),
		server(">2\r\n$10\r\ninvalidate\r\n", resp("?"), "|1\r\n+k\r\n(1\r\n_\r\n"),
	}, []string{"> HELLO", "> GET", "< HELLO: ok", "< GET: miss"}},
	{"subscriptions", []packet{
		client(resp("SUBSCRIBE ? b"), resp("PSUBSCRIBE ?")), server(resp("subscribe ? 1"), resp("subscribe b 2"), "-NOPERM\r\n"),
		client(resp("PING")), server(resp("message ? ?")), client(resp("UNSUBSCRIBE")),
		server(resp("pong ?"), resp("unsubscribe ? 1"), resp("unsubscribe b 0")),
		client(resp("LRANGE ? 0 9")), server(resp("message ? ?")),
	}, []string{
		"> SUBSCRIBE", "> PSUBSCRIBE", "< SUBSCRIBE: ok", "< PSUBSCRIBE: NOPERM failed", "> PING", "> UNSUBSCRIBE", "< PING: ok",
		"< UNSUBSCRIBE: ok", "> LRANGE", "< LRANGE: ok",
	}},
	{"blocking commands", []packet{client(
		resp("BLPOP ? 0"), resp("WAIT 1 0"), resp("XREAD COUNT 1 block 0 STREAMS ? $"), resp("XREAD STREAMS block 0"),
		resp("XREADGROUP GROUP block block STREAMS ? >"),
	)}, []string{"> BLPOP blocking", "> WAIT blocking", "> XREAD blocking", "> XREAD", "> XREADGROUP"}},
	{"replication", []packet{
		client(resp("PSYNC a -1")), server("\n\n+FULLRESYNC a 0\r\n\n$EOF:a\r\nREDIS0011\xff", resp("SET ? ?")),
		client("\n", resp("REPLCONF ACK 7")),
	}, []string{"> PSYNC blocking", "< PSYNC: ok", "> REPLCONF ACK blocking", "< REPLCONF ACK: noreply"}},
	{"replication that had begun", []packet{
		client(resp("REPLCONF ACK 7")), server(secret, "\r\n", resp("PING")),
	}, []string{"> REPLCONF ACK blocking", "< REPLCONF ACK: noreply"}},
	{"replies turned off", []packet{
		client(resp("CLIENT REPLY off"), resp("SET ? ?"), resp("CLIENT REPLY on")), server("+OK\r\n"),
		client(resp("CLIENT REPLY skip"), resp("DEL ?"), resp("GET ?")), server("$-1\r\n"),
	}, []string{
		"> CLIENT REPLY blocking", "< CLIENT REPLY: noreply", "> SET blocking", "< SET: noreply", "> CLIENT REPLY", "< CLIENT REPLY: ok",
		"> CLIENT REPLY blocking", "< CLIENT REPLY: noreply", "> DEL blocking", "< DEL: noreply", "> GET", "< GET: miss",
	}},
}

func TestRedis(t *testing.T) { checkConversations(t, redisProtocol, redisConversations) }

func FuzzRedis(f *testing.F) { fuzzParser(f, redisProtocol, redisConversations) }
