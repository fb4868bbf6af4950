package incident

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// Other commands reach a session through a socket in the user's folder for locks: one line, and one reply.

// Reply is what a session says to a line.
type Reply struct {
	Text    string // Markdown
	Wrong   bool   // the line was a wrong answer
	Invalid bool   // the line was no answer, and did not count
}

// keyOf returns the name of the lock for the incident in a project.
func keyOf(ctx context.Context, ws *workspace.Workspace, project string) (string, error) {
	client, err := ws.Engine(ctx)
	if err != nil {
		return "", err
	}
	return client.Address() + " " + project + " incident", nil
}

// socketOf returns the path of a socket, which must be short.
func socketOf(key string) string {
	sum := sha256.Sum256([]byte(key))
	return filepath.Join(lock.Dir(), fmt.Sprintf("%x.sock", sum[:4]))
}

// listen opens the socket for the incident in a project. The caller holds its lock.
func listen(ctx context.Context, ws *workspace.Workspace, project string) (net.Listener, error) {
	key, err := keyOf(ctx, ws, project)
	if err != nil {
		return nil, err
	}
	_ = os.Remove(socketOf(key)) // of a process that was killed
	return (&net.ListenConfig{}).Listen(ctx, "unix", socketOf(key))
}

// serve passes on the lines of other commands until ctx ends.
func serve(ctx context.Context, socket net.Listener, requests chan<- request) {
	defer socket.Close()
	defer context.AfterFunc(ctx, func() { _ = socket.Close() })()
	for {
		conn, err := socket.Accept()
		if err != nil {
			return
		}
		exchange(ctx, conn, requests)
	}
}

func exchange(ctx context.Context, conn net.Conn, requests chan<- request) {
	const maxLine, patience = 4096, 2 * time.Second
	defer conn.Close()
	_ = conn.SetReadDeadline(time.Now().Add(patience))
	replies := make(chan Reply, 1)
	r := request{reply: replies}
	if json.NewDecoder(io.LimitReader(conn, maxLine)).Decode(&r.line) != nil {
		return
	}
	select {
	case requests <- r:
	case <-ctx.Done():
		return
	}
	select {
	case reply := <-replies:
		_ = json.NewEncoder(conn).Encode(reply) // the session shows it, too
	case <-ctx.Done():
		if len(replies) > 0 { // the reply that ends the case
			_ = json.NewEncoder(conn).Encode(<-replies)
		}
	}
}

// Send passes a line to the incident that is under way: an answer, Changes, Hint or Reveal.
func Send(ctx context.Context, ws *workspace.Workspace, line string) (reply Reply, err error) {
	running, err := ws.Running(ctx)
	if err != nil {
		return reply, err
	}
	keys := map[string]string{}
	running = slices.DeleteFunc(running, func(l workspace.Lab) bool {
		keys[l.Name], _ = keyOf(ctx, ws, l.Name) // the engine is connected
		held, _, _ := lock.Look(lock.Dir(), keys[l.Name])
		return !held || ws.Named != "" && !l.Matches(ws.Named)
	})
	if len(running) == 0 {
		return reply, hint.Wrap(errors.New("no incident is under way"), "start one with `ddsctl incident`, and let it run")
	}
	lab, err := workspace.Pick(running, ws.Named)
	if err != nil {
		return reply, err
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, "unix", socketOf(keys[lab.Name]))
	if err != nil {
		return reply, hint.Wrap(fmt.Errorf("the incident in %s takes no answers: %w", lab.Name, err), "wait until the users complain")
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if err = json.NewEncoder(conn).Encode(line); err == nil {
		err = json.NewDecoder(conn).Decode(&reply)
	}
	if err != nil {
		return reply, hint.Wrap(fmt.Errorf("the incident in %s did not reply: %w", lab.Name, err), "its own terminal shows why")
	}
	return reply, nil
}
