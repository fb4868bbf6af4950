package proxy_test

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// dialect generates the conversations of a protocol in which responses have the order of their requests.
type dialect struct {
	protocol, operation string
	// begin returns the opening of a connection, and a function that returns its further exchanges.
	begin func(c chance, lookalike string) (opening []exchange, next func(i int, selected bool) exchange)
	// own has the responses to the requests that the proxy may add between two others, and inBatch to those that
	// it may add between any two messages.
	own, inBatch map[string]string
	// selected and other are requests that also occur in payloads, with and without the operation.
	selected, other string
	// cutAt is the beginning of such a request, if it is not the whole. A leading ? stands for any byte.
	cutAt string
}

var dialects = map[string]dialect{
	"http": {protocol: "http", operation: "/hit/*", begin: beginHTTP, other: httpLookalike,
		selected: "POST /hit/inner HTTP/1.1\r\nHost: b\r\nContent-Length: 0\r\n\r\n"},
	"redis": {protocol: "redis", operation: "APPEND", begin: beginRedis, other: redisLookalike,
		selected: redisArray("APPEND", "inner", "y"),
		own:      map[string]string{redisArray("PING"): "+PONG\r\n"}},
	"postgresql": {protocol: "postgresql", operation: "INSERT", begin: beginPostgres, other: pgLookalike,
		selected: pgMessage('Q', "INSERT inner\x00"),
		inBatch:  map[string]string{pgProbe: pgAnswer}},
	"mysql": {protocol: "mysql", operation: "UPDATE", begin: beginMySQL, cutAt: "?\x00\x00\x00\x03",
		selected: myPackets(0, "\x03UPDATE inner"), other: myLookalike,
		own: map[string]string{
			myPackets(0, "\x03"+mysqlRollback):         myPackets(1, mysqlOK),
			myPackets(0, "\x03\x00\x01"+mysqlRollback): myPackets(1, "\xff\x28\x04#42000syntax"),
		}},
}

// payload returns text, bytes without a pattern as after compression, or copies of a message of the protocol.
func (c chance) payload(lookalike string) string {
	size := c.IntN(pick(c, 10, 10, 100, 100, 1000, 20_000))
	if c.oneIn(300) {
		size = 1<<20 + c.IntN(100_000) // more than the proxy keeps
	}
	switch c.IntN(3) {
	case 0:
		return strings.Repeat("y", size)
	case 1:
		return strings.Repeat(lookalike, 1+size/100)
	}
	data := make([]byte, 0, size+8)
	for len(data) < size {
		data = binary.LittleEndian.AppendUint64(data, c.Uint64())
	}
	return string(data[:size])
}

const httpLookalike = "GET /inner HTTP/1.1\r\nHost: b\r\n\r\n"

// httpBody returns the end of a head, and a body with a length or in chunks.
func httpBody(c chance, body string) string {
	if c.oneIn(2) {
		return fmt.Sprintf("Content-Length: %d\r\n\r\n%s", len(body), body)
	}
	text := "Transfer-Encoding: chunked\r\n\r\n"
	for chunk := range slices.Chunk([]byte(body), 1+len(body)/2) {
		text += fmt.Sprintf("%x\r\n%s\r\n", len(chunk), chunk)
	}
	return text + "0\r\n\r\n"
}

func beginHTTP(c chance, lookalike string) ([]exchange, func(int, bool) exchange) {
	return nil, func(i int, selected bool) exchange {
		const status = "HTTP/1.1 200 OK\r\n"
		method, path := pick(c, "GET", "POST", "POST", "HEAD"), map[bool]string{false: "other", true: "hit"}[selected]
		request := fmt.Sprintf("%s /%s/%d HTTP/1.1\r\nHost: b\r\n", method, path, i)
		response := fmt.Sprintf("ETag: %d\r\nContent-Encoding: gzip\r\n", i)
		failure := "HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain; charset=utf-8\r\n" +
			"Content-Length: 2\r\nConnection: close\r\n\r\n"
		if method == "POST" {
			request += httpBody(c, c.payload(lookalike))
		} else {
			request += "\r\n"
		}
		if method == "HEAD" {
			response += "Content-Length: 70\r\n\r\n"
		} else {
			response += httpBody(c, c.payload("HTTP/1.1 204 No Content\r\n\r\n"))
			failure += errorBody
		}
		return exchange{
			request: request, response: status + response, selected: selected,
			faulty: []string{failure, status + "Connection: close\r\n" + response},
		}
	}
}

