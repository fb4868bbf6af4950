package control

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
)

// Handler serves one method. Func and Stream create handlers.
type Handler struct {
	call   func(ctx context.Context, args json.RawMessage) (any, error)
	stream func(ctx context.Context, args json.RawMessage, emit func(any) error) error
}

// Handlers maps the names of a helper's methods to their handlers.
type Handlers map[string]Handler

// Merge combines the handlers of several packages. It panics if two of them have the same name.
func Merge(all ...Handlers) Handlers {
	merged := Handlers{}
	for _, handlers := range all {
		for name, handler := range handlers {
			if _, taken := merged[name]; taken {
				panic("control: duplicate handler for " + name)
			}
			merged[name] = handler
		}
	}
	return merged
}

// Func returns a handler for a function with a single result. If the arguments cannot be decoded into A (for example
// because of unknown fields), the caller gets ErrOtherVersion. Use struct{} for no arguments.
func Func[A, R any](f func(ctx context.Context, args A) (R, error)) Handler {
	return Handler{call: func(ctx context.Context, raw json.RawMessage) (any, error) {
		args, err := decode[A](raw)
		if err != nil {
			return nil, err
		}
		return f(ctx, args)
	}}
}

// Stream returns a handler for a function that emits items until it returns. emit blocks while the reader is behind,
// and returns an error when ctx is done.
func Stream[A any](f func(ctx context.Context, args A, emit func(any) error) error) Handler {
	return Handler{stream: func(ctx context.Context, raw json.RawMessage, emit func(any) error) error {
		args, err := decode[A](raw)
		if err != nil {
			return err
		}
		return f(ctx, args, emit)
	}}
}

func decode[A any](raw json.RawMessage) (A, error) {
	var args A
	if len(raw) == 0 {
		return args, nil
	}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	if err := d.Decode(&args); err != nil {
		return args, &Error{Code: CodeMethod, Text: fmt.Sprintf("arguments: %v", err)}
	}
	return args, nil
}
