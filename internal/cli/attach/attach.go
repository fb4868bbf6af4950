// Package attach contains `ddsctl attach` and `ddsctl detach`.
package attach

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"charm.land/lipgloss/v2"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/attached"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
	trafficclient "github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

type attachOptions struct {
	network  string
	traffic  bool
	noWire   bool
	noClient bool
}

// attachResult is the JSON output of `ddsctl attach`. It must stay compatible.
type attachResult struct {
	Name     string              `json:"name"`
	Source   string              `json:"source"`
	Changed  bool                `json:"changed"`
	Services []workspace.Service `json:"services"`
	Links    []labs.FoundLink    `json:"links"`
	Try      []format.Try        `json:"try"`
	Notes    []string            `json:"notes"`
	Helpers  map[string]string   `json:"helpers"` // container names by kind
	Duration int64               `json:"duration_ns"`
}

// NewCommand returns `ddsctl attach`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	var o attachOptions
	cmd := &cobra.Command{
		Use:   "attach [PROJECT|DIR]",
		Short: "Observe and break a running Compose project or network",
		Long: `Attaches ddsctl to a project that "docker compose up" started. It adds two
helper containers, the wire and the traffic client. Then the dashboard, faults,
traffic, scenarios, reports, status, logs and exec work on the project as they
do on a lab.

The topology comes from depends_on, from environment variables and from the
connections that the wire observes. If the project's folder has a lab.yaml, it
is read too.

With --network, the project consists of the containers on that network, such as
those of Testcontainers. It has the network's name. Each node is named after its
first network alias, or else after its container.

The project itself is not changed, and no traffic starts automatically.
"ddsctl detach" removes the helpers again.`,
		Example: `  docker compose up -d && ddsctl attach       the project in this folder, or the only one running
  ddsctl attach shop
  ddsctl attach --network test-net            containers that were started without Compose
  ddsctl dash shop
  ddsctl fault inject delay shop 'web->db' --delay 200ms --for 1m
  ddsctl detach shop                          heal all faults and remove the helpers`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: completeOthers(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("network") && (o.network == "" || len(args) > 0) {
				return exit.Usagef("--network needs the name of a network, and no project: ddsctl attach --network NAME")
			}
			return attach(cmd.Context(), ws, o, args)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.network, "network", "", "attach to the containers on the network with this name or ID, instead of a Compose project")
	flags.BoolVar(&o.traffic, "traffic", false, "start the workloads in the project's lab.yaml, except manual ones")
	flags.BoolVar(&o.noWire, "no-wire", false, "do not add the wire, the helper that observes and breaks links")
	flags.BoolVar(&o.noClient, "no-client", false, "do not add the traffic client, which joins the project's networks as a node")
	command.FormatFlag(cmd, ws.Console)
	command.Excludes(cmd, "no-client", "traffic")
	command.Excludes(cmd, "network", "traffic")
	return cmd
}

