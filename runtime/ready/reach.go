package ready

import (
	"bufio"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
)

// reach knows the ways to connect to a container's port, and which of them have failed.
type reach struct {
	waiter    *Waiter
	target    Target
	probe     Probe
	container *engine.Container // set after it was inspected
	noDirect  bool
	bridged   bool // leadsTo has accepted the address
	first     int  // index of the command that anyOf tries first
}

// maxBody is the maximum number of bytes of a body that are compared with the pattern.
const maxBody = 1 << 20

// deadEnd is the timeout for connecting to an address. An address without a route often does not respond at all.
const deadEnd = 500 * time.Millisecond

var errNoWay = errors.New("the address cannot be reached from this machine")

// attempt tries the container's own address, then a published port, then the engine's API, then a command in the container.
func (r *reach) attempt(ctx context.Context) error {
	if err := r.inspect(ctx); err != nil {
		return err
	}
	if r.waiter.dialer != nil && !r.noDirect {
		err := r.direct(ctx)
		if !errors.Is(err, errNoWay) {
			return err
		}
	}
	if address, ok := r.published(); ok {
		return r.over(ctx, &net.Dialer{}, address, true)
	}
	if err := r.tunnel(ctx); !errors.Is(err, errNoWay) {
		return err
	}
	return r.inside(ctx)
}

// direct tries the container's own address. It returns errNoWay if another way must be tried.
func (r *reach) direct(ctx context.Context) error {
	address, ok := r.address()
	if !ok {
		return errNoWay
	}
	if !r.bridged && !leadsTo(r.waiter.dialer, address.Addr()) {
		r.noDirect = true
		return errNoWay
	}
	r.bridged = true
	err := r.over(ctx, r.waiter.dialer, address, false)
	r.noDirect = errors.Is(err, errNoWay)
	if r.target.HostNetwork && network.Refused(err) { // the engine's host may be a virtual machine
		return errNoWay
	}
	return err
}

// inspect queries the addresses only once. They can only change after a restart, and then the container has exited
// before.
func (r *reach) inspect(ctx context.Context) error {
	if r.container != nil && !r.target.Restarts {
		return nil
	}
	id := r.target.ID
	if r.target.AddressOf != "" {
		id = r.target.AddressOf
	}
	c, err := r.waiter.engine.InspectContainer(ctx, id)
	if err != nil {
		return err
	}
	r.container = &c
	return nil
}

func (r *reach) address() (netip.AddrPort, bool) {
	if r.target.HostNetwork {
		return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), r.probe.Port), true
	}
	names := make([]string, 0, len(r.container.Addresses))
	for name, address := range r.container.Addresses {
		if address.IsValid() {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return netip.AddrPort{}, false
	}
	slices.Sort(names)
	return netip.AddrPortFrom(r.container.Addresses[names[0]], r.probe.Port), true
}

func (r *reach) published() (netip.AddrPort, bool) {
	for _, p := range r.container.Ports {
		if p.Container == r.probe.Port && (p.Protocol == "tcp" || p.Protocol == "") && p.Host != 0 && !p.Forwarded {
			host := p.HostIP
			if !host.IsValid() || host.IsUnspecified() {
				host = netip.AddrFrom4([4]byte{127, 0, 0, 1})
			}
			return netip.AddrPortFrom(host, p.Host), true
		}
	}
	return netip.AddrPort{}, false
}

// over sends the probe through a connection. proxied means that another program, such as docker-proxy, accepts the
// connection first.
func (r *reach) over(ctx context.Context, dialer Dialer, address netip.AddrPort, proxied bool) error {
	dialing, stop := context.WithTimeout(ctx, deadEnd)
	defer stop()
	conn, err := dialer.DialContext(dialing, "tcp", address.String())
	if err != nil {
		if noWay(err) && ctx.Err() == nil {
			return fmt.Errorf("%w: %w", errNoWay, err)
		}
		return err
	}
	defer conn.Close()
	// The end of the attempt unblocks pending operations on the connection.
	defer context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })()
	if r.probe.Kind == HTTP {
		return r.http(ctx, conn, address)
	}
	if proxied {
		return stays(conn)
	}
	return nil
}

