package intake

import (
	"context"
	"errors"
	"iter"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
)

const (
	// filesAtOnce lets the store combine the writes of many students in one sync of the disk.
	filesAtOnce = 48
	// busyTimeout is how long a server may be over its limit of requests.
	busyTimeout = time.Minute
)

// Store stores a student's submission in a class.
type Store func(ctx context.Context, student string, s class.Submission, received time.Time) error

// Import stores the new submissions of the files, and returns a result for each file. It returns an error only if the
// class cannot be reached. The same import then stores the rest.
func (p *Planner) Import(ctx context.Context, files []File, store Store) ([]Result, error) {
	var found []*Result
	all, running := errgroup.WithContext(ctx)
	all.SetLimit(filesAtOnce)
	previous := map[string]chan struct{}{} // by student: closed when the last file is stored
	for f := range p.prepare(files) {
		if running.Err() != nil {
			break
		}
		r, planned := p.Plan(f)
		found = append(found, &r)
		if len(planned) == 0 {
			continue
		}
		before, done := previous[r.Student], make(chan struct{})
		previous[r.Student] = done
		all.Go(func() error {
			defer close(done)
			if before != nil {
				<-before // it has evidence that this file only names
			}
			err := storeAll(running, store, r.Student, planned)
			if err != nil && !client.Later(err) {
				r.Outcome, r.Why = Refused, "the class does not take all of it: "+err.Error()
				return nil
			}
			return err
		})
	}
	if err := all.Wait(); err != nil {
		return nil, err
	}
	results := make([]Result, len(found))
	for i, r := range found {
		results[i] = *r
	}
	return results, ctx.Err()
}

// prepare learns what only all files together tell, and returns them with the contents of students' ZIP archives. Of
// several attempts in Blackboard, the first one comes first, because its work counts at its time.
func (p *Planner) prepare(files []File) iter.Seq[File] {
	p.hasLateFiles = slices.ContainsFunc(files, func(f File) bool { return f.from.late })
	anonymous := p.directory.anonymousSources(files)
	byUpload := func(a, b File) int { return strings.Compare(a.from.uploaded, b.from.uploaded) }
	return func(yield func(File) bool) {
		for _, outer := range slices.SortedStableFunc(slices.Values(files), byUpload) {
			outer.from.anonymous = outer.from.anonymous || outer.from.system == moodle && anonymous[outer.source]
			for _, f := range outer.contents() {
				if !yield(f) {
					return
				}
			}
		}
	}
}

func storeAll(ctx context.Context, store Store, student string, planned []Planned) error {
	for _, one := range planned {
		try := func() error { return store(ctx, student, one.Submission, one.Received) }
		if err := outbox.Patiently(ctx, busyTimeout, isBusy, try); err != nil {
			return err
		}
	}
	return nil
}

func isBusy(err error) bool {
	refusal, ok := errors.AsType[*client.Refusal](err)
	return ok && refusal.Status == http.StatusTooManyRequests
}
