package web

import (
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"time"

	"golang.org/x/net/netutil"

	"github.com/ddsctl/ddsctl/lib/network"
)

const (
	maxConnections = 8000 // so that the lab does not run out of file descriptors
	maxHeaderSize  = 16 << 10
	timeout        = 10 * time.Second
)

// Serve serves a page in the background, until stop is called.
func Serve(listener net.Listener, page http.Handler) (stop func()) {
	server := &http.Server{
		Handler: page, ReadTimeout: timeout, WriteTimeout: timeout, MaxHeaderBytes: maxHeaderSize,
		ErrorLog: log.New(io.Discard, "", 0), // the terminal is the projector
	}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(netutil.LimitListener(listener, maxConnections)) })
	return func() {
		_ = server.Close()
		serving.Wait()
	}
}

// URL returns the address at which phones most likely reach a listener.
func URL(listener net.Listener) string {
	address := *listener.Addr().(*net.TCPAddr)
	if address.IP.IsUnspecified() {
		address.IP = net.IPv4(127, 0, 0, 1) // the first slide then says that only this machine can vote
		if all := network.LANAddresses(); len(all) > 0 {
			address.IP = all[0]
		}
	}
	return "http://" + address.String()
}
