package protocol

import (
	"encoding/binary"
	"strings"
	"testing"
)

// crlf ends each line. A ? stands for the secret.
func crlf(lines ...string) string {
	return strings.ReplaceAll(strings.Join(lines, "\r\n"), "?", secret) + "\r\n"
}

var memcachedConversations = []conversation{
	{"hits and misses", []packet{
		client(crlf("get "+strings.Repeat("? ", 200), "gets ?", "incr ? 1", "delete ?")),
		server(crlf("VALUE ? 0 5", "END\r\n", "VALUE ? 0 6 1", "?", "END", "END", "42", "NOT_FOUND")),
	}, []string{"> GET", "> GETS", "> INCR", "> DELETE", "< GET: hit", "< GETS: miss", "< INCR: ok", "< DELETE: miss"}},
	{"storing", []packet{
		client(crlf("set ? 0 0 7", "get a\r\n", "set ? 0 0 6 noreply", "?", "add ? 0 0 0", "", "delete noreply")),
		server(crlf("STORED", "NOT_STORED", "DELETED")),
	}, []string{"> SET", "> SET blocking", "< SET: noreply", "> ADD", "> DELETE", "< SET: ok", "< ADD: NOT_STORED", "< DELETE: ok"}},
	{"errors", []packet{
		client(crlf("get ?", "?", "touch ?")), server(crlf("SERVER_ERROR ?", "ERROR", "CLIENT_ERROR ?")),
	}, []string{
		"> GET", "> (unknown)", "> TOUCH", "< GET: SERVER_ERROR failed", "< (unknown): ERROR failed", "< TOUCH: CLIENT_ERROR failed",
	}},
	{"statistics", []packet{
		client(crlf("stats")), server(crlf("STAT pid 1")), client(crlf("quit")), server(crlf("END")),
	}, []string{"> STATS", "> QUIT blocking", "< QUIT: noreply", "< STATS: ok"}},
	{"meta commands", []packet{
		client(crlf("ms ? 6 T0", "?", "mg q v", "mg ? v")), server(crlf("HD", "VA 6", "?", "EN")),
	}, []string{"> MS", "> MG", "> MG", "< MS: ok", "< MG: hit", "< MG: miss"}},
	{"quiet meta commands", []packet{
		client(crlf("mg ? v q", "mn")), server(crlf("VA 2", "MN")), client(crlf("version")), server(crlf("MN", "VERSION 1")),
	}, []string{"> MG blocking", "< MG: noreply", "> MN", "> VERSION", "< MN: ok", "< VERSION: ok"}},
}

func memcachedPacket(magic, opcode byte, status uint16, key, value string) string {
	header := make([]byte, memcachedHeaderSize)
	header[0], header[1], header[3] = magic, opcode, byte(len(key))
	binary.BigEndian.PutUint16(header[6:], status)
	binary.BigEndian.PutUint32(header[8:], uint32(len(key+value)))
	return string(header) + key + value
}

var memcachedBinaryConversations = []conversation{
	{"hits, misses and errors", []packet{
		client(memcachedPacket(0x80, 0, 0, secret, ""), memcachedPacket(0x80, 0, 0, secret, ""), memcachedPacket(0x80, 1, 0, secret, secret)),
		server(memcachedPacket(0x81, 0, 0, "", secret), memcachedPacket(0x81, 0, 1, "", ""), memcachedPacket(0x81, 1, 0x82, "", secret)),
	}, []string{"> GET", "> GET", "> SET", "< GET: hit", "< GET: miss", "< SET: SERVER_ERROR failed"}},
	{"quiet commands and statistics", []packet{
		client(memcachedPacket(0x80, 13, 0, secret, ""), memcachedPacket(0x80, 16, 0, "", "")),
		server(memcachedPacket(0x81, 13, 0, secret, secret), memcachedPacket(0x81, 16, 0, "pid", "1")),
		client(memcachedPacket(0x80, 10, 0, "", "")), server(memcachedPacket(0x81, 16, 0, "", ""), memcachedPacket(0x81, 10, 0, "", "")),
	}, []string{"> GETKQ blocking", "< GETKQ: noreply", "> STAT", "> NOOP", "< STAT: ok", "< NOOP: ok"}},
}

func TestMemcached(t *testing.T) {
	checkConversations(t, memcachedProtocol, memcachedConversations)
	checkConversations(t, memcachedBinaryProtocol, memcachedBinaryConversations)
}

func FuzzMemcached(f *testing.F) { fuzzParser(f, memcachedProtocol, memcachedConversations) }

func FuzzMemcachedBinary(f *testing.F) {
	fuzzParser(f, memcachedBinaryProtocol, memcachedBinaryConversations)
}
