package experiments

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/explore/setup"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/revision"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/internal/namecheck"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/library"
)

// targetRate is the number of requests per second to --target. It is low enough for a development server.
const targetRate = 20

// The two figures of a change.
var (
	failures = format.Price{Figure: "failed requests", Value: "failed"}
	latency  = format.Price{Figure: "p90 latency", Value: "p90"}
)

// newChange declares the experiment for a command line. It finds mistakes in that before anything is built.
func newChange(o Options, lab *labs.Lab, commit revision.Revision) (c change, err error) {
	control := fmt.Sprintf("%s (%s)", o.Before, commit.Short())
	if strings.HasPrefix(commit.Commit, o.Before) {
		control = commit.Short()
	}

	c.Options = o
	c.experiment = withFigures(format.Experiment{
		Name: "change", Label: strings.Join(o.Faults, " and "), Lasts: true,
		Designs: []format.Candidate{{Label: control}, {Label: workingTree, Should: format.EffectHelp}},
	}, failures, latency)

	for _, text := range o.Faults {
		words := quote.Split(text)
		if err := checkFault(lab, words); err != nil {
			return c, exit.AsUsage(fmt.Errorf("--fault %s: %w", quote.Word(text), err))
		}
		c.experiment.Steps = append(c.experiment.Steps, format.Step{Inject: words})
	}

	if o.Target == "" {
		if c.workloads, err = setup.DeclaredTraffic(lab); err != nil {
			return c, hint.Wrap(exit.Usagef("--before needs --target, because %s has no workloads", lab.Slug),
				"add the URL that users request: --target %s", setup.Entrance(lab))
		}
		return c, nil
	}

	if err := checkTarget(lab, o.Target); err != nil {
		return c, exit.AsUsage(fmt.Errorf("--target: %w", err))
	}
	users := workload.Spec{Name: "users", Target: workload.Targets{o.Target}}
	users.Arrival.Rate = targetRate
	c.workloads = []workload.Spec{users.FollowDemand()}
	c.experiment.About = fmt.Sprintf("%d requests per second to %s", targetRate, users.Redacted().Target[0])
	return c, nil
}

func withFigures(e format.Experiment, gain, price format.Price) format.Experiment {
	e.Figure, e.Value, e.Price = gain.Figure, gain.Value, &price
	return e
}

// checkFault checks the words of a fault, and that the lab has its nodes.
func checkFault(lab *labs.Lab, words []string) error {
	if _, err := fault.Parse(words); err != nil {
		return err
	}

	known := namecheck.Known(library.SettingOf(lab))
	if mistakes := known.Check(namecheck.In("", format.Step{Inject: words})...); len(mistakes) > 0 {
		return errors.New(mistakes[0].Message)
	}
	return nil
}

// checkTarget refuses a target outside the project. The fault would not affect it, and it may be the user's own system.
func checkTarget(lab *labs.Lab, url string) error {
	target, err := workload.ParseTarget(url)
	if err != nil {
		return err
	}

	hosts := workspace.HostsOf(lab)
	if slices.Contains(hosts, strings.ToLower(target.Host)) {
		return nil
	}
	return hint.Wrap(workspace.UnknownHost(lab.Slug, target.Host, hosts),
		"name a service and its port inside the container, such as %s", setup.Entrance(lab))
}
