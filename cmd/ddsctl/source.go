package main

import (
	"context"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/attached"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/origin"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/status"
)

// openOptions are the options for reading a lab. They are stored with the running lab, so that `lab apply` can reuse
// them.
type openOptions struct {
	origin.Asked

	name string
}

// projectFlags are the flags that Docker Compose has as well.
func (o *openOptions) projectFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringArrayVarP(&o.Files, "file", "f", nil, "Compose file to read instead of the default one (may be repeated)")
	flags.StringArrayVar(&o.Profiles, "profile", nil, "Compose profile to enable (may be repeated)")
	flags.StringArrayVar(&o.EnvFiles, "env-file", nil, "file with variables to read instead of .env (may be repeated)")
	flags.StringVar(&o.Directory, "project-directory", "", "folder that paths in the Compose files are relative to (default: the folder of the first file)")
	_ = cmd.MarkFlagDirname("project-directory")
}

func (o *openOptions) flags(cmd *cobra.Command) {
	o.projectFlags(cmd)
	flags := cmd.Flags()
	flags.BoolVar(&o.Trust, "trust", false, "let a lab from a folder access things beyond its folder and its containers")
	flags.BoolVar(&o.FreePorts, "free-ports", false, "publish on free ports instead of the lab's own")
	flags.StringVar(&o.Variant, "variant", "", "variant of the lab to use, as listed by lab show")
	_ = cmd.RegisterFlagCompletionFunc("variant", completeVariants)
}

// open reads a lab from the catalogue, a folder or a Compose file.
func (o openOptions) open(ctx context.Context, ref string) (*labs.Lab, error) {
	return o.Open(ctx, ref, o.name, environ())
}

func environ() map[string]string {
	vars := map[string]string{}
	for _, entry := range os.Environ() {
		if name, value, ok := strings.Cut(entry, "="); ok {
			vars[name] = value
		}
	}
	return vars
}

// asked returns the options that a running lab was started with.
func (l runningLab) asked() openOptions {
	return openOptions{Asked: origin.Of(l.state).Asked, name: l.name}
}

// ref returns where a running lab was started from, in the form that labs.Open accepts.
func (l runningLab) ref() string {
	if l.source == labs.SourceCatalogue {
		return l.slug
	}
	return l.source
}

// definition reads the files of a running lab again, if they still exist.
func (a *app) definition(ctx context.Context, l runningLab) (*labs.Lab, bool) {
	if l.opened != nil {
		return l.opened, true
	}
	if l.attached() {
		lab, err := attached.Open(ctx, a.engineClient, l.name, l.state, environ())
		return lab, err == nil
	}
	if l.source == "" {
		return nil, false
	}
	options := l.asked()
	options.Lenient = l.lenient
	lab, err := options.open(ctx, l.ref())
	return lab, err == nil
}

// specOf returns the specification of a running lab, if its files can still be read.
func (a *app) specOf(ctx context.Context, l runningLab) (plan.Spec, bool) {
	lab, ok := a.definition(ctx, l)
	if !ok {
		return plan.Spec{}, false
	}
	return lab.Spec(), true
}

// projectName returns the project name that a lab would get if it were started.
func (a *app) projectName(ctx context.Context, ref string) (string, bool) {
	lab, err := openOptions{}.open(ctx, ref)
	if err != nil {
		return "", false
	}
	return lab.Project.Name, true
}

// addressesOf returns the addresses at which a running lab can be reached.
func (a *app) addressesOf(ctx context.Context, l runningLab) []address {
	var urls []format.URL
	if lab, ok := a.definition(ctx, l); ok && lab.Format != nil {
		urls = lab.Format.URLs
	}
	return addresses(l.state.Containers, urls, a.engineClient.Address())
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

// completeSources completes LAB|DIR with the catalogue and folders.
func completeSources(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	if looksLikePath(word) {
		return nil, cobra.ShellCompDirectiveFilterDirs
	}
	return completeSlugs(), cobra.ShellCompDirectiveNoFileComp
}

func completeSlugs() []cobra.Completion {
	entries, err := labs.Catalogue()
	if err != nil {
		return nil
	}
	var list []cobra.Completion
	for _, e := range entries {
		list = append(list, cobra.CompletionWithDesc(e.Slug, e.Summary))
	}
	return list
}

// completeVariants completes --variant for the given lab.
func completeVariants(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) == 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	lab, err := openOptions{}.open(cmd.Context(), args[0])
	if err != nil || lab.Format == nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var list []cobra.Completion
	for name, v := range lab.Format.Variants {
		list = append(list, cobra.CompletionWithDesc(name, v.About))
	}
	return list, cobra.ShellCompDirectiveNoFileComp
}
