package watcher

import (
	"errors"
	"maps"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
)

// page is where a container is asked for its statistics.
type page struct {
	container string
	probe.Component
}

// pages remembers the servers that have no statistics, so that they are asked only once. Such a request often goes to
// the project's application, and into its log. It outlives a watch, because each change of any node begins a new one.
type pages struct {
	mu sync.Mutex
	// reasons has why a page is missing, or "" if it has been read. An error of such a page may pass.
	reasons map[page]string
}

// missingPage is the error of a reader.Reader if the server has answered with something other than statistics.
type missingPage interface {
	error
	MissingPage()
}

// keep forgets all containers but those of the nodes that are running. One that starts again may have changed.
func (p *pages) keep(nodes []probe.Node) {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.reasons, func(at page, _ string) bool {
		return !slices.ContainsFunc(nodes, func(n probe.Node) bool {
			return n.ID == at.container && n.Address.IsValid()
		})
	})
}

// whyMissing returns the reason why a page is not to be asked for, or "".
func (p *pages) whyMissing(at page) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.reasons[at]
}

// note records the result of reading a page.
func (p *pages) note(at page, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, known := p.reasons[at]
	_, missing := errors.AsType[missingPage](err)
	if err == nil {
		p.reasons[at] = ""
	} else if missing && !known {
		p.reasons[at] = err.Error()
	}
}
