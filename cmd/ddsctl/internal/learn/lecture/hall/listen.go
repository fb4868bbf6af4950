package hall

import (
	"io"
	"log"
	"net"
	"net/http"
	"regexp"
	"sync"
	"time"

	"golang.org/x/net/netutil"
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
		devices, _ := net.Interfaces() // without any, the screen says that only this machine can vote
		address.IP = roomAddress(devices, (*net.Interface).Addrs)
	}
	return "http://" + address.String()
}

// virtual matches the devices of container engines and virtual machines.
var virtual = regexp.MustCompile(`(?i)^(docker|br-|bridge|podman|cni|virbr|veth|vmnet|vmware|vbox|virtualbox)`)

// roomAddress returns the first IPv4 address that is neither a VPN's nor a virtual device's, or else 127.0.0.1.
func roomAddress(devices []net.Interface, addressesOf func(*net.Interface) ([]net.Addr, error)) net.IP {
	for _, d := range devices {
		if d.Flags&net.FlagRunning == 0 || d.Flags&net.FlagPointToPoint != 0 || virtual.MatchString(d.Name) {
			continue
		}
		addresses, _ := addressesOf(&d) // the next device may do
		for _, a := range addresses {
			if network, ok := a.(*net.IPNet); ok && network.IP.To4() != nil && network.IP.IsGlobalUnicast() {
				return network.IP
			}
		}
	}
	return net.IPv4(127, 0, 0, 1)
}
