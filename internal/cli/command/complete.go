package command

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// CompletionTimeout limits how long shell completion waits for the engine, because the user is waiting for the result
// of a key press.
const CompletionTimeout = 700 * time.Millisecond

// CompleteRunning returns the running and stopped labs, or nothing if the engine does not answer in time.
func CompleteRunning(ws *workspace.Workspace, cmd *cobra.Command) []workspace.Lab {
	ctx, cancel := context.WithTimeout(cmd.Context(), CompletionTimeout)
	defer cancel()
	all, err := ws.Labs(ctx)
	if err != nil {
		return nil
	}
	labs := workspace.Having(all, workspace.Running, workspace.Stopped)
	if named, err := workspace.Pick(labs, ws.Named); ws.Named != "" && err == nil {
		return []workspace.Lab{named}
	}
	return labs
}

// Completion returns a running lab as a completion.
func Completion(l workspace.Lab) cobra.Completion {
	from := l.Source
	if from == "catalogue" && l.Slug != l.Name {
		from = l.Slug
	}
	if l.Condition == workspace.Stopped {
		return cobra.CompletionWithDesc(l.Name, "stopped, from "+from)
	}
	return cobra.CompletionWithDesc(l.Name, "running, from "+from)
}

// CompleteLab completes [LAB].
func CompleteLab(ws *workspace.Workspace) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var list []cobra.Completion
		if len(args) == 0 {
			for _, l := range CompleteRunning(ws, cmd) {
				list = append(list, Completion(l))
			}
		}
		return list, cobra.ShellCompDirectiveNoFileComp
	}
}

// CompleteNodes completes [LAB] NODE... with up to limit nodes; 0 means no limit.
func CompleteNodes(ws *workspace.Workspace, limit int, services bool) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		labs := CompleteRunning(ws, cmd)
		var list []cobra.Completion
		if len(args) == 0 {
			for _, l := range labs {
				list = append(list, Completion(l))
			}
			if one, ok := workspace.Only(labs); ok {
				list = append(list, nodeCompletions(one, nil, services)...)
			}
			return list, cobra.ShellCompDirectiveNoFileComp
		}
		l, given, err := workspace.PickFirst(labs, args)
		if err != nil || limit > 0 && len(given) >= limit {
			return nil, cobra.ShellCompDirectiveDefault
		}
		return nodeCompletions(l, given, services), cobra.ShellCompDirectiveNoFileComp
	}
}

// nodeCompletions returns the nodes, and the services if requested, that are not among given.
func nodeCompletions(l workspace.Lab, given []string, services bool) []cobra.Completion {
	words := map[string]string{}
	names := engine.NodeNames(l.State.Containers)
	for _, c := range l.State.Containers {
		if services && c.Helper() == "" {
			words[c.Service] = "service of " + l.Name
		}
	}
	for _, c := range l.State.Containers {
		words[names[c.ID]] = "node of " + l.Name + ", " + string(c.Phase)
	}
	var list []cobra.Completion
	for _, word := range slices.Sorted(maps.Keys(words)) {
		if !slices.Contains(given, word) {
			list = append(list, cobra.CompletionWithDesc(word, words[word]))
		}
	}
	return list
}

// CompleteFirst completes the first argument only.
func CompleteFirst(list func() []cobra.Completion) cobra.CompletionFunc {
	return func(_ *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return list(), cobra.ShellCompDirectiveNoFileComp
	}
}

// CompleteSources completes LAB|DIR with the catalogue and folders.
func CompleteSources(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	if workspace.LooksLikePath(word) {
		return nil, cobra.ShellCompDirectiveFilterDirs
	}
	return CompleteSlugs(), cobra.ShellCompDirectiveNoFileComp
}

// CompleteSlugs returns the labs of the catalogue as completions.
func CompleteSlugs() []cobra.Completion {
	entries, err := handout.Catalogue()
	if err != nil {
		return nil
	}
	var list []cobra.Completion
	for _, e := range entries {
		list = append(list, cobra.CompletionWithDesc(e.Slug, e.Summary))
	}
	return list
}

// CompleteVariants completes --variant for the given lab.
func CompleteVariants(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) == 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	lab, err := workspace.Read(cmd.Context(), args[0])
	if err != nil || lab.Format == nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var list []cobra.Completion
	for name, v := range lab.Format.Variants {
		list = append(list, cobra.CompletionWithDesc(name, v.About))
	}
	return list, cobra.ShellCompDirectiveNoFileComp
}