func attach(ctx context.Context, ws *workspace.Workspace, o attachOptions, args []string) error {
	if o.noWire && o.noClient {
		return exit.Usagef("--no-wire and --no-client together leave nothing to attach: drop one of them")
	}
	if err := ws.RequireContainerEngine("attach", "attach works with Compose projects on a container engine; `ddsctl lab up DIR` starts the project's files in the cluster"); err != nil {
		return err
	}
	client, err := ws.Reach(ctx)
	if err != nil {
		return err
	}
	var name string
	var state engine.State
	if o.network != "" {
		name, state, err = ws.Launcher().OnNetwork(ctx, o.network)
	} else {
		name, state, err = attachable(ctx, ws, client, args)
	}
	if err != nil {
		return err
	}
	lab, err := attached.Open(ctx, client, name, state, workspace.Variables())
	if err != nil {
		return err
	}
	for _, note := range lab.Notes {
		ws.Say("note: %s", note)
	}
	options := helper.Options{NoWire: o.noWire, NoClient: o.noClient}
	workloads := lab.Workloads()
	if !o.traffic { // no unexpected load on a project that is already in use
		workloads = workspace.AsManual(workloads)
	}
	for _, w := range workloads {
		options.Files = append(options.Files, w.TLS.CAFile)
	}
	if workloads, err = lab.Bind(workloads); err != nil {
		return err
	}
	workspace.SayTraffic(ws.Console, workloads...)
	isManual := func(w workload.Spec) bool { return w.Manual }
	workspace.SaySending(ws.Console, name, slices.DeleteFunc(slices.Clone(workloads), isManual)...)
	options.Workloads = workload.Pack(workloads)
	ws.HealBeforeAttach(ctx, name, state)
	progress := ws.Progress()
	result, err := ws.Launcher().Attach(ctx,
		launch.Attachment{Project: name, Network: o.network, Lab: cmp.Or(o.network, lab.Slug), Source: lab.Source, Helpers: options}, console.Steps(progress))
	progress.Close()
	if err != nil {
		return err
	}
	before := state
	if state, err = client.State(ctx, name); err != nil {
		return err
	}
	if o.traffic && !o.noClient && o.network == "" {
		if len(workloads) == 0 {
			ws.Warn("--traffic has nothing to start: the project has no lab.yaml with `workloads`")
		}
		if err := resumeTraffic(ctx, client, name, before, state, workloads); err != nil {
			return fmt.Errorf("start the traffic of %s: %w", name, err)
		}
	}
	data := attachResult{Name: name, Source: lab.Source, Changed: result.Changed(), Services: workspace.ServicesOf(lab),
		Links: append([]labs.FoundLink{}, lab.FoundLinks()...), Notes: append([]string{}, lab.Notes...), Helpers: map[string]string{},
		Try: tryAttached(name), Duration: int64(result.Duration)}
	for _, c := range state.Containers {
		if kind := c.Helper(); kind != "" {
			data.Helpers[kind] = c.Name
		}
	}
	if ws.Format != output.Table {
		return ws.Print(data, nil, nil)
	}
	sayAttached(ws.Console, data)
	return nil
}

// resumeTraffic starts the workloads that are not manual, if the traffic client has been running since an earlier
// `attach`. A new client does that by itself.
func resumeTraffic(
	ctx context.Context, e helper.Engine, project string, before, now engine.State, workloads []workload.Spec,
) error {
	old, _ := helper.Find(before, engine.HelperClient)
	if current, _ := helper.Find(now, engine.HelperClient); !old.Running() || current.ID != old.ID {
		return nil
	}
	connection, err := helper.DialIn(ctx, e, now, project, engine.HelperClient)
	if err != nil {
		return err
	}
	defer func() { _ = connection.Close() }()
	_, err = trafficclient.Dial(connection).StartDeclared(ctx, workloads)
	return err
}

func tryAttached(name string) []format.Try {
	return []format.Try{
		{Run: "ddsctl dash " + name, About: "live topology; press a key to break a node or a link"},
		{Run: "ddsctl lab watch " + name + " --once", About: "what is running, and which links carry traffic"},
		{Run: "ddsctl traffic start " + name + " --help", About: "send load to one of its services"},
		{Run: "ddsctl explore " + name + " --calls --target http://SERVICE:PORT/",
			About: "break each call behind a page"},
		{Run: "ddsctl detach " + name, About: "heal all faults and remove the helpers"},
	}
}

func sayAttached(con *console.Console, data attachResult) {
	bold := lipgloss.NewStyle().Bold(true)
	from := "its containers"
	if data.Source != "" {
		from = data.Source
	}
	con.Say("%s is attached: %s, read from %s",
		con.PaintErr(data.Name, bold), plural.Count(len(data.Services), "service"), from)
	for _, l := range data.Links {
		port := ""
		if l.Port != 0 {
			port = fmt.Sprintf(":%d", l.Port)
		}
		con.Say("  %s -> %s%s   %s", l.From, l.To, port, l.Why)
	}
	con.Say("Other links appear as soon as the wire sees traffic on them.\n\ntry next:")
	width := 0
	for _, t := range data.Try {
		width = max(width, len(t.Run))
	}
	for _, t := range data.Try {
		con.Say("  %-*s   %s", width, t.Run, t.About)
	}
}

