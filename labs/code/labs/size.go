package labs

import (
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Replicas returns the number of nodes of each service, according to the lab's files.
func (l *Lab) Replicas() map[string]int {
	counts := make(map[string]int, len(l.Project.Services))
	for name, service := range l.Project.Services {
		counts[name] = service.GetScale()
	}
	return counts
}

// CheckScale returns an error if the lab does not support these numbers of nodes for some of its services. running has
// the present numbers, which are always accepted for their service.
func (l *Lab) CheckScale(running, counts map[string]int) error {
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		service := l.Project.Services[name]
		if counts[name] > max(running[name], service.GetScale()) {
			if err := l.checkSupported(name, counts[name]); err != nil {
				return err
			}
		}
	}

	all := l.Replicas()
	maps.Copy(all, running)
	maps.Copy(all, counts)
	return l.checkSize(all)
}

// checkSupported returns an error if a service would have more nodes than its max_replicas.
func (l *Lab) checkSupported(service string, count int) error {
	supported := l.Service(service).MaxReplicas
	if supported == 0 || count <= supported {
		return nil
	}

	err := fmt.Errorf("%s supports at most %s of %s, not %d",
		l.Slug, plural.Count(supported, "replica"), service, count)
	if instead := l.Service(service).InsteadOfScaling; instead != "" {
		return hint.Wrap(err, "%s", instead)
	}

	next := fmt.Sprintf("to use more, configure the services that call %s for them, and raise its max_replicas in %s",
		service, FormatFile)
	if l.Source == SourceCatalogue {
		next += fmt.Sprintf("; `ddsctl lab init %s ./mine` makes a copy to edit", l.Slug)
	}
	return hint.Wrap(err, "%s", next)
}

// noteUnsupported adds a note for each service whose Compose file exceeds its max_replicas. That is no error, because
// whoever has edited the file may also have adapted the callers.
func (l *Lab) noteUnsupported() {
	for _, name := range l.Project.ServiceNames() {
		service := l.Project.Services[name]
		if err := l.checkSupported(name, service.GetScale()); err != nil {
			l.Notes = append(l.Notes, fmt.Sprintf("%v; %s", err, hint.Of(err)))
		}
	}
}

// checkSize returns an error if the lab exceeds a limit with these numbers of nodes. It expands none of them.
func (l *Lab) checkSize(counts map[string]int) error {
	var nodes int64
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		if err := userfile.Replicas.Check(int64(counts[name])); err != nil {
			return fmt.Errorf("service %s, with a scale of %d, %w", name, counts[name], err)
		}
		nodes += int64(counts[name])
	}
	if err := userfile.Nodes.Check(nodes); err != nil {
		return fmt.Errorf("%s %w", l.Slug, err)
	}

	if nodes*nodes <= userfile.Links.Max() { // guessing the links takes time, and they cannot be too many
		return nil
	}
	var links int64
	for _, link := range l.Links() {
		links += int64(max(1, counts[link.From]) * max(1, counts[link.To]))
	}
	if err := userfile.Links.Check(links); err != nil {
		return fmt.Errorf("%s %w", l.Slug, err)
	}
	return nil
}
