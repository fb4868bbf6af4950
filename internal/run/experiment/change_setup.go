package experiment

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/shellword"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/library"
)

// targetRate is the number of requests per second to --target. It is low enough for a development server.
const targetRate = 20

// plansOf returns the experiments for a command line. It finds mistakes in that before anything is built.
func plansOf(o Options, lab *labs.Lab, control string) (plans []rounds.Plan, err error) {
	chosen, err := experimentsOf(o, lab)
	if err != nil {
		return nil, err
	}
	workloads, err := workloadsOf(o, lab)
	if err != nil {
		return nil, err
	}

	var invariants []format.Invariant
	if lab.Format != nil {
		invariants = lab.Format.Invariants
	}

	for _, e := range chosen {
		e.Designs = []format.Candidate{{Label: control}, {Label: workingTree, Should: format.EffectHelp}}
		plans = append(plans, rounds.Plan{
			Experiment: e, Should: rounds.Goal(o.Should), OwnFigure: o.Faults == nil, Workloads: workloads,
			Invariants: invariants,
		})
	}
	return plans, nil
}

func experimentsOf(o Options, lab *labs.Lab) ([]format.Experiment, error) {
	if o.Faults == nil {
		return choose(lab, o)
	}

	e := format.Experiment{
		Name: "change", Label: strings.Join(o.Faults, " and "), Figure: "failed requests", Value: "failed",
	}
	for _, text := range o.Faults {
		words, err := shellword.Split(text)
		if err == nil {
			err = checkFault(lab, words)
		}
		if err != nil {
			return nil, exit.AsUsage(fmt.Errorf("--fault %s: %w", quote.Word(text), err))
		}
		e.Steps = append(e.Steps, format.Step{Inject: words})
	}
	return []format.Experiment{e}, nil
}

// workloadsOf returns the traffic that both sides get.
func workloadsOf(o Options, lab *labs.Lab) ([]workload.Spec, error) {
	if o.Target == "" {
		workloads, err := explore.DeclaredTraffic(lab)
		if err != nil && len(lab.Workloads()) > 0 {
			mistake := exit.Usagef("--before needs --target, because all workloads of %s are manual", lab.Slug)
			return nil, hint.Wrap(mistake, "%s", hint.Of(err))
		}
		if err != nil {
			return nil, hint.Wrap(exit.Usagef("--before needs --target, because %s has no workloads", lab.Slug),
				"add the URL that users request: --target %s", explore.Entrance(lab))
		}
		return workloads, nil
	}

	if err := checkTarget(lab, o.Target); err != nil {
		return nil, exit.AsUsage(fmt.Errorf("--target: %w", err))
	}
	users := workload.Spec{Name: "users", Target: workload.Targets{o.Target}}
	users.Arrival.Rate = targetRate
	return []workload.Spec{users.FollowDemand()}, nil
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
		"name a service and its port inside the container, such as %s", explore.Entrance(lab))
}
