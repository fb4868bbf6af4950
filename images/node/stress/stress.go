// Package stress uses up processor time, memory and disk bandwidth. It runs in a node of a lab, so that the node's own
// program has to share its limits with it.
//
//	load := stress.Load{Threads: 2, Writers: 1, Folder: "/"}
//	err := load.Run(ctx, func() { fmt.Println("ready") }) // until ctx ends
package stress

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Load is the load that Run puts on a node.
type Load struct {
	Threads int    // compute all the time
	Writers int    // write to the disk all the time
	Folder  string // of the files that Writers write
	Memory  int64  // bytes, in a process of its own; see Hold
}

const (
	block = 1 << 20
	// fileBlocks is the number of blocks after which a writer starts again at the beginning of its file.
	fileBlocks = 64
)

// Run loads the node until ctx ends. It calls ready when everything is in use. Its files have no name, so nothing is left of them.
func (l Load) Run(ctx context.Context, ready func()) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	runtime.GOMAXPROCS(l.Threads + l.Writers + 2) // by default Go respects the node's limit
	var work sync.WaitGroup
	defer work.Wait()
	defer cancel()
	failed := make(chan error, l.Writers)
	for range l.Writers {
		file, err := nameless(l.Folder)
		if err != nil {
			return err
		}
		if _, err := file.Write(make([]byte, block)); err != nil {
			return errors.Join(fmt.Errorf("write to %s: %w", l.Folder, err), file.Close())
		}
		work.Go(func() { failed <- errors.Join(write(ctx, file), file.Close()) })
	}
	for range l.Threads {
		work.Go(func() { compute(ctx) })
	}
	if l.Memory > 0 {
		holding, err := hold(ctx, l.Memory)
		if err != nil {
			return err
		}
		work.Go(func() { holding.keep(ctx, l.Memory) })
	}
	ready()
	select {
	case <-ctx.Done():
		return nil
	case err := <-failed:
		return err
	}
}

func compute(ctx context.Context) {
	x := uint64(1)
	for ctx.Err() == nil {
		for range 1 << 20 {
			x ^= x << 13
			x ^= x >> 7
			x ^= x << 17
		}
	}
	runtime.KeepAlive(x)
}

// nameless returns a new file that vanishes when it is closed, even if this process is killed.
func nameless(folder string) (*os.File, error) {
	file, err := os.CreateTemp(folder, ".ddsctl-stress-*")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(file.Name()); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}

// write writes to the disk until ctx ends. On a full disk, it continues at the beginning of the file.
func write(ctx context.Context, file *os.File) error {
	data := make([]byte, block)
	for n := 0; ctx.Err() == nil; n++ {
		if n%fileBlocks == 0 {
			if _, err := file.Seek(0, io.SeekStart); err != nil {
				return err
			}
		}
		data[0]++
		_, err := file.Write(data)
		if errors.Is(err, syscall.ENOSPC) {
			n, err = -1, nil
		}
		if err = errors.Join(err, file.Sync()); err != nil {
			return err
		}
	}
	return nil
}

// touchEvery is how often Hold uses its memory, so that the kernel does not swap it out.
const touchEvery = time.Second

// Hold occupies memory until ctx or the input ends. The input is a pipe from the parent process, so that Hold does not outlive it.
func Hold(ctx context.Context, bytes int64, input io.Reader, ready func()) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		_, _ = io.Copy(io.Discard, input)
		cancel()
	}()
	memory := make([]byte, bytes)
	touch := func() {
		for i := 0; i < len(memory); i += os.Getpagesize() {
			memory[i]++
		}
	}
	touch()
	ready()
	for {
		if stoppable.Sleep(ctx, touchEvery) != nil {
			return
		}
		touch()
	}
}
