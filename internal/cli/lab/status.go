package lab

import (
	"context"
	"errors"
	"fmt"
	"net"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"charm.land/lipgloss/v2"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/status"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// showStatus and nodeStatus are the JSON output of `ddsctl lab status`. They must stay compatible.
type labStatus struct {
	Name     string       `json:"name"`
	Lab      string       `json:"lab"`
	Source   string       `json:"source"`
	Variant  string       `json:"variant,omitempty"`
	Stopped  bool         `json:"stopped,omitempty"`
	Attached bool         `json:"attached,omitempty"` // not started by ddsctl
	Ready    bool         `json:"ready"`              // every node is ready, or is running without a readiness probe
	Nodes    []nodeStatus `json:"nodes"`
	Networks []string     `json:"networks"`
	Volumes  []string     `json:"volumes"`
	Missing  []string     `json:"missing,omitempty"`  // declared nodes without a container
	Problems []string     `json:"problems,omitempty"` // each with the command that solves it

	takenOver bool // by Docker Compose
}

type nodeStatus struct {
	Name      string           `json:"name"`
	Service   string           `json:"service"`
	Number    int              `json:"number"`
	Helper    string           `json:"helper,omitempty"`
	Phase     engine.Phase     `json:"phase"`
	Health    telemetry.Health `json:"health"`
	Problem   string           `json:"problem,omitempty"`
	Image     string           `json:"image"`
	Ports     []engine.Port    `json:"ports"`
	Container string           `json:"container"`
	ID        string           `json:"id"`
	Started   *time.Time       `json:"started,omitempty"`
	Finished  *time.Time       `json:"finished,omitempty"`
	ExitCode  *int             `json:"exit_code,omitempty"`
	Restarts  int              `json:"restarts"`
}

type statusOptions struct{ all, probe bool }

func newStatusCommand(ws *workspace.Workspace) *cobra.Command {
	var o statusOptions
	cmd := &cobra.Command{
		Use:     "status [LAB]",
		Aliases: []string{"ps"},
		Short:   "Show the nodes of running labs: phase, health, ports, image, uptime",
		Long: `Shows every node of a running lab: its phase, whether its readiness probes pass
right now, its published ports, its image and its uptime. Without LAB, it shows
all running and stopped labs, or only the one named in ` + workspace.LabVariable + `.

A Compose healthcheck is not repeated if the engine or "lab up" has run it
successfully in the last 10 seconds, unless a fault is active or you add --probe.`,
		Example: `  ddsctl lab status
  ddsctl lab status sharded-redis -o json`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteLab(ws),
		RunE:              func(cmd *cobra.Command, args []string) error { return showStatus(cmd.Context(), ws, o, args) },
	}
	cmd.Flags().BoolVarP(&o.all, "all", "a", false, "include ddsctl's own helper containers")
	cmd.Flags().BoolVar(&o.probe, "probe", false, "run all healthchecks now, instead of using the engine's recent results")
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

func showStatus(ctx context.Context, ws *workspace.Workspace, o statusOptions, args []string) error {
	found, err := ws.Labs(ctx)
	if err != nil {
		return err
	}
	var all []labStatus
	ask := func(lab workspace.Lab) (labStatus, error) { return statusOf(ctx, ws, lab, o) }
	existing := workspace.Having(found, workspace.Running, workspace.Stopped)
	preferred := slices.IndexFunc(existing, func(l workspace.Lab) bool { return l.Preferred })
	switch {
	case len(args) == 1 || preferred >= 0:
		lab, err := workspace.Pick(found, strings.Join(args, ""))
		if err != nil {
			return ws.AdviseAttach(ctx, strings.Join(args, ""), err)
		}
		if err := lab.RequireExisting(); err != nil {
			return err
		}
		one, err := ask(lab)
		if err != nil {
			return err
		}
		all = []labStatus{one}
	default:
		if all, err = statusOfAll(existing, ask); err != nil {
			return err
		}
	}
	if ws.Format != output.Table {
		return ws.Print(all, nil, nil)
	}
	if len(all) == 0 && !ws.SayForeign(ctx) {
		ws.Say("no lab is running; `ddsctl lab list` shows the labs you can start")
		return nil
	}
	for i, one := range all {
		if i > 0 {
			_, _ = fmt.Fprintln(ws.Stdout)
		}
		if err := printStatus(ws.Console, one); err != nil {
			return err
		}
	}
	return nil
}

// statusOfAll returns the status of all labs, except those that were taken down in the meantime.
func statusOfAll(labs []workspace.Lab, ask func(workspace.Lab) (labStatus, error)) ([]labStatus, error) {
	all := []labStatus{}
	for _, lab := range labs {
		one, err := ask(lab)
		if errors.Is(err, engine.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, one)
	}
	return all, nil
}

func statusOf(ctx context.Context, ws *workspace.Workspace, lab workspace.Lab, o statusOptions) (labStatus, error) {
	client, err := ws.Engine(ctx)
	if err != nil {
		return labStatus{}, err
	}
	lab, options, err := prepare(ctx, ws, lab)
	if err != nil {
		return labStatus{}, err
	}
	if o.probe {
		options.Healthchecks = nil
	}
	options.Dialer = dialer(client.Address())
	containers := slices.DeleteFunc(slices.Clone(lab.State.Containers), func(c engine.Container) bool {
		return c.Helper() != "" && !o.all
	})
	nodes, err := status.Of(ctx, client, containers, options)
	if err != nil {
		return labStatus{}, err
	}
	result := labStatus{Name: lab.Name, Lab: lab.Slug, Source: lab.Source, Attached: lab.Attached(), Ready: true, Nodes: []nodeStatus{}, Networks: []string{}, Volumes: []string{}}
	for _, n := range nodes {
		result.Nodes = append(result.Nodes, nodeStatusOf(n))
		if n.Container.Helper() == "" && n.Health != telemetry.HealthReady && n.Health != telemetry.HealthUnknown && !done(n) {
			result.Ready = false
		}
	}
	for _, n := range lab.State.Networks {
		result.Networks = append(result.Networks, n.Name)
	}
	for _, v := range lab.State.Volumes {
		result.Volumes = append(result.Volumes, v.Name)
	}
	result.Ready = result.Ready && len(nodes) > 0
	if result.takenOver = lab.TakenOver(); result.takenOver {
		result.Problems = append(result.Problems, lab.TakeoverAdvice())
	}
	result.compareWith(diagram.Declare(lab.Opened), lab.State.Containers)
	result.Variant = lab.Asked().Variant
	if stopped := lab.RequireRunning(); stopped != nil {
		result.Stopped = true
		result.Ready = false
		result.Problems = []string{fmt.Sprintf("%v; %s", stopped, hint.Of(stopped))}
	}
	return result, nil
}

// prepare heals the expired faults of a lab, and reads from its files how to check its nodes. It does both at once,
// because the first mostly waits for the engine.
func prepare(ctx context.Context, ws *workspace.Workspace, lab workspace.Lab) (workspace.Lab, status.Options, error) {
	lab.Lenient = true
	var options status.Options
	var files *labs.Lab
	var reading sync.WaitGroup
	reading.Go(func() {
		if read, ok := ws.Definition(ctx, lab); ok {
			files = read
			options = lookOptions(files.Spec())
			options.Secrets = files.Secrets()
		}
	})
	healed, opened, err := ws.HealOverdue(ctx, lab)
	reading.Wait()
	healed.Opened = files
	if opened != nil { // a lab is only opened if faults may be active
		options.Healthchecks = nil
	}
	return healed, options, err
}

// done reports whether a container ended successfully, such as a one-time job.
func done(n status.Node) bool {
	return n.Container.Phase == engine.PhaseExited && n.Container.ExitCode == 0 && !n.Life.Started.IsZero()
}

func nodeStatusOf(n status.Node) nodeStatus {
	c := n.Container
	s := nodeStatus{Name: n.Name, Service: c.Service, Number: c.Number, Helper: c.Helper(), Phase: c.Phase, Health: n.Health, Problem: n.Problem,
		Image: c.Image, Ports: c.Ports, Container: c.Name, ID: c.ID, Restarts: n.Life.Restarts}
	if s.Ports == nil {
		s.Ports = []engine.Port{}
	}
	if !n.Life.Started.IsZero() {
		s.Started = &n.Life.Started
	}
	if !n.Life.Finished.IsZero() {
		s.Finished = &n.Life.Finished
	}
	if c.Phase == engine.PhaseExited {
		s.ExitCode = &c.ExitCode
	}
	return s
}

func printStatus(con *console.Console, s labStatus) error {
	title := s.Name
	if s.Lab != s.Name {
		title += " (" + s.Lab + ")"
	}
	if s.Source != "catalogue" && s.Source != "" {
		title += " from " + s.Source
	}
	if s.Variant != "" {
		title += ", variant " + s.Variant
	}
	if s.Stopped {
		title += ", stopped"
	}
	if s.Attached {
		title += ", attached"
	}
	if _, err := fmt.Fprintln(con.Stdout, title); err != nil {
		return err
	}
	rows := make([][]string, 0, len(s.Nodes))
	for _, n := range s.Nodes {
		rows = append(rows, []string{"  " + n.Name, phase(con, n), health(con, n), portWords(n.Ports), imageWords(n.Image), uptime(n, time.Now())})
	}
	for _, name := range s.Missing {
		missing := health(con, nodeStatus{Health: telemetry.HealthMissing})
		rows = append(rows, []string{"  " + name, "-", missing, "", "", ""})
	}
	header := []string{"  NODE", "PHASE", "HEALTH", "PORTS", "IMAGE", "UPTIME"}
	if err := con.Print(s, header, rows, "IMAGE", "UPTIME"); err != nil {
		return err
	}
	for _, problem := range s.Problems {
		if _, err := fmt.Fprintln(con.Stdout, problem); err != nil {
			return err
		}
	}
	return nil
}

func phase(con *console.Console, n nodeStatus) string {
	text := string(n.Phase)
	if n.ExitCode != nil {
		text = fmt.Sprintf("%s (%d)", n.Phase, *n.ExitCode)
	}
	if n.Phase == engine.PhaseRunning {
		return text
	}
	return con.Paint(text, lipgloss.NewStyle().Foreground(lipgloss.Yellow))
}

func health(con *console.Console, n nodeStatus) string {
	text, style := string(n.Health), lipgloss.NewStyle()
	switch n.Health {
	case telemetry.HealthReady:
		style = style.Foreground(lipgloss.Green)
	case telemetry.HealthFailing, telemetry.HealthDown, telemetry.HealthOffline, telemetry.HealthMissing:
		style = style.Foreground(lipgloss.Red)
	case telemetry.HealthUnknown:
		text = "-"
	}
	if n.Problem != "" {
		text += ": " + n.Problem
	}
	return con.Paint(text, style)
}

// imageWords returns the name of an image, or the start of its ID if the name now refers to another image.
func imageWords(image string) string {
	if strings.HasPrefix(image, "sha256:") {
		return console.ShortID(image)
	}
	return image
}

// portWords returns ports like 127.0.0.1:22121->22121. Ports that are published over both IPv4 and IPv6 are listed
// once.
func portWords(ports []engine.Port) string {
	var words []string
	for _, p := range ports {
		host := p.HostIP.String()
		if !p.HostIP.IsValid() || p.HostIP.IsUnspecified() {
			host = "*"
		}
		word := fmt.Sprintf("%s:%d->%d", host, p.Host, p.Container)
		if p.Protocol == "udp" {
			word += "/udp"
		}
		if !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

// uptime returns how long a node has been running, or when it ended.
func uptime(n nodeStatus, now time.Time) string {
	switch {
	case n.Started == nil:
		return "never started"
	case n.Finished != nil:
		return "ended " + output.Age(now.Sub(*n.Finished)) + " ago"
	}
	return output.Age(now.Sub(*n.Started))
}

// dialer connects to containers at their own addresses if this machine can reach them, which is the case with a local
// engine on Linux.
func dialer(engineAddress string) ready.Dialer {
	if runtime.GOOS == "linux" && (engineAddress == "" || strings.HasPrefix(engineAddress, "unix://")) {
		return &net.Dialer{}
	}
	return nil
}

// lookOptions returns, for each service, its readiness probe, whether it is supposed to end, and the service whose
// network it shares.
func lookOptions(spec plan.Spec) status.Options {
	desired, err := plan.Want(spec)
	if err != nil {
		return status.Options{Probes: spec.Probes}
	}
	o := status.Options{Probes: map[string][]ready.Probe{}, Providers: map[string]string{}, Ends: map[string]bool{}, Healthchecks: map[string][]string{}}
	for name, service := range spec.Project.Services {
		if probe, ok := ready.FromHealthcheck(service.HealthCheck); ok {
			o.Healthchecks[name] = probe.Command
		}
	}
	for _, s := range desired.Services {
		o.Probes[s.Name], o.Ends[s.Name] = s.Probes, s.Ends
		for _, share := range s.Shares {
			if share.Namespace == plan.ShareNetwork {
				o.Providers[s.Name] = share.Service
			}
		}
	}
	return o
}