const redisLookalike = "*2\r\n$3\r\nGET\r\n$5\r\ninner\r\n"

func redisArray(words ...string) string {
	text := fmt.Sprintf("*%d\r\n", len(words))
	for _, word := range words {
		text += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
	}
	return text
}

func beginRedis(c chance, lookalike string) ([]exchange, func(int, bool) exchange) {
	return nil, func(i int, selected bool) exchange {
		name, key := pick(c, "SET", "RPUSH", "BRPOP"), fmt.Sprint("key:", i)
		if selected {
			name = "APPEND"
		}
		if !selected && c.oneIn(5) {
			return exchange{
				request:  redisArray("MULTI") + redisArray("SET", key, "y") + redisArray("EXEC"),
				response: "+OK\r\n+QUEUED\r\n*1\r\n+OK\r\n",
			}
		}
		var blocked time.Duration
		if name == "BRPOP" {
			blocked = pick(c, 0, 3*time.Second, 40*time.Second)
		}
		return exchange{
			work: blocked, request: redisArray(name, key, c.payload(lookalike)), selected: selected,
			response: pick(c, fmt.Sprintf(":%d\r\n", i), "-ERR "+key+"\r\n", "%1\r\n+"+key+"\r\n_\r\n",
				redisArray(key, c.payload(pick(c, "+OK\r\n$9999\r\n", "+PONG\r\n", "+QUEUED\r\n")))),
			faulty: []string{"-ERR " + errorBody + "\r\n"},
		}
	}
}

func pgMessage(kind byte, body string) string {
	return string(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(body)+4))) + body
}

const pgMissing = "ddsctl_injected_error"

var pgLookalike, pgReady = pgMessage('Q', "SELECT inner\x00"), pgMessage('Z', "I")

var pgProbe = strings.Repeat(pgMessage('C', "S"+pgMissing+"\x00"), 7) + pgMessage('H', "")

var pgAnswer = strings.Repeat(pgMessage('3', ""), 7)

// pgFailing is a statement that fails, with a Flush instead of a Sync.
var pgFailing = pgMessage('P', "\x00SELECT 1/0\x00\x00\x00") + pgMessage('B', "\x00\x00") +
	pgMessage('E', "\x00\x00\x00\x00\x00") + pgMessage('H', "")

func pgError(state, text string) string {
	return pgMessage('E', "SERROR\x00VERROR\x00C"+state+"\x00M"+text+"\x00\x00")
}

func beginPostgres(c chance, lookalike string) ([]exchange, func(int, bool) exchange) {
	startup := pgMessage(0, "\x00\x03\x00\x00user\x00lab\x00\x00")[1:]
	opening := []exchange{{request: startup, response: pgMessage('R', "\x00\x00\x00\x00") + pgReady}}
	execute := func(portal string) string { return pgMessage('E', portal+"\x00\x00\x00\x00\x00") }
	prepare := func(text, value string) string {
		return pgMessage('P', "\x00"+text+"\x00\x00\x00") + pgMessage('B', "\x00\x00"+value)
	}
	prepared, sync := pgMessage('1', "")+pgMessage('2', ""), pgMessage('S', "")
	return opening, func(i int, selected bool) exchange {
		verb := map[bool]string{false: "SELECT", true: "INSERT"}[selected]
		text := fmt.Sprintf("%s %d", verb, i)
		result := pgMessage('D', c.payload(pick(c, pgReady, pgAnswer))) + pgMessage('C', text+"\x00")
		if c.oneIn(6) {
			result = pgError("22012", text)
		}
		var before string // the responses to the messages before the execution
		comment := " -- " + strings.Repeat("y", c.IntN(10_000))
		e := exchange{request: pgMessage('Q', text+comment+"\x00"), selected: selected}
		e.replaced[0] = pgMessage('Q', "SELECT "+pgMissing+"\x00")
		if !c.oneIn(3) {
			batch := prepare(text, c.payload(lookalike))
			before = prepared
			if c.oneIn(2) {
				batch = prepare(fmt.Sprint("BEGIN -- ", i), "") + execute("") + batch
				before += pgMessage('C', "BEGIN\x00") + prepared
			}
			e.request, e.replaced[0] = batch+execute("")+sync, batch+execute(pgMissing)+sync
		}
		e.response, e.replaced[1] = before+result+pgReady, before+pgError("42703", pgMissing)+pgReady
		e.faulty = []string{before + pgError("40P01", errorBody) + pgReady}
		if before != "" && c.oneIn(4) {
			e.request, e.response, e.faulty = pgFailing+e.request, prepared+pgError("22012", text)+pgReady, nil
			e.replaced = [2]string{pgFailing + e.replaced[0], e.response}
		}
		if !selected {
			e.replaced = [2]string{}
		}
		return e
	}
}

