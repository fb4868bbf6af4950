package node

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"sync"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/version"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe/watcher"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/agent"
)

// runWire runs the wire helper until ctx ends. Then it undoes all link faults and removes its rules from the kernel.
func runWire(ctx context.Context, con *console.Console, o wireOptions) (err error) {
	log := logger(con)
	o.seed = cmp.Or(o.seed, rand.Uint64())
	log.Info("wire", "version", version.Get().Version, "seed", o.seed)
	a, err := agent.New(agent.Options{Folder: o.folder, Seed: o.seed, Log: log, Machine: o.machine})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, a.Close()) }()
	listener, err := control.Listen(o.socket)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()                        // before the wait
	running.Go(func() { _ = a.Run(ctx) }) // only ends with ctx

	handlers := control.Merge(a.Handlers(), watcher.Handlers(watcher.Options{}))
	running.Go(func() {
		if err := control.ServeShared(ctx, standardStreams(con), handlers); err != nil {
			log.Error("cannot read standard input", "error", err)
		}
	})
	return control.Serve(ctx, listener, handlers)
}

func runFence(ctx context.Context, ask wire.FenceAsk) (wire.FenceReply, error) {
	return agent.Fence(ctx, ask)
}

// runLoopback serves one client on the standard streams.
func runLoopback(ctx context.Context, con *console.Console) error {
	return control.ServeStream(ctx, standardStreams(con), agent.LoopbackHandlers(logger(con)))
}

// standardStreams returns standard input and output as one stream. Closing it ends a read, which closing standard input
// would not.
func standardStreams(con *console.Console) io.ReadWriteCloser {
	reader, writer := io.Pipe()
	go func() {
		_, err := io.Copy(writer, con.Stdin)
		_ = writer.CloseWithError(err) // nil becomes io.EOF
	}()
	return struct {
		io.ReadCloser
		io.Writer
	}{reader, con.Stdout}
}
