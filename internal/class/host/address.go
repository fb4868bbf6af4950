package host

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/lib/network"
)

// listenAddress returns the address to listen on. Without TLS, tokens and grades leave this machine only on request.
func (c Config) listenAddress() string {
	switch {
	case c.Listen != "":
		return c.Listen
	case c.Plain:
		return "127.0.0.1:8443"
	}
	return ":8443"
}

// identity sets the server's addresses, its certificate, and the pin of its authority.
func (c Config) identity(listener net.Listener, options *server.Options) error {
	hosts := hosts(listener.Addr())
	_, port, err := net.SplitHostPort(listener.Addr().String())
	if err != nil {
		return err
	}
	scheme := "https"
	if c.Plain {
		scheme = "http"
	}
	base := c.URL
	if base == "" {
		base = scheme + "://" + net.JoinHostPort(hosts[0], port)
	}
	u, err := url.Parse(base)
	if err != nil {
		return err
	}
	options.URLs = []string{u.Scheme + "://" + u.Host}
	switch {
	case c.Plain:
	case c.CertFile != "":
		pair, err := tls.LoadX509KeyPair(c.CertFile, c.KeyFile)
		if err != nil {
			return fmt.Errorf("read the certificate: %w", err)
		}
		options.Certificate = &pair
	default:
		// The pin identifies the server at every address, so students' programs may try them all.
		for _, h := range hosts {
			if one := scheme + "://" + net.JoinHostPort(h, port); !slices.Contains(options.URLs, one) && (!local(h) || local(hosts[0])) {
				options.URLs = append(options.URLs, one)
			}
		}
		if !slices.Contains(hosts, u.Hostname()) {
			hosts = append(hosts, u.Hostname())
		}
		own, pin, err := secret.OwnCertificate(filepath.Join(c.Data, "tls"), hosts, time.Now())
		if err != nil {
			return err
		}
		options.Certificate, options.Pin = &own, pin
	}
	return nil
}

// local reports whether a host is this machine only.
func local(host string) bool {
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}

// hosts returns the names and addresses at which this machine may be reached through a listener. The first is the best
// one for students.
func hosts(listening net.Addr) []string {
	address, ok := listening.(*net.TCPAddr)
	if ok && !address.IP.IsUnspecified() {
		list := []string{address.IP.String()}
		if address.IP.IsLoopback() {
			list = append(list, "localhost")
		}
		return list
	}

	var list []string
	for _, ip := range network.LANAddresses() {
		list = append(list, ip.String())
	}
	if name, err := os.Hostname(); err == nil {
		list = append(list, name)
		if !strings.Contains(name, ".") {
			list = append(list, name+".local") // found by multicast DNS, whatever address the machine has
		}
	}

	others, _ := net.InterfaceAddrs() // containers and virtual machines on this machine can use them
	for _, a := range others {
		subnet, ok := a.(*net.IPNet)
		if ok && !subnet.IP.IsLinkLocalUnicast() && !slices.Contains(list, subnet.IP.String()) {
			list = append(list, subnet.IP.String())
		}
	}
	return append(list, "localhost")
}
