package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/scenarios/history/drive/clients"
	trafficclient "github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

type nodeClientOptions struct {
	workloads string
	socket    string
	name      string
	temporary bool
}

func newClientCommand(con *console.Console) *cobra.Command {
	o := nodeClientOptions{workloads: helper.WorkloadsFile, socket: control.DefaultSocket}
	cmd := &cobra.Command{
		Use:   "client",
		Short: "Generate the lab's traffic",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeClient(cmd.Context(), con, o) },
	}
	cmd.Flags().StringVar(&o.workloads, "workloads", o.workloads, "file with the lab's workloads, as a YAML or JSON list")
	cmd.Flags().StringVar(&o.socket, "socket", o.socket, "path of the control socket")
	cmd.Flags().StringVar(&o.name, "name", helper.ClientService, "name of the client as a node of the lab")
	cmd.Flags().BoolVar(&o.temporary, "temporary", false, "end if the command that started the lab is gone")
	return cmd
}

func nodeClient(ctx context.Context, con *console.Console, o nodeClientOptions) error {
	specs, err := readWorkloads(o.workloads)
	if err != nil {
		return err
	}
	role, err := trafficclient.New(trafficclient.Options{Workloads: specs, Node: o.name, Log: logger(con)})
	if err != nil {
		return err
	}
	listener, err := control.Listen(o.socket)
	if err != nil {
		return err
	}

	parts, ctx := errgroup.WithContext(ctx)
	handlers := control.Merge(role.Handlers(), clients.Handlers())
	if o.temporary {
		owner := trafficclient.NewOwner()
		handlers = control.Merge(handlers, owner.Handlers())
		parts.Go(func() error { return owner.Watch(ctx) })
	}
	parts.Go(func() error { return role.Run(ctx) })
	parts.Go(func() error { return control.Serve(ctx, listener, handlers) })
	return parts.Wait()
}

// readWorkloads reads a list of workloads. If the file does not exist, the list is empty.
func readWorkloads(path string) ([]workload.Spec, error) {
	data, err := userfile.Read(path, userfile.Recording) // it contains the CSV files of all workloads
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the workloads: %w", err)
	}
	var specs []workload.Spec
	if json.Valid(data) {
		var packed []workload.Packed
		err = json.Unmarshal(data, &packed)
		for _, p := range packed {
			p.Inputs = p.With
			specs = append(specs, p.Spec)
		}
	} else {
		err = strict.DecodePartial(path, data, &specs, "a list of workloads")
	}
	if err != nil {
		return nil, fmt.Errorf("workloads %s: %w", path, err)
	}
	return specs, nil
}