// attachable returns the project to attach to, given by its name or its folder. Without an argument, it returns the
// project in the working directory, or the only running project that ddsctl did not start.
func attachable(ctx context.Context, ws *workspace.Workspace, client workspace.Engine, args []string) (string, engine.State, error) {
	others, err := client.Others(ctx)
	if err != nil {
		return "", engine.State{}, err
	}
	all, err := ws.Labs(ctx) // already attached, or a lab
	if err != nil {
		return "", engine.State{}, err
	}
	for _, l := range all {
		if l.TakenOver() && l.Exists() {
			others[l.Name] = l.State
		}
	}

	names := slices.Sorted(maps.Keys(others))
	in := func(folder string) int {
		path, err := filepath.Abs(folder)
		return slices.IndexFunc(names, func(name string) bool { return err == nil && attached.Source(others[name]) == path })
	}
	if len(args) == 0 {
		if here := in("."); here >= 0 {
			return names[here], others[names[here]], nil
		}
		for _, l := range workspace.Having(all, workspace.Running) {
			if l.Attached() && l.Matches(".") {
				return l.Name, l.State, nil
			}
		}
		switch len(names) {
		case 0:
			return "", engine.State{}, hint.Wrap(errors.New("no running Compose project found, apart from those that ddsctl started"), "start one with `docker compose up -d`; for other containers, use --network NAME")
		case 1:
			return names[0], others[names[0]], nil
		}
		return "", engine.State{}, exit.AsUsage(hint.Wrap(fmt.Errorf("several Compose projects are running: %s", strings.Join(names, ", ")), "name one of them"))
	}
	word := args[0]
	if state, ok := others[word]; ok {
		return word, state, nil
	}
	if l, err := workspace.Pick(all, word); err == nil {
		if state, ok := others[l.Name]; ok {
			return l.Name, state, nil
		}
		return l.Name, l.State, l.RequireRunning()
	}
	if workspace.LooksLikePath(word) {
		if i := in(word); i >= 0 {
			return names[i], others[names[i]], nil
		}
	}
	err = fmt.Errorf("no running Compose project named %q: %w", word, engine.ErrNotFound)
	if _, _, other := ws.Launcher().OnNetwork(ctx, word); other == nil {
		return "", engine.State{}, hint.Wrap(err, "it is a network: ddsctl attach --network %s", word)
	}
	switch near := spelling.Nearest(word, names); {
	case near != "":
		return "", engine.State{}, hint.Wrap(err, "did you mean %s?", near)
	case len(names) > 0:
		return "", engine.State{}, hint.Wrap(err, "available: %s", strings.Join(names, ", "))
	}
	if workspace.LooksLikePath(word) {
		return "", engine.State{}, hint.Wrap(err, "start it with `docker compose up -d` in that folder")
	}
	return "", engine.State{}, hint.Wrap(err, "start it with `docker compose -p %s up -d` in its folder", word)
}

// completeOthers completes PROJECT with projects that ddsctl did not start.
func completeOthers(ws *workspace.Workspace) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		ctx, cancel := context.WithTimeout(cmd.Context(), command.CompletionTimeout)
		defer cancel()
		client, err := ws.Engine(ctx)
		if err != nil {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		others, err := client.Others(ctx)
		if err != nil {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		var list []cobra.Completion
		for _, name := range slices.Sorted(maps.Keys(others)) {
			list = append(list, cobra.CompletionWithDesc(name,
				"Compose project, "+plural.Count(len(others[name].Containers), "container")))
		}
		return list, cobra.ShellCompDirectiveNoFileComp
	}
}
