package action

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Queue runs jobs. It lasts as long as the dashboard, so a job goes on when the user opens another lab.
type Queue struct {
	// Commander is nil during a replay.
	Commander port.Commander
	// Last is the job that the footer reports on, or nil.
	Last *Job

	ctx     context.Context
	now     func() time.Time
	running []*Job
	waiting []turn
	calling bool // a turn is being called, so what it adds comes before the other turns
	wg      sync.WaitGroup
}

// turn is a change, or a function that only waits for the changes before it.
type turn struct {
	job   *Job
	call  func() tea.Cmd
	ready func() bool // can hold the call back; nil for a job
}

// NewQueue returns a queue whose jobs end with the context.
func NewQueue(ctx context.Context, commander port.Commander, now func() time.Time) *Queue {
	return &Queue{Commander: commander, ctx: ctx, now: now}
}

// Add runs a job, after earlier changes if it is one.
func (q *Queue) Add(j *Job) tea.Cmd {
	j.Started, q.Last = q.now(), j
	if j.Changes() && q.Busy() {
		q.waiting = append(q.waiting, turn{job: j})
		return nil
	}
	return q.start(j)
}

// InTurn calls f when the changes of all earlier keys have finished.
func (q *Queue) InTurn(f func() tea.Cmd) tea.Cmd { return q.When(func() bool { return true }, f) }

// When is like InTurn, but also waits until ready returns true. Later changes wait with it, and Advance asks again.
func (q *Queue) When(ready func() bool, f func() tea.Cmd) tea.Cmd {
	if !q.Busy() && ready() {
		return f()
	}

	at := len(q.waiting)
	if q.calling {
		at = 0
	}
	q.waiting = slices.Insert(q.waiting, at, turn{call: f, ready: ready})
	return nil
}

// Busy reports whether a change would have to wait.
func (q *Queue) Busy() bool { return q.Changing() != nil || (len(q.waiting) > 0 && !q.calling) }

// HasWaitingCall reports whether a function waits for its turn, so that not all coming changes are known.
func (q *Queue) HasWaitingCall() bool {
	return slices.ContainsFunc(q.waiting, func(t turn) bool { return t.job == nil })
}

// Drop forgets a job that has not started, and reports whether it was one.
func (q *Queue) Drop(j *Job) bool {
	i := slices.IndexFunc(q.waiting, func(t turn) bool { return t.job == j })
	if i < 0 || j == nil {
		return false
	}

	q.waiting = slices.Delete(q.waiting, i, i+1)
	j.Done, j.Err = true, errStopped
	if q.Last == j {
		q.Last = q.Changing()
	}
	return true
}

var errStopped = errors.New("stopped")

// Stop cancels a job.
func (q *Queue) Stop(j *Job) {
	j.stopped = true
	if !q.Drop(j) && j.cancel != nil {
		j.cancel()
	}
}

// Running returns the jobs that have started and not ended.
func (q *Queue) Running() []*Job { return q.running }

// Unfinished returns the running jobs, and then the waiting ones in their order.
func (q *Queue) Unfinished() []*Job {
	jobs := slices.Clone(q.running)
	for _, t := range q.waiting {
		if t.job != nil {
			jobs = append(jobs, t.job)
		}
	}
	return jobs
}

// LastWaiting returns the job at the end of the queue, or nil if something else or nothing waits there.
func (q *Queue) LastWaiting() *Job {
	if len(q.waiting) == 0 {
		return nil
	}
	return q.waiting[len(q.waiting)-1].job
}

// Changing returns the running change, or nil if there is none.
func (q *Queue) Changing() *Job {
	if i := slices.IndexFunc(q.running, (*Job).Changes); i >= 0 {
		return q.running[i]
	}
	return nil
}

// Close cancels the running jobs, and waits for them.
func (q *Queue) Close() {
	for _, j := range q.running {
		j.cancel()
		for range j.results {
		}
	}
	q.wg.Wait()
}

func (q *Queue) start(j *Job) tea.Cmd {
	if j.OnStart != nil {
		j.OnStart()
	}

	ctx, cancel := context.WithCancel(q.ctx)
	j.cancel, j.results = cancel, make(chan screen.Result, 64)
	q.running = append(q.running, j)
	target := Target{q.Commander, j.Project}
	q.wg.Go(func() {
		defer close(j.results)
		defer cancel()
		q.run(ctx, j, target)
	})
	return screen.EachAsync(j.results)
}

// run is the goroutine of a job.
func (q *Queue) run(ctx context.Context, j *Job, target Target) {
	send := func(ctx context.Context, result screen.Result) {
		select {
		case j.results <- result:
		case <-ctx.Done():
		}
	}
	out := &LineWriter{
		OnLine:   func(line string) { send(ctx, screen.Change(func() { j.print(line) })) },
		OnStatus: func(text string) { send(ctx, screen.Change(func() { j.Status = text })) },
	}

	err := j.Action.Do(ctx, target, out)
	out.Flush()
	send(q.ctx, func() tea.Cmd { return q.finish(j, err) }) // even if the job was cancelled, because others wait for it
}

func (q *Queue) finish(j *Job, err error) tea.Cmd {
	if err != nil && j.stopped {
		err = errStopped
	}
	j.Done, j.Err, j.Ended = true, err, q.now()
	q.running = slices.DeleteFunc(q.running, func(other *Job) bool { return other == j })

	var cmd tea.Cmd
	if j.OnEnd != nil {
		cmd = j.OnEnd()
	}
	return tea.Batch(cmd, q.Advance())
}

// Advance starts what no longer has to wait.
func (q *Queue) Advance() tea.Cmd {
	var cmds []tea.Cmd
	for len(q.waiting) > 0 && q.Changing() == nil {
		next := q.waiting[0]
		if next.job == nil && !next.ready() {
			break
		}

		q.waiting = q.waiting[1:]
		if next.job == nil {
			q.calling = true
			cmds = append(cmds, next.call())
			q.calling = false
			continue
		}
		q.Last = next.job
		cmds = append(cmds, q.start(next.job))
	}
	return tea.Batch(cmds...)
}
