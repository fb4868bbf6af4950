//go:build linux

package nft

import (
	"fmt"

	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"
)

// originalPort is the port that the caller has asked for, before the engine translated a published one.
var originalPort = field{"ct original proto-dst", 4, func(register uint32) expr.Any {
	return &expr.Ct{Key: expr.CtKeyPROTODST, Register: register}
}}

// originalAddress is the address that belongs to originalPort.
func (f family) originalAddress() field {
	return field{"ct original daddr", f.addressLen(), func(register uint32) expr.Any {
		return &expr.Ct{Key: expr.CtKeyDST, Register: register}
	}}
}

func (f family) ttl() field {
	text, offset := "ip ttl", uint32(8)
	if f.v6 {
		text, offset = "ip6 hoplimit", 7
	}
	return field{text, 4, func(register uint32) expr.Any {
		return &expr.Payload{DestRegister: register, Base: expr.PayloadBaseNetworkHeader, Offset: offset, Len: 1}
	}}
}

func hasPort(port field, number uint16) Statement { return ports(port, expr.CmpOpEq, "==", number) }

// hasInterface compares the beginning of an interface's name.
func hasInterface(which expr.MetaKey, op expr.CmpOp, prefix string) Statement {
	word := map[expr.MetaKey]string{expr.MetaKeyIIFNAME: "iifname", expr.MetaKeyOIFNAME: "oifname"}[which]
	sign := map[expr.CmpOp]string{expr.CmpOpEq: "==", expr.CmpOpNeq: "!="}[op]
	return Statement{fmt.Sprintf(`%s %s "%s*"`, word, sign, prefix), []expr.Any{
		&expr.Meta{Key: which, Register: firstRegister}, compare(op, []byte(prefix)),
	}}
}

// isReply matches the packets from the side that has not opened the connection.
func isReply() Statement {
	return Statement{"ct direction reply", []expr.Any{
		&expr.Ct{Key: expr.CtKeyDIRECTION, Register: firstRegister}, equal([]byte{1}),
	}}
}

func rejectWithReset() Statement {
	return Statement{"reject with tcp reset", []expr.Any{&expr.Reject{Type: unix.NFT_REJECT_TCP_RST}}}
}

// rejectAsUnreachable answers with ICMP's "port unreachable", which programs see as a refused connection.
func (f family) rejectAsUnreachable() Statement {
	code := uint8(3)
	if f.v6 {
		code = 4
	}
	return Statement{"reject", []expr.Any{&expr.Reject{Type: unix.NFT_REJECT_ICMP_UNREACH, Code: code}}}
}
