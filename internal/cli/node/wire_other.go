//go:build !linux

package node

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

func runWire(context.Context, *console.Console, wireOptions) error {
	return errors.New("the wire only runs on Linux, inside a lab")
}

func runLoopback(context.Context, *console.Console) error {
	return errors.New("the loopback helper only runs on Linux, inside a lab")
}

func runFence(context.Context, wire.FenceAsk) (wire.FenceReply, error) {
	return wire.FenceReply{}, errors.New("the fence helper only runs on Linux, inside a lab")
}
