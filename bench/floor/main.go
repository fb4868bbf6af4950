// Command floor sends only the requests without which no program can start or remove the Redis containers of
// bench/up.sh. It reads no file, checks nothing, does not wait for readiness, and kills containers instead of stopping
// them. Its time is therefore the engine's own. With the argument helpers, two more containers stand in for the wire
// and the client.
//
//	floor up|down NAME CONTAINERS [helpers]
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sync/errgroup"
)

func main() {
	socket := strings.TrimPrefix(cmp.Or(os.Getenv("DOCKER_HOST"), "/var/run/docker.sock"), "unix://")
	client := &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", socket)
	}}}
	if err := run(context.Background(), client, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, client *http.Client, args []string) error {
	if len(args) < 3 || args[0] != "up" && args[0] != "down" {
		return errors.New("usage: floor up|down NAME CONTAINERS [helpers]")
	}
	count, err := strconv.Atoi(args[2])
	if err != nil {
		return fmt.Errorf("read the number of containers: %w", err)
	}
	p := project{client: client, name: args[1], networks: slices.Repeat([]string{args[1]}, max(count, 0))}
	if slices.Contains(args[3:], "helpers") {
		p.networks = append([]string{"host", p.name}, p.networks...)
	}
	if args[0] == "up" {
		return p.up(ctx)
	}
	return p.down(ctx)
}

// project is a network with containers.
type project struct {
	client   *http.Client
	name     string
	networks []string // of each container
}

// container is the service of bench/up.sh, with a placeholder for its network. Redis opens no port, because one
// container is in the host's network.
const container = `{"Image":"ddsctl/redis","Cmd":["--port","0","--unixsocket","/data/socket"],"HostConfig":{"NetworkMode":%q,"ReadonlyRootfs":true,"CapDrop":["ALL"],"Memory":67108864}}`

func (p project) up(ctx context.Context) error {
	if err := p.send(ctx, http.MethodPost, "/networks/create", fmt.Sprintf(`{"Name":%q}`, p.name)); err != nil {
		return err
	}
	return p.each(func(name, network string) error {
		if err := p.send(ctx, http.MethodPost, "/containers/create?name="+name, fmt.Sprintf(container, network)); err != nil {
			return err
		}
		return p.send(ctx, http.MethodPost, "/containers/"+name+"/start", "")
	})
}

func (p project) down(ctx context.Context) error {
	err := p.each(func(name, _ string) error {
		return p.send(ctx, http.MethodDelete, "/containers/"+name+"?force=1&v=1", "")
	})
	return errors.Join(err, p.send(ctx, http.MethodDelete, "/networks/"+p.name, ""))
}

// each calls do with the name and the network of every container, concurrently. A higher limit is not faster.
func (p project) each(do func(name, network string) error) error {
	var group errgroup.Group
	group.SetLimit(max(8, 2*runtime.NumCPU()))
	for i, network := range p.networks {
		group.Go(func() error { return do(fmt.Sprintf("%s-%d", p.name, i+1), network) })
	}
	return group.Wait()
}

func (p project) send(ctx context.Context, method, path, body string) error {
	request, err := http.NewRequestWithContext(ctx, method, "http://docker"+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := p.client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	if response.StatusCode >= http.StatusBadRequest {
		return fmt.Errorf("%s %s: %s", method, path, text)
	}
	return err
}