// myPackets frames bodies as packets of MySQL, numbered from a first one.
func myPackets(sequence byte, bodies ...string) string {
	const maxPacket = 1<<24 - 1
	var text []byte
	for _, body := range bodies {
		for size := maxPacket; size == maxPacket; sequence++ {
			size = min(len(body), maxPacket)
			text = append(binary.LittleEndian.AppendUint32(text, uint32(size)|uint32(sequence)<<24), body[:size]...)
			body = body[size:]
		}
	}
	return string(text)
}

// myCompressed wraps packets in the compressed protocol, which leaves short ones as they are.
func myCompressed(sequence byte, packets string) string {
	if len(packets) < 100 {
		return myPackets(sequence, packets)[:4] + "\x00\x00\x00" + packets
	}
	var packed bytes.Buffer
	w, _ := zlib.NewWriterLevel(&packed, zlib.HuffmanOnly)
	io.WriteString(w, packets)
	w.Close()
	return myPackets(sequence, packed.String())[:4] + myPackets(0, packets)[:3] + packed.String()
}

var myLookalike = myPackets(0, "\x03SELECT inner")

func beginMySQL(c chance, lookalike string) ([]exchange, func(int, bool) exchange) {
	const column, eof, end = "\x03def\x00\x00\x00\x01a", "\xfe\x00\x00\x02\x00", "\xfe\x00\x00\x02\x00\x00\x00"
	compressed, query := c.oneIn(5), pick(c, "\x03", "\x03\x00\x01")
	capabilities := map[bool]string{false: "\x00\x02\x00\x00", true: "\x20\x02\x00\x00"}[compressed]
	opening := []exchange{
		{response: myPackets(0, "\x0a8.4.0\x00012345678901234567890")},
		{request: myPackets(1, capabilities+"root"), response: myPackets(2, mysqlOK)},
	}
	return opening, func(i int, selected bool) exchange {
		text := fmt.Sprintf("%s t%d WHERE a = '", map[bool]string{false: "DELETE FROM", true: "UPDATE"}[selected], i)
		if !compressed || c.oneIn(3) {
			text += c.payload(lookalike)
		}
		row := "\x01" + c.payload(myPackets(1, pick(c, mysqlOK, "Uptime: 7  Threads: 1")))
		if !compressed && c.oneIn(1000) {
			row += strings.Repeat("y", 1<<24) // more than one packet
		}
		ok := "\x00" + string(rune(i)) + "\x00\x02\x00\x00\x00"
		e := exchange{request: myPackets(0, query+text), selected: selected, response: myPackets(1, pick(c,
			[]string{ok}, []string{"\xff\x26\x04#23000" + text[:10]}, []string{"\x01", column, eof, row, row, eof},
			[]string{"\x01", column, row, end}, []string{"\x00\x00\x00\x0a\x00\x00\x00", ok})...)}
		e.faulty = []string{myPackets(1, "\xff\xbd\x04#40001"+errorBody)}
		if selected { // the probe has the size of the request
			e.replaced[0] = myPackets(0, "\x09"+strings.Repeat(" ", min(len(query+text), 16<<10)-1))
			e.replaced[1] = myPackets(1, "Uptime: 7"+strings.Repeat("  Threads: 1", 1+c.IntN(12)))
		}
		if compressed && selected {
			e.replaced = [2]string{myCompressed(0, e.replaced[0]), myCompressed(1, e.replaced[1])}
		}
		if compressed {
			e.request, e.response = myCompressed(0, e.request), myCompressed(1, e.response)
		}
		return e
	}
}
