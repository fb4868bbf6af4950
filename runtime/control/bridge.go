package control

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/network"
)

// bridgeTimeout is how long Bridge waits for the helper's socket. A helper that has just started may not have opened it
// yet.
const bridgeTimeout = 5 * time.Second

// Bridge connects stdin and stdout to the helper's socket at path until one of the sides closes or ctx is done. `ddsctl
// node dial` runs it inside the helper. A read from stdin that cannot be interrupted may outlive the call, so the
// program should exit right after it returns.
func Bridge(ctx context.Context, path string, stdin io.Reader, stdout io.Writer) error {
	conn, err := connect(ctx, path)
	if err != nil {
		return err
	}
	defer conn.Close()
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	defer stop()

	go func() {
		_, _ = io.Copy(conn, stdin)
		_ = conn.CloseWrite() // the helper then ends the session, which ends the copy below
	}()
	if _, err := io.Copy(stdout, conn); err != nil && ctx.Err() == nil && !errors.Is(err, net.ErrClosed) {
		return fmt.Errorf("relay the control stream: %w", err)
	}
	return nil
}

func connect(ctx context.Context, path string) (*net.UnixConn, error) {
	limited, cancel := context.WithTimeout(ctx, bridgeTimeout)
	defer cancel()
	again := time.NewTicker(10 * time.Millisecond)
	defer again.Stop()
	for {
		var dialer net.Dialer
		conn, err := dialer.DialContext(ctx, "unix", path)
		if err == nil {
			return conn.(*net.UnixConn), nil
		}
		// The socket does not exist yet, or a killed helper left it behind and a new helper may be starting.
		if !errors.Is(err, syscall.ENOENT) && !network.Refused(err) {
			return nil, fmt.Errorf("connect to the helper's control socket: %w", err)
		}
		select {
		case <-limited.Done():
			err = fmt.Errorf("no helper is listening on %s: %w", path, err)
			return nil, hint.Wrap(err, "look at the helper's log: run `docker logs` on the container with the label ddsctl.helper")
		case <-again.C:
		}
	}
}
