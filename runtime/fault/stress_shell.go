package fault

import (
	"bytes"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// If the node's image has a shell, it is enough for a stress: nothing has to be copied into the node, so its file system may be read-only,
// and it needs hardly any memory. The path of Before is then a file with the ID of the shell, whose children do the work. The shell waits
// for them, because the node's first process may not do that for processes that are not its own.

// stressScript gets the file, the threads that compute, the bytes of memory, the threads that write, their folder, and the duration in seconds.
const stressScript = `for c in head tail sleep dd rm; do command -v $c >/dev/null || exit 127; done
if [ $4 -gt 0 ]; then (: >"$5/.ddsctl-stress-$$") || exit 1; rm -f "$5/.ddsctl-stress-$$"; fi
echo $$ >"$1" || exit 1
trap 'trap "" TERM; kill -TERM 0; wait; rm -f "$1"; exit 0' TERM
i=0; while [ $i -lt $2 ]; do (while :; do :; done) & i=$((i+1)); done
if [ $3 -gt 0 ]; then { head -c $3 /dev/zero; exec sleep 1000000000; } | tail -c $3 >/dev/null & fi
i=0; while [ $i -lt $4 ]; do (
	trap 'exit 0' TERM
	f="$5/.ddsctl-stress-$$-$i"; exec 3<>"$f"; rm -f "$f"
	while :; do dd if=/dev/zero of=/proc/self/fd/3 bs=1048576 count=64 conv=notrunc,fsync || sleep 1; done
) >/dev/null 2>&1 & i=$((i+1)); done
if [ $6 -gt 0 ]; then (trap 'exit 0' TERM; sleep $6; kill -TERM $$) >/dev/null 2>&1 & fi
echo ready; exec >/dev/null 2>&1
wait; rm -f "$1"`

// notShell is the exit code of the following scripts if the stress does not run in a shell.
const notShell = 3

const findShell = `[ -L "$1" ] && exit 3; [ -f "$1" ] || exit 3; read -r p <"$1"; `

const stopScript = findShell + `kill -TERM "$p" 2>/dev/null; i=0
while [ -e "/proc/$p" ] && [ $i -lt 5 ]; do sleep 1; i=$((i+1)); done
[ -e "/proc/$p" ] && kill -KILL -- "-$p"; rm -f "$1"`

// countScript prints the ID of the shell, and then what the kernel counted for each process.
const countScript = findShell + `echo "shell $p"; for d in /proc/[0-9]*; do cat $d/stat $d/io 2>/dev/null; done; exit 0`

func shell(script string, arguments ...string) []string {
	return append([]string{"/bin/sh", "-c", script, "ddsctl-stress"}, arguments...)
}

// startInShell starts the stress with the node's own shell. The error is errNoProgram if the image does not have one.
func (s stress) startInShell(ctx context.Context, e Engine, node engine.Detail, p Params, before Before) error {
	compute, err := s.threads(p, "cpu")
	if err != nil {
		return err
	}
	writers, err := s.threads(p, "io")
	if err != nil {
		return err
	}
	memory, err := p.bytes("memory", 0)
	if err != nil {
		return err
	}
	seconds := int((before.For + time.Second - 1) / time.Second)
	err = launch(ctx, e, node.ID, shell(stressScript, before.Path, strconv.Itoa(compute), strconv.FormatInt(memory, 10), strconv.Itoa(writers),
		strings.TrimSuffix(p["path"], "/"), strconv.Itoa(seconds)))
	if err != nil {
		return err
	}
	if found, _ := s.inShell(ctx, e, node, p, before); found == wire.No && memory > 0 {
		return hint.Wrap(fmt.Errorf("the kernel does not give the node another %s of memory", p["memory"]), "use a lower value for --memory")
	}
	return nil
}

// stopInShell ends a stress that runs in a shell, and reports whether there was one.
func (stress) stopInShell(ctx context.Context, e Engine, node engine.Detail, before Before) (found bool, err error) {
	code, said, err := asRoot(ctx, e, node.ID, shell(stopScript, before.Path))
	switch {
	case noProgram(code, err), err == nil && code == notShell:
		return false, nil
	case err == nil && code != 0:
		err = fmt.Errorf("exit code %d: %s", code, said)
	}
	if err != nil {
		return true, fmt.Errorf("end the stress: %w", err)
	}
	return true, nil
}

// samples is how often inShell looks for activity. On a busy machine, processes may have to wait for a while.
const samples = 20

// inShell reports whether a stress that runs in a shell uses what it should, according to the kernel's counters. ok is false if it does not run in a shell.
func (s stress) inShell(ctx context.Context, e Engine, node engine.Detail, p Params, before Before) (verdict wire.Verdict, ok bool) {
	memory, err := p.bytes("memory", 0)
	if err != nil {
		return wire.Unknown, true
	}
	var first processes
	for i := range samples {
		var out bytes.Buffer
		code, err := e.Exec(ctx, node.ID, engine.ExecSpec{Command: shell(countScript, before.Path), User: "0", Stdout: &out})
		switch {
		case noProgram(code, err), err == nil && code == notShell:
			return wire.No, false
		case err != nil || code != 0:
			return wire.Unknown, true
		}
		now := parseProcesses(out.String())
		if i == 0 {
			first = now
		}
		if (p["cpu"] == "" || now.ticks > first.ticks) && (p["io"] == "" || now.written != first.written) && now.memory >= memory {
			return wire.Yes, true
		}
		if stoppable.Sleep(ctx, 100*time.Millisecond) != nil {
			return wire.Unknown, true
		}
	}
	return wire.No, true
}

// processes is what the kernel counted for the processes of a stress.
type processes struct{ ticks, memory, written int64 }

// pageSize is the unit of memory in /proc/PID/stat on the machines that are common. Where pages are larger, the memory is underestimated.
const pageSize = 4096

// parseProcesses parses the output of countScript.
func parseProcesses(text string) processes {
	var all processes
	var session string
	ours := false
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if id, ok := strings.CutPrefix(line, "shell "); ok {
			session = id
		} else if written, ok := strings.CutPrefix(line, "write_bytes: "); ok && ours {
			all.written += number(written)
		} else if _, rest, found := strings.CutLast(line, ")"); found { // the name of the program is in parentheses
			const sessionField, user, system, resident = 3, 11, 12, 21
			fields := strings.Fields(rest)
			if ours = len(fields) > resident && fields[sessionField] == session; ours {
				all.ticks += number(fields[user]) + number(fields[system])
				all.memory += number(fields[resident]) * pageSize
			}
		}
	}
	return all
}

func number(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64) // the kernel writes nothing else
	return n
}
