package protocol

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"

	"github.com/ddsctl/ddsctl/lib/network"
)

// The kinds of errors. Every HTTP status of 400 or above has its own kind, such as status_404 or status_503.
const (
	KindTimeout     = "timeout"     // no response before the timeout
	KindRefused     = "refused"     // no process is listening
	KindReset       = "reset"       // the connection was reset
	KindEOF         = "eof"         // the connection was closed before the response
	KindUnreachable = "unreachable" // no route to the host or its network
	KindDNS         = "dns"         // the name does not resolve
	KindTLS         = "tls"         // TLS handshake or certificate
	KindProtocol    = "protocol"    // the response violates the protocol or does not match the request
	KindServer      = "server"      // the server returned an error
	KindBody        = "body"        // the response body does not contain the expected text
	KindFiles       = "open_files"  // this process may not open more files, and therefore no more connections
	KindPorts       = "ports"       // this machine has no free port for another connection
	KindCanceled    = "canceled"    // the run ended before the response arrived
	KindOther       = "other"
)

// Failure is an error that knows its own kind.
type Failure struct {
	Kind   string
	Text   string
	broken bool
}

func (f *Failure) Error() string { return f.Text }

// outcome is an error of a library, with its kind and its effect on the connection.
type outcome struct {
	err    error
	broken bool
}

func (o *outcome) Error() string { return o.err.Error() }
func (o *outcome) Unwrap() error { return o.err }

// garbled returns the error for a response that violates the protocol. The connection cannot be used afterwards,
// because the rest of its data cannot be understood.
func garbled(format string, args ...any) error {
	return &Failure{Kind: KindProtocol, Text: fmt.Sprintf(format, args...), broken: true}
}

// refusal is an error that the server returned. The connection can still be used.
func refusal(text string) error { return &Failure{Kind: KindServer, Text: text} }

// Broken reports whether the connection cannot be used after err.
func Broken(err error) bool {
	if failure, ok := errors.AsType[*Failure](err); ok {
		return failure.broken
	}
	if told, ok := errors.AsType[*outcome](err); ok {
		return told.broken
	}
	return true
}

// KindOf returns the kind of an error.
func KindOf(err error) string {
	var (
		failure *Failure
		dns     *net.DNSError
		timeout interface{ Timeout() bool }
	)
	switch {
	case errors.As(err, &failure):
		return failure.Kind
	case errors.As(err, &dns):
		return KindDNS
	case errors.Is(err, os.ErrDeadlineExceeded), errors.Is(err, context.DeadlineExceeded), errors.Is(err, syscall.ETIMEDOUT):
		return KindTimeout
	case errors.Is(err, context.Canceled), errors.Is(err, net.ErrClosed):
		return KindCanceled
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		return KindFiles
	case network.NoPort(err):
		return KindPorts
	case network.Refused(err):
		return KindRefused
	case network.Reset(err):
		return KindReset
	case network.Unreachable(err):
		return KindUnreachable
	case isTLS(err):
		return KindTLS
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, ErrStale), errors.Is(err, ErrLeaving):
		return KindEOF
	case errors.As(err, &timeout) && timeout.Timeout():
		return KindTimeout
	}
	return KindOther
}

// Text describes an error for a report. Errors of the network that name no cause are explained.
func Text(err error) string {
	text := err.Error()
	var operation *net.OpError
	switch kind := KindOf(err); {
	case kind == KindTimeout && errors.As(err, &operation) && operation.Addr != nil && operation.Op != "dial":
		return "no response from " + operation.Addr.String() + " before the timeout"
	case kind == KindFiles:
		return "this process may not open more files or connections: raise the limit with ulimit -n (" + text + ")"
	case kind == KindPorts:
		return "this machine has no free port for another connection, because ended connections keep theirs for a minute (" + text + ")"
	}
	return text
}

func isTLS(err error) bool {
	var (
		verify  *tls.CertificateVerificationError
		record  tls.RecordHeaderError
		alert   tls.AlertError
		unknown x509.UnknownAuthorityError
		host    x509.HostnameError
		invalid x509.CertificateInvalidError
	)
	if errors.As(err, &verify) || errors.As(err, &record) || errors.As(err, &alert) || errors.As(err, &unknown) ||
		errors.As(err, &host) || errors.As(err, &invalid) {
		return true
	}
	var handshake *handshakeError
	return errors.As(err, &handshake) && !errors.Is(err, io.EOF)
}
