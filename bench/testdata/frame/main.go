// Command frame contains only the libraries that ddsctl is built on, and exits at once. Its compile time, its start-up
// time and its size are lower bounds for those of ddsctl.
package main

import (
	"runtime"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/moby/moby/client"
	"github.com/spf13/cobra"
	"go.etcd.io/etcd/server/v3/embed"
)

// entryPoints prevents the linker from removing the libraries.
var entryPoints = []any{(*cobra.Command).Execute, (*tea.Program).Run, lipgloss.Style.Render, client.New, loader.LoadWithContext, embed.StartEtcd}

func main() { runtime.KeepAlive(entryPoints) }
