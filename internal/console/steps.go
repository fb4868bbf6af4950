package console

import (
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// Steps returns functions that report progress on a display, with a line for each image, network, volume and container.
func Steps(p *output.Progress) launch.Show {
	stages := map[string]string{}
	return launch.Show{Image: func(i engine.ImageProgress) { showImage(p, stages, i) }, Step: func(s lifecycle.Progress) { showStep(p, s) }}
}

func showImage(p *output.Progress, stages map[string]string, i engine.ImageProgress) {
	key, label := "image "+i.Image, "image "+i.Image
	if i.Stage == engine.StageReady {
		if i.Text == engine.ImagePresent {
			p.Drop(key) // nothing happened
		} else {
			p.Update(key, label, output.Done, i.Text)
		}
		return
	}
	if stages[i.Image] != i.Stage { // without a live display, a build would print nothing for minutes
		stages[i.Image] = i.Stage
		if note := durationNote(i); note != "" {
			p.Update(note, "first start:", output.Skipped, note) // once, because the note is its own key
		}
		p.Say(label + ": " + i.Stage + " ...")
	}
	text := strings.TrimSpace(i.Stage + " " + i.Text)
	if i.Total > 0 {
		text += fmt.Sprintf(" %d%%", min(100, 100*i.Current/i.Total))
	}
	p.Show(key, label, activity.Activity{Text: text, Brief: "preparing its images"})
}

// durationNote returns how long a stage of one of ddsctl's own images takes, or "" if it is quick or not known.
func durationNote(i engine.ImageProgress) string {
	name, own := images.Own(i.Image)
	switch {
	case i.Stage == engine.StageBootstrap:
		return "creating the base image takes a minute or two"
	case i.Stage != engine.StageBuild || !own:
		return ""
	case name == images.Node:
		return "Go compiles ddsctl for containers, in about 5 minutes"
	}
	return "each image takes about a minute, large ones several"
}

// doing and did describe a step while it is running and after it is done.
var (
	doing = map[plan.Kind]string{
		plan.CreateNetwork: "creating", plan.CreateVolume: "creating", plan.CreateContainer: "creating", plan.StartContainer: "starting",
		plan.StopContainer: "stopping", plan.ResumeContainer: "resuming", plan.RemoveContainer: "removing", plan.RemoveNetwork: "removing",
		plan.RemoveVolume: "removing", plan.WaitReady: "waiting until it is ready",
	}
	did = map[plan.Kind]string{
		plan.CreateNetwork: "created", plan.CreateVolume: "created", plan.CreateContainer: "created", plan.StartContainer: "started",
		plan.StopContainer: "stopped", plan.ResumeContainer: "resumed", plan.RemoveContainer: "removed", plan.RemoveNetwork: "removed",
		plan.RemoveVolume: "removed", plan.WaitReady: "ready",
	}
)

func showStep(p *output.Progress, s lifecycle.Progress) {
	label := s.Node
	switch s.Kind {
	case "":
		p.Update("lock", s.Object, output.Working, s.Text)
		p.Say(s.Text)
		return
	case plan.RecordOptions: // no part of the lab
		return
	case plan.CreateNetwork, plan.RemoveNetwork:
		label = "network " + s.Object
	case plan.CreateVolume, plan.RemoveVolume:
		label = "volume " + s.Object
	}
	p.Drop("lock")
	switch s.State {
	case lifecycle.StepStarted:
		text := doing[s.Kind]
		if s.Awaited != "" {
			text = "waiting for " + s.Awaited
		}
		p.Update(label, label, output.Working, text)
	case lifecycle.StepFailed:
		text := "failed"
		if exit, ok := errors.AsType[*ready.ExitError](s.Err); ok {
			text = fmt.Sprintf("exited with code %d", exit.Code)
		}
		p.Update(label, label, output.Working, text) // a node that was shown as ready gets a new line
		p.Update(label, label, output.Failed, text)
	case lifecycle.StepSkipped:
		if s.Last && s.Begun {
			p.Update(label, label, output.Done, "started (not waiting until it is ready)")
		} else if s.Last {
			p.Update(label, label, output.Skipped, "skipped")
		}
	case lifecycle.StepDone:
		if s.Last {
			p.Update(label, label, output.Done, did[s.Kind])
		} else {
			p.Update(label, label, output.Working, did[s.Kind])
		}
	}
}

// Took returns " in 1.2 s", or "" if nothing changed.
func Took(result lifecycle.Result) string {
	if !result.Changed() {
		return ""
	}
	return " in " + Seconds(result.Duration)
}
