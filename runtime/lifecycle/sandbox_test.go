package lifecycle_test

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine/fake"
)

// newSandbox returns an in-memory engine. The name of an image determines what its containers do: "done" exits with 0,
// "bad" prints a word and exits with 3, all others run until they are stopped. Commands in containers succeed.
func newSandbox() *fake.Engine {
	return fake.New(fake.Options{Program: sandboxProgram})
}

func sandboxProgram(ctx context.Context, p fake.Process) int {
	switch {
	case p.Exec || p.Container.Image == "done":
		return 0
	case p.Container.Image == "bad":
		_, _ = fmt.Fprintf(p.Stdout, "%s says goodbye\n", p.Container.Name)
		return 3
	}
	<-ctx.Done()
	return 0
}

// quick is a clock on which short pauses end at once, and those longer than a second never end.
type quick struct {
	mu  sync.Mutex
	now time.Time
}

func (q *quick) Now() time.Time {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.now
}

func (q *quick) After(d time.Duration) <-chan time.Time {
	if d > time.Second {
		return nil
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.now = q.now.Add(d)
	over := make(chan time.Time, 1)
	over <- q.now
	return over
}