func noWay(err error) bool {
	var timeout net.Error
	return network.Unreachable(err) ||
		errors.Is(err, context.DeadlineExceeded) || errors.As(err, &timeout) && timeout.Timeout()
}

// stays reports whether a proxied connection is still open after a moment: docker-proxy accepts it first and closes it
// if the container does not accept.
func stays(conn net.Conn) error {
	if err := conn.SetReadDeadline(time.Now().Add(50 * time.Millisecond)); err != nil {
		return err
	}
	_, err := conn.Read(make([]byte, 1))
	if err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
		return nil
	}
	return fmt.Errorf("the connection was closed immediately: %w", err)
}

var errNoHTTP = errors.New("no valid HTTP response")

func (r *reach) http(ctx context.Context, conn io.ReadWriter, address netip.AddrPort) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address.String()+r.probe.path(), nil)
	if err != nil {
		return err
	}
	if r.probe.Host != "" {
		request.Host = r.probe.Host
	}
	request.Header.Set("User-Agent", reqkind.OwnUserAgent)
	request.Close = true
	if err := request.Write(conn); err != nil {
		return err
	}
	response, err := http.ReadResponse(bufio.NewReader(conn), request)
	if _, ofNetwork := errors.AsType[net.Error](err); ofNetwork || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%w: %w", errNoHTTP, err)
	}
	if err != nil { // it quotes the malformed line
		return r.target.quote(errNoHTTP, err.Error(), 120)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxBody))
	if err != nil && r.probe.Pattern != "" {
		return err
	}
	return r.judge(response.StatusCode, body)
}

func (r *reach) judge(status int, body []byte) error {
	if !r.probe.wantsStatus(status) {
		return r.target.quote(fmt.Errorf("status %d", status), string(body[:min(len(body), 400)]), 80)
	}
	if r.probe.Pattern == "" {
		return nil
	}
	matched, err := regexp.Match(r.probe.Pattern, body)
	if err != nil {
		return err
	}
	if !matched {
		return fmt.Errorf("status %d, and the body does not match %q", status, r.probe.Pattern)
	}
	return nil
}

// inside probes from within the container if it cannot be reached from outside: it reads the kernel's table of
// listening sockets, or uses curl, wget or bash. ddsctl's own image has neither cat nor a shell, but it contains ddsctl.
func (r *reach) inside(ctx context.Context) error {
	port := strconv.Itoa(int(r.probe.Port))
	if r.probe.Kind == TCP {
		// If the kernel has no IPv6, cat fails after it has printed the rest.
		table, err := r.anyOf(ctx, []string{"cat", "/proc/net/tcp", "/proc/net/tcp6"}, []string{"/ddsctl", "node", "listening"})
		if err != nil {
			return err
		}
		addresses := listeners(table, r.probe.Port)
		if len(addresses) == 0 {
			return fmt.Errorf("nothing is listening on port %s", port)
		}
		if !r.target.HostNetwork && !slices.ContainsFunc(addresses, reachable) {
			return fmt.Errorf("port %s is open only on localhost, where other containers cannot reach it", port)
		}
		return nil
	}
	url := "http://127.0.0.1:" + port + r.probe.path()
	seconds := strconv.Itoa(max(1, int(r.probe.attempt().Seconds())))
	const script = `if command -v curl >/dev/null; then exec curl -sS -i --http1.1 --max-time "$2" "$1"; fi; ` +
		`if command -v wget >/dev/null; then exec wget -q -S -T "$2" -O - "$1" 2>&1; fi; ` +
		`exec timeout "$2" bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" && printf "GET %s HTTP/1.0\r\nHost: 127.0.0.1:%s\r\n\r\n" "$1" "$0" >&3 && cat <&3' "$3" "$4"`
	fetch := []string{"/ddsctl", "node", "fetch", "--any-status", "--print", "response", "--timeout", seconds + "s", url}
	answer, err := r.anyOf(ctx, []string{"/bin/sh", "-c", script, "probe", url, seconds, port, r.probe.path()}, fetch)
	if err != nil {
		return err
	}
	status, body, ok := parseAnswer(answer)
	if !ok {
		return r.target.quote(errNoHTTP, answer, 120)
	}
	return r.judge(status, []byte(body))
}

