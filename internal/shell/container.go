package shell

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"

	"github.com/muesli/cancelreader"
	"golang.org/x/crypto/ssh"
	"mvdan.cc/sh/v3/interp"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// container is the connection to a tool container: SSH over its standard input and output. Unlike the engine's exec,
// SSH starts a program within milliseconds, can stop it, and carries the connections to the lab.
type container struct {
	client    *ssh.Client
	stream    io.Closer
	life      context.Context // done when the container has ended, or should end
	end       context.CancelFunc
	listeners map[string]net.Listener // by the address on the host
	running   sync.WaitGroup
}

// connect connects to the container that open starts for the given public key.
func connect(ctx context.Context, open func(key string) (io.ReadWriteCloser, error)) (*container, error) {
	_, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	signer, err := ssh.NewSignerFromKey(private)
	if err != nil {
		return nil, err
	}
	opened, err := open(string(ssh.MarshalAuthorizedKey(signer.PublicKey())))
	if err != nil {
		return nil, err
	}
	stream := streamConn{stream: opened, close: sync.OnceValue(opened.Close)}
	defer context.AfterFunc(ctx, func() { _ = stream.Close() })()
	conn, channels, requests, err := ssh.NewClientConn(stream, "", &ssh.ClientConfig{
		User: "learner", Auth: []ssh.AuthMethod{ssh.PublicKeys(signer)},
		HostKeyCallback: ssh.InsecureIgnoreHostKey(), // the engine connects the stream to our own container
	})
	if err != nil {
		return nil, errors.Join(err, stream.Close())
	}
	c := &container{client: ssh.NewClient(conn, channels, requests), stream: stream, listeners: map[string]net.Listener{}}
	c.life, c.end = context.WithCancel(context.WithoutCancel(ctx))
	c.running.Go(func() {
		_ = c.client.Wait()
		c.end()
	})
	return c, nil
}

func (c *container) close() {
	c.end()
	_ = c.stream.Close()
	c.running.Wait()
}

// streamConn is a stream with as much of a net.Conn as an SSH client uses.
type streamConn struct {
	net.Conn
	stream io.ReadWriter
	close  func() error
}

func (s streamConn) Read(p []byte) (int, error)  { return s.stream.Read(p) }
func (s streamConn) Write(p []byte) (int, error) { return s.stream.Write(p) }
func (s streamConn) Close() error                { return s.close() }
func (streamConn) LocalAddr() net.Addr           { return &net.TCPAddr{} }
func (streamConn) RemoteAddr() net.Addr          { return &net.TCPAddr{} }

// exitBrokenPipe is the exit code of a program whose output is no longer read.
const exitBrokenPipe = 141

// run runs a program, and returns its exit code as an interp.ExitStatus.
func (c *container) run(ctx context.Context, call interp.HandlerContext, args []string) error {
	session, err := c.client.NewSession()
	if err != nil {
		return fmt.Errorf("run %s in the tool container: %w", args[0], err)
	}
	kill := func() {
		_ = session.Signal(ssh.SIGKILL)
		_ = session.Close()
	}
	defer session.Close()
	defer context.AfterFunc(ctx, kill)()
	terminal, typed := console.Terminal(call.Stdin)
	switch {
	case !readsInput(args):
	case typed:
		stop, err := passKeys(session, terminal)
		if err != nil {
			return fmt.Errorf("pass the terminal to %s: %w", args[0], err)
		}
		defer stop()
		_, _ = fmt.Fprintf(call.Stderr, "note: %s reads what you type, without a prompt. Ctrl-D ends it.\n", args[0])
	default:
		session.Stdin = call.Stdin
	}
	stdout := &pipeWriter{w: call.Stdout, broke: kill}
	session.Stdout, session.Stderr = stdout, call.Stderr
	err = session.Run("exec " + commandLine(args))
	var exit *ssh.ExitError
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case stdout.broken:
		return interp.ExitStatus(exitBrokenPipe)
	case errors.As(err, &exit):
		return interp.ExitStatus(exit.ExitStatus()) // exit codes have eight bits
	case err != nil && !errors.Is(err, io.EOF): // EOF: the program did not read all of its input
		return fmt.Errorf("run %s in the tool container: %w", args[0], err)
	}
	return nil
}

// passKeys sends what the learner types to a program. After stop, the next line is the lesson's again.
func passKeys(session *ssh.Session, terminal *os.File) (stop func(), err error) {
	input, err := session.StdinPipe()
	if err != nil {
		return nil, err
	}
	keys, err := cancelreader.NewReader(terminal)
	if err != nil {
		return nil, err
	}
	var copying sync.WaitGroup
	copying.Go(func() {
		_, _ = io.Copy(input, keys)
		_ = input.Close()
	})
	return func() {
		if keys.Cancel() {
			copying.Wait()
		}
		_ = keys.Close()
	}, nil
}

// commandLine returns a command line for the container's shell.
func commandLine(args []string) string {
	words := make([]string, len(args))
	for i, arg := range args {
		words[i] = quote.ForSh(arg)
	}
	return strings.Join(words, " ")
}

// pipeWriter calls broke when its reader is gone, as head is in `seq 1000000000 | head -1`.
type pipeWriter struct {
	w      io.Writer
	broke  func()
	broken bool
}

func (p *pipeWriter) Write(data []byte) (int, error) {
	n, err := p.w.Write(data)
	if err != nil {
		p.broken = true
		p.broke()
	}
	return n, err
}

// forward listens in the container on the ports of exactly these addresses of the host. Other ports are refused.
func (c *container) forward(published []workspace.Address) {
	wanted := map[string]bool{}
	for _, a := range published {
		if a.Protocol != "udp" {
			wanted[a.Address] = true
		}
	}
	for address, listener := range c.listeners {
		if !wanted[address] {
			_ = listener.Close()
			delete(c.listeners, address)
		}
	}
	for address := range wanted {
		if c.listeners[address] != nil {
			continue
		}
		_, port, _ := net.SplitHostPort(address) // the address is valid
		listener, err := c.client.Listen("tcp", net.JoinHostPort("127.0.0.1", port))
		if err != nil {
			continue // a port below 1024, or one that the lab publishes on two addresses: the others still work
		}
		c.listeners[address] = listener
		c.running.Go(func() {
			for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
				c.running.Go(func() { c.carry(client, address) })
			}
		})
	}
}

// carry connects a client in the container with an address of the host, until both have finished.
func (c *container) carry(client net.Conn, address string) {
	defer client.Close()
	server, err := new(net.Dialer).DialContext(c.life, "tcp", address)
	if err != nil {
		return // the node has just died
	}
	defer server.Close()
	defer context.AfterFunc(c.life, func() { _ = server.Close() })()
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		if half, ok := to.(interface{ CloseWrite() error }); ok {
			_ = half.CloseWrite()
		}
	}
	var sending sync.WaitGroup
	sending.Go(func() { pass(server, client) })
	pass(client, server)
	sending.Wait()
}
