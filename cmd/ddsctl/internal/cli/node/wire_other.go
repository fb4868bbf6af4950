//go:build !linux

package node

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
)

func runWire(context.Context, *console.Console, wireOptions) error {
	return errors.New("the wire only runs on Linux, inside a lab")
}

func runLoopback(context.Context, *console.Console) error {
	return errors.New("the loopback helper only runs on Linux, inside a lab")
}
