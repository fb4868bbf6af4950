package clients

import (
	"context"
	"encoding/json"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
)

// Handlers returns the methods with which a lab's traffic client records histories.
func Handlers() control.Handlers {
	stream := control.Stream(func(ctx context.Context, spec drive.Spec, emit func(any) error) error {
		out := &emitter{emit: emit}
		if err := Run(ctx, spec, history.NewRecorder(out, nil)); err != nil {
			return err
		}
		return out.err
	})
	return control.Handlers{drive.MethodRecord: stream}
}

// emitter sends each line as an item of the stream.
type emitter struct {
	mu   sync.Mutex
	emit func(any) error
	err  error
}

func (e *emitter) Write(line []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.err == nil {
		e.err = e.emit(json.RawMessage(line))
	}
	if e.err != nil {
		return 0, e.err
	}
	return len(line), nil
}
