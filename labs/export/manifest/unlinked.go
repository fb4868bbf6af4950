package manifest

import (
	"regexp"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/labs/format"
)

// needsMoreThanLinks reports whether a service may open connections to another one that the lab's links do not list. Links
// describe the picture of a lab, which usually leaves out jobs and the internal ports of a cluster.
func (w *writer) needsMoreThanLinks(from, to string) bool {
	if !w.shareNetwork(from, to) {
		return false
	}
	links := slices.DeleteFunc(w.lab.Links(), func(l format.Link) bool {
		source, _ := w.service(l.From)
		return source != from
	})
	if w.services[from].Ends && len(links) == 0 {
		return true
	}
	address := regexp.MustCompile(`(?:^|[^\w.-])` + regexp.QuoteMeta(to) + `:(\d+)`)
	for _, text := range w.settings(from) {
		for _, found := range address.FindAllStringSubmatch(text, -1) {
			listed := slices.ContainsFunc(links, func(l format.Link) bool {
				target, _ := w.service(l.To)
				return w.of[target] == w.of[to] && (l.Port == 0 || strconv.Itoa(int(l.Port)) == found[1])
			})
			if !listed {
				return true
			}
		}
	}
	return false
}

func (w *writer) shareNetwork(a, b string) bool {
	for network := range w.lab.Project.Services[a].Networks {
		if _, ok := w.lab.Project.Services[b].Networks[network]; ok {
			return true
		}
	}
	return false
}