// anyOf returns the output of the first command that exists in the container, whatever its exit code is. The next
// call starts with that command, because each attempt to start one is slow in a cluster.
func (r *reach) anyOf(ctx context.Context, commands ...[]string) (string, error) {
	var failed error
	for range commands {
		var out limited
		code, err := r.waiter.engine.Exec(ctx, r.target.ID, engine.ExecSpec{Command: commands[r.first], Stdout: &out, Stderr: &out})
		if err == nil && code != notExecutable && code != notFound {
			return out.String(), nil
		}
		// Some engines return an error if a program does not exist.
		failed = err
		if ctx.Err() != nil {
			break
		}
		r.first = (r.first + 1) % len(commands)
	}
	if failed != nil {
		return "", fmt.Errorf("port %d is neither reachable nor published, and cannot be checked from inside the container: %w", r.probe.Port, failed)
	}
	return "", fmt.Errorf("port %d is neither reachable nor published, and the image has no shell to check it from inside: "+
		"publish the port, or add a healthcheck to the service", r.probe.Port)
}

// Exit codes of shells and container engines for a command that does not exist or cannot be executed.
const (
	notExecutable = 126
	notFound      = 127
)

// listeners returns the addresses that listen on a port. It reads the table of proc(5), net/tcp: local address as
// HEX:PORT in the second column, 0A (LISTEN) in the fourth.
func listeners(table string, port uint16) (addresses []netip.Addr) {
	suffix := fmt.Sprintf(":%04X", port)
	for line := range strings.Lines(table) {
		columns := strings.Fields(line)
		if len(columns) < 4 || columns[3] != "0A" {
			continue
		}
		if digits, ok := strings.CutSuffix(columns[1], suffix); ok {
			addresses = append(addresses, kernelAddress(digits))
		}
	}
	return addresses
}

// kernelAddress parses an address as a little-endian kernel prints it, in words of four bytes.
func kernelAddress(digits string) netip.Addr {
	raw, _ := hex.DecodeString(digits) // other text gives the zero address
	for word := range slices.Chunk(raw, 4) {
		slices.Reverse(word)
	}
	address, _ := netip.AddrFromSlice(raw)
	return address
}

// reachable reports whether other containers can connect to a socket that listens on an address.
func reachable(address netip.Addr) bool { return !address.Unmap().IsLoopback() }

// parseAnswer extracts the last status line and the body from the output of curl or wget.
func parseAnswer(text string) (status int, body string, ok bool) {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		words := strings.Fields(line)
		if len(words) < 2 || !strings.HasPrefix(words[0], "HTTP/") {
			continue
		}
		code, err := strconv.Atoi(words[1])
		if err != nil || code < 100 || code > 599 {
			continue
		}
		status, ok = code, true
		body = behindHeaders(lines[i+1:])
	}
	return status, body, ok
}

func behindHeaders(lines []string) string {
	for i, line := range lines {
		trimmed := strings.TrimSpace(line)
		if trimmed == "" {
			return strings.Join(lines[i+1:], "\n")
		}
		// wget prints no empty line; it indents the headers instead.
		if !strings.HasPrefix(line, " ") && !strings.Contains(trimmed, ": ") {
			return strings.Join(lines[i:], "\n")
		}
	}
	return ""
}
