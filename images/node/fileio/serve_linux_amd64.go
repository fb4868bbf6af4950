package fileio

import (
	"bytes"
	"context"
	"os"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images/node/beside"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// scanInterval is how often Serve looks for processes that none of the node's other processes started, such as those of `docker exec`.
const scanInterval = 5 * time.Millisecond

// endTimeout is how long Serve waits for system calls that have to return an error.
const endTimeout = time.Second

// Serve applies the fault until ctx ends. It calls ready when it follows all of the node's threads. The kernel releases them when this process ends.
func Serve(ctx context.Context, fault Fault, ready func()) error {
	if err := fault.Check(); err != nil {
		return err
	}
	if err := beside.Require(); err != nil {
		return err
	}
	runtime.LockOSThread() // only the thread that follows another one may control it
	alarm, err := newAlarm()
	if err != nil {
		return err
	}
	t := &tracer{fault: fault, failing: map[int]bool{}, alarm: alarm}
	known, err := t.spread(nil)
	if err != nil {
		return err
	}
	ready()
	done := make(chan struct{})
	defer close(done)
	go alarm.repeat(done)
	var latest beside.Newest
	for scanned := time.Now(); ctx.Err() == nil; t.release() {
		t.handle()
		if time.Since(scanned) > scanInterval {
			scanned = time.Now()
			if latest.Recent() {
				known, _ = t.spread(known) // a process that cannot be followed is tried again
			}
		}
	}
	t.over = true
	t.release()
	for began := time.Now(); len(t.failing) > 0 && time.Since(began) < endTimeout; {
		t.handle()
	}
	return nil
}

// tracerOf returns the ID of the thread that follows another one, from the latter's file /proc/ID/status.
func tracerOf(status []byte) int {
	_, line, _ := bytes.Cut(status, []byte("\nTracerPid:"))
	line, _, _ = bytes.Cut(line, []byte("\n"))
	id, _ := strconv.Atoi(string(bytes.TrimSpace(line)))
	return id
}

// checkTimeout is how long a program that has just started may take until it is followed.
const checkTimeout = time.Second

// hitFile exists in this program's container after Serve has affected an access.
const hitFile = "/dev/.ddsctl-fileio-hit"

// Check reports whether all programs of the node are followed by another process of this program's container that runs
// the same command. If they are, but none of their accesses has been affected so far, the error is fs.ErrNotExist.
func Check(ctx context.Context) (bool, error) {
	if err := beside.Require(); err != nil {
		return false, err
	}
	for began := time.Now(); ; {
		if followed() {
			_, err := os.Stat(hitFile)
			return err == nil, err
		}
		if time.Since(began) > checkTimeout {
			return false, nil
		}
		if err := stoppable.Sleep(ctx, scanInterval); err != nil {
			return false, err
		}
	}
}

func followed() bool {
	some := false
	for _, pid := range beside.Numbers("/proc") {
		if !beside.InNode(pid) {
			continue
		}
		folder := beside.Threads(pid)
		for _, thread := range beside.Numbers(folder) {
			if beside.Ended(folder, thread) {
				continue
			}
			command, err := os.ReadFile("/proc/" + strconv.Itoa(follower(thread)) + "/cmdline")
			if err != nil || !strings.Contains(string(command), "\x00"+Role+"\x00") {
				return false
			}
			some = true
		}
	}
	return some
}
