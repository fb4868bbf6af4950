package rounds

import (
	"context"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/judge/sample"
)

const (
	// textSize is how many bytes of each response are compared letter by letter.
	textSize = 8 << 10
	// minPause is the shortest time between two samples, and maxAddedLoad their share of the workloads' requests.
	minPause     = 400 * time.Millisecond
	maxAddedLoad = 0.125
	// sampleTimeout limits the reading of responses outside a window.
	sampleTimeout = 5 * time.Second
)

// sender acts as one more user of a workload.
type sender interface {
	SendNext(ctx context.Context, workload string, operation int) (failure string, err error)
}

// page is a request whose responses are sampled: a read in a workload's mix, or the last one of its steps.
type page struct {
	workload  string
	operation int // counted from 1
	// isChecked is true if the workload says what a right response contains.
	isChecked bool
}

// samples are successful responses.
type samples map[page][]response.Reply

func (p Plan) pages() (pages []page) {
	for _, w := range p.Workloads {
		if !speaksHTTP(w) {
			continue
		}

		for i, op := range finalOperations(w) {
			if isRead(op) {
				pages = append(pages, page{w.Name, i + 1, op.ExpectBody != ""})
			}
		}
	}
	return pages
}

// finalOperations returns the requests with which a user of a workload can end.
func finalOperations(w workload.Spec) []workload.Operation {
	switch {
	case len(w.Steps) > 0:
		return w.Steps[len(w.Steps)-1:]
	case len(w.Mix) > 0:
		return w.Mix
	}
	return []workload.Operation{{}}
}

// pause returns the time between two samples in a window.
func (p Plan) pause() time.Duration {
	rate, steps := 0.0, 1
	for _, w := range p.Workloads {
		rate, steps = rate+w.Arrival.Rate, max(steps, len(w.Steps))
	}
	if rate == 0 { // a closed loop, or a changing rate
		return minPause
	}
	return max(minPause, time.Duration(float64(steps)/(maxAddedLoad*rate)*float64(time.Second)))
}

// read adds a response of a page, and reports whether it was a success. The users' figures show the failures.
func (s samples) read(ctx context.Context, lab sender, at page) bool {
	probe := &response.Probe{TextSize: textSize}
	failure, err := lab.SendNext(response.WithProbe(ctx, probe), at.workload, at.operation)
	if err != nil || failure != "" || probe.Reply == nil {
		return false
	}

	s[at] = append(s[at], *probe.Reply)
	return true
}

func (p Player) sampleOnce(ctx context.Context) samples {
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()

	s := samples{}
	for _, at := range p.pages() {
		s.read(ctx, p.Lab, at)
	}
	return s
}

// completeSamples reads each page until there are enough responses to know what is usual.
func (p Player) completeSamples(ctx context.Context, s samples) {
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()

	for _, at := range p.pages() {
		for len(s[at]) < sample.MinHealthy {
			if !s.read(ctx, p.Lab, at) {
				break
			}
		}
	}
}

// reader samples the pages in turn during the window of a trial. A short outage would be over after it.
type reader struct {
	ends    chan time.Time // gets the end of the window, once that is known
	known   sync.Once
	cancel  func()
	reading sync.WaitGroup
	read    samples
}

func (p Player) readInBackground(ctx context.Context) *reader {
	ctx, cancel := context.WithCancel(ctx)
	r := &reader{ends: make(chan time.Time, 1), cancel: cancel, read: samples{}}

	r.reading.Go(func() {
		select {
		case end := <-r.ends:
			p.readUntil(ctx, end, r.read)
		case <-ctx.Done():
		}
	})
	return r
}

func (p Player) readUntil(ctx context.Context, end time.Time, s samples) {
	pages := p.pages()
	for i := 0; len(pages) > 0 && stoppable.Sleep(ctx, p.pause()) == nil && p.Seen.Now().Before(end); i++ {
		s.read(ctx, p.Lab, pages[i%len(pages)])
	}
}

// follow takes the progress of the trial.
func (r *reader) follow(t experiment.Trial) {
	if !t.To.IsZero() {
		r.known.Do(func() { r.ends <- t.To })
	}
}

func (r *reader) stop() samples {
	r.cancel()
	r.reading.Wait()
	return r.read
}
