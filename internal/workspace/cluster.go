package workspace

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes"
	"github.com/ddsctl/ddsctl/runtime/forward"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/owner"
)

// connectCluster returns a client that sees the user's labs in the selected cluster.
func (ws *Workspace) connectCluster() (*kubernetes.Client, error) {
	name, err := owner.InCluster()
	if err != nil {
		return nil, err
	}

	return kubernetes.New(kubernetes.Options{Context: ws.Host, Registry: os.Getenv(registryVariable), Owner: name})
}

// prepareCluster prints where and how a lab runs in a cluster, and copies its images, if it is about to start in one.
func (ws *Workspace) prepareCluster(ctx context.Context, client Engine, lab *labs.Lab) error {
	cluster, ok := client.(*kubernetes.Client)
	if !ok {
		return nil
	}

	name := lab.Project.Name
	state, err := cluster.State(ctx, name)
	if err != nil {
		return err
	}
	if len(state.Containers) == 0 {
		ws.Say("note: %s gets the namespace %s", name, state.Namespace)
	}

	if lab.Format != nil && lab.Format.Cluster != "" {
		ws.Say("note: %s", lab.Format.Cluster)
	}
	if losses := kubernetes.Losses(lab.Project); len(losses) > 0 {
		ws.Say("note: these restrictions do not hold in a cluster:\n  %s", strings.Join(losses, "\n  "))
	}
	return ws.provideImages(ctx, cluster, lab)
}

// ForwardPorts prints one line when it listens. The line is empty unless a port could not be opened.
func (ws *Workspace) ForwardPorts(ctx context.Context, project string) error {
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	cluster, ok := client.(forward.Engine)
	if !ok {
		return exit.Usagef("a container engine publishes ports itself")
	}
	state, err := cluster.State(ctx, project)
	if err != nil {
		return err
	}
	held, err := lock.Try("", client.Address()+" "+state.UniqueName(project)+" ports")
	if err != nil || held == nil { // another process forwards them
		return err
	}
	err = forward.Serve(ctx, cluster, project, func(err error) {
		line := ""
		if err != nil {
			line = strings.ReplaceAll(err.Error(), "\n", "; ")
		}
		_, _ = fmt.Fprintln(ws.Stdout, line)
	})
	return errors.Join(err, held.Release())
}

// leaveForwarder starts ForwardPorts in the background if the lab needs it, and waits until it listens.
func (ws *Workspace) leaveForwarder(client Engine, lab Lab) error {
	if _, ok := client.(forward.Engine); !ok || !forward.Needed(lab.State) {
		return nil
	}
	forwarder, err := ws.background("lab", "forward", lab.Name)
	if err != nil {
		return err
	}
	report, err := forwarder.StdoutPipe()
	if err != nil {
		return err
	}
	defer func() { _ = report.Close() }()
	if err := forwarder.Start(); err != nil {
		return fmt.Errorf("start the process that forwards the lab's ports: %w", err)
	}
	if lines := bufio.NewScanner(report); lines.Scan() && lines.Text() != "" {
		err = errors.New(lines.Text())
	}
	return errors.Join(err, forwarder.Process.Release())
}
