package image

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes"
)

func newLoadCommand(ws *workspace.Workspace) *cobra.Command {
	var source workspace.Source
	cmd := &cobra.Command{
		Use:   "load LAB|DIR",
		Short: "Copy the ddsctl images that a lab uses into a Kubernetes cluster",
		Long: `Builds the images with the container engine of this machine, and copies them into
the cluster of your kubeconfig. Run it before you apply exported manifests.
"ddsctl lab up --runtime kubernetes" does this automatically.

No configuration is needed for kind, k3d, minikube, Docker Desktop, OrbStack,
Rancher Desktop or Colima. For other clusters, set DDSCTL_REGISTRY to a
registry, or DDSCTL_CONTAINERD to the nodes' containerd sockets, separated by
commas.`,
		Example: `  ddsctl image load topz
  ddsctl lab export topz --format kubernetes | kubectl apply -f -`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: command.CompleteSources,
		RunE: func(cmd *cobra.Command, args []string) error {
			lab, err := source.Open(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			cluster, err := kubernetes.New(kubernetes.Options{Context: ws.Host})
			if err != nil {
				return err
			}
			return errors.Join(ws.LoadImages(cmd.Context(), cluster, lab), cluster.Close())
		},
	}
	command.SourceFlags(cmd, &source)
	return cmd
}
