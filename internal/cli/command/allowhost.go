package command

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/egress"
)

// AllowHostFlag adds the flag --allow-host to a command that starts private copies.
func AllowHostFlag(cmd *cobra.Command, ws *workspace.Workspace) {
	cmd.Flags().Var(hostList{&ws.AllowHosts}, "allow-host",
		"let the private copy reach this `host`, such as mail.example.org:587, or all (may be repeated)")
	_ = cmd.RegisterFlagCompletionFunc("allow-host", cobra.NoFileCompletions)
}

// hostList is the value of --allow-host.
type hostList struct{ hosts *[]string }

func (l hostList) String() string { return strings.Join(*l.hosts, ",") }
func (hostList) Type() string     { return "stringArray" }

func (l hostList) Set(host string) error {
	if _, err := egress.ParseHost(host); err != nil {
		return err
	}
	*l.hosts = append(*l.hosts, host)
	return nil
}
