package proxy

import (
	"bytes"
	"compress/zlib"
	"io"
	"strings"
)

// This file has the probe of MySQL: the command that `mysqladmin status` sends, which does not touch the session.
//
// mysql2 writes the header of its compressed protocol separately, and a short command after it as it is. If the header
// has passed before the fault began, the server waits for as many bytes as that command has. So the probe is padded to
// this size, and its answer shows whether the connection is compressed.

const (
	mysqlStatistics = "\x09"
	// mysqlCompressedHeader is the size of that header: a packet's own, and the size before compression, or 0.
	mysqlCompressedHeader = mysqlHeader + 3
	// maxPadded is the size of the pieces in which mysql2 compresses.
	maxPadded = 16 << 10
)

// The beginnings of the answers after their first byte, which is their length. ? stands for any byte.
var (
	plainAnswers    = []string{"\x00\x00\x01Uptime: ", "\x00\x00\x01\xff\x17\x04"} // the error: an unknown command
	wrappedAnswers  = []string{"\x00\x00\x01\x00\x00\x00?\x00\x00\x01Uptime: "}
	deflatedAnswers = []string{"\x00\x00\x01?\x00\x00\x78"} // like any short response
)

// resembles reports whether data may begin with one of these answers.
func resembles(data []byte, answers []string) bool {
	const shortest = 9
	for _, answer := range answers {
		agrees := data[0] >= shortest
		for i := 0; agrees && i < len(answer) && 1+i < len(data); i++ {
			agrees = answer[i] == '?' || answer[i] == data[1+i]
		}
		if agrees {
			return true
		}
	}
	return false
}

func measureStatistics(data []byte) int {
	size := mysqlCompressedHeader + int(data[0])
	switch {
	case resembles(data, plainAnswers):
		return mysqlHeader + int(data[0])
	case resembles(data, wrappedAnswers):
		return size
	case resembles(data, deflatedAnswers) && (len(data) < size || inflatesToAnswer(data[mysqlCompressedHeader:size])):
		return size
	}
	return 0
}

func inflatesToAnswer(deflated []byte) bool {
	r, err := zlib.NewReader(bytes.NewReader(deflated))
	if err != nil {
		return false
	}
	beginning := make([]byte, 1+len(plainAnswers[0]))
	_, err = io.ReadFull(r, beginning)
	return err == nil && resembles(beginning, plainAnswers)
}

func (p *mysql) afterStatistics(answer []byte) {
	p.continuedRow, p.responding = false, false
	p.parser.Rejoin()
	p.compressed = !resembles(answer, plainAnswers)
}

// admit is ordered.admit for the command in a packet. It ends the reading if the connection is compressed.
func (p *mysql) admit(h *hit, k mysqlPacket) (*hit, error) {
	if h != nil && !p.sure.Load() {
		body := mysqlStatistics + strings.Repeat(" ", min(k.length, maxPadded)-1)
		p.probe.request = string(mysqlPacketHeader(len(body), 0)) + body
	}
	h, err := p.ordered.admit(h, true)
	if err != nil || !p.compressed {
		return h, err
	}
	if h != nil {
		h.refuse(compressed)
	}
	usedUp := append(mysqlPacketHeader(int(k.size()), 0), 0, 0, 0) // the probe has taken the client's header
	if err := p.requests.insert(usedUp); err != nil {
		return nil, err
	}
	return nil, p.stopAtCompression()
}

// stopAtCompression ends the reading of a connection that was joined behind the header of a compressed packet. The
// rules have seen that command, and would take the link for readable.
func (p *mysql) stopAtCompression() error {
	return p.stopReading(func(r *Rule) { r.Refuse(compressed) })
}
