package dash

import (
	"bufio"
	"compress/gzip"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Limits of what a dashboard shows from an earlier one.
const (
	pastSnapshots = 300 // two and a half minutes
	pastAge       = time.Hour
	pastLinks     = 400 * pastSnapshots // in all Snapshots together
)

// dashPast keeps the last Snapshots of labs for the next dashboard. They are only a convenience: if they cannot be saved or read, it starts empty.
type dashPast struct {
	folder string
	mutex  sync.Mutex                      // a lab is opened while Snapshots of another can still arrive
	labs   map[string][]telemetry.Snapshot // by project
}

func newDashPast() *dashPast {
	return &dashPast{folder: filepath.Join(xdg.StateHome, "ddsctl", "dash"), labs: map[string][]telemetry.Snapshot{}}
}

func (p *dashPast) file(project string) string {
	return filepath.Join(p.folder, filepath.Base(project)+".jsonl.gz")
}

// add remembers a Snapshot without its single requests. It never fails.
func (p *dashPast) add(s telemetry.Snapshot) error {
	s.Exchanges, s.ExchangesOmitted = nil, 0
	p.mutex.Lock()
	defer p.mutex.Unlock()
	list := append(p.labs[s.Project], telemetry.ForDrawing(s))
	if limit := max(min(pastSnapshots, pastLinks/max(len(s.Links), 1)), 1); len(list) > limit+limit/10 {
		list = slices.Delete(list, 0, len(list)-limit)
	}
	p.labs[s.Project] = list
	return nil
}

// has reports whether the dashboard has shown a lab.
func (p *dashPast) has(project string) bool {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return len(p.labs[project]) > 0
}

// save writes what add has remembered, and removes what is too old.
func (p *dashPast) save(now time.Time) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	old, _ := fs.Glob(os.DirFS(p.folder), filepath.Base(p.file("*")))
	for _, name := range old {
		name = filepath.Join(p.folder, name)
		if info, err := os.Stat(name); err == nil && now.Sub(info.ModTime()) > pastAge {
			_ = os.Remove(name)
		}
	}
	for project, list := range p.labs {
		if project == "" || os.MkdirAll(p.folder, 0o700) != nil {
			continue
		}
		_ = atomicfile.Write(p.file(project), 0o600, func(w io.Writer) error {
			packed, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
			if err != nil {
				return err
			}
			for _, s := range list[max(len(list)-pastSnapshots, 0):] {
				if err := telemetry.Write(packed, s); err != nil {
					return err
				}
			}
			return packed.Close()
		})
	}
}

// of returns the last Snapshots of a lab, oldest first, if the lab still has one of the containers: those of this
// dashboard, or else those of an earlier one.
func (p *dashPast) of(project string, containers []engine.Container, now time.Time) []telemetry.Snapshot {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	list := p.labs[project]
	if len(list) == 0 {
		list = p.read(project)
	}
	if len(list) == 0 || now.Sub(list[len(list)-1].Time) > pastAge {
		return nil
	}
	for _, n := range list[len(list)-1].Nodes {
		for _, c := range containers {
			if c.ID == n.ID {
				p.labs[project] = list
				return slices.Clone(list)
			}
		}
	}
	return nil
}

// read returns the Snapshots that an earlier dashboard has saved, or none if it cannot read all of them.
func (p *dashPast) read(project string) (list []telemetry.Snapshot) {
	file, err := os.Open(p.file(project))
	if err != nil {
		return nil
	}
	defer func() { _ = file.Close() }()
	packed, err := gzip.NewReader(bufio.NewReader(file))
	if err != nil {
		return nil
	}
	for s, err := range telemetry.Read(userfile.Reader(file.Name(), packed, userfile.Data)) {
		if err != nil {
			return nil
		}
		list = append(list, s)
	}
	return list
}
