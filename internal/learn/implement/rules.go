package implement

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

const rulesTimeout = 30 * time.Second // for one reply

// The phases of a fault. It may have an effect from the first to the last, and certainly has one between the others.
const (
	phaseBegan   = "began"
	phaseActive  = "active"
	phaseHealing = "healing"
	phaseEnded   = "ended"
)

// news is a line for the command that checks the rules. That command notes the times of faults itself, because the
// clock of the engine's machine can differ from this one's.
type news struct {
	Time  float64    `json:"time"` // when it was sent, in Unix seconds of this machine
	Fault *faultNews `json:"fault,omitempty"`
	Judge *judgeNews `json:"judge,omitempty"`
}

type faultNews struct {
	fault.Spec
	ID    int    `json:"id"`
	Phase string `json:"phase"`
}

// judgeNews asks for a verdict. It brings the program's calls since the previous one.
type judgeNews struct {
	Exchanges []telemetry.Exchange `json:"exchanges,omitempty"`
	Lag       float64              `json:"lag"`  // seconds for which exchanges are still missing
	Gaps      bool                 `json:"gaps"` // some were not read
}

// ruling is the reply to news. Exit and Output mean the same as those of a command in a check.
type ruling struct {
	Exit   int    `json:"exit"`
	Output string `json:"output"`
}

type executor interface {
	Exec(ctx context.Context, node string, spec engine.ExecSpec) (int, error)
}

// ruleChecker is the running command that checks the rules over the history of a stage.
type ruleChecker struct {
	mu      sync.Mutex
	in      *json.Encoder
	out     *json.Decoder
	timeout time.Duration
	stop    context.CancelCauseFunc
	running sync.WaitGroup
}

// startRules starts the command. It runs until ctx ends or close is called.
func startRules(ctx context.Context, lab executor, command format.Command) *ruleChecker {
	stdin, toCommand := io.Pipe()
	fromCommand, stdout := io.Pipe()
	c := &ruleChecker{in: json.NewEncoder(toCommand), out: json.NewDecoder(fromCommand)}
	c.timeout = cmp.Or(command.Timeout.Std(), rulesTimeout)
	ctx, c.stop = context.WithCancelCause(ctx)
	c.running.Go(func() {
		var stderr bytes.Buffer
		spec := engine.ExecSpec{Command: command.Run, User: command.User, Stdin: stdin, Stdout: stdout, Stderr: &stderr}
		code, err := lab.Exec(ctx, command.Node, spec)
		ended := fmt.Errorf("the command has ended with code %d: %s", code, check.FirstLine(stderr.String()))
		c.stop(cmp.Or(err, ended))
	})
	c.running.Go(func() {
		<-ctx.Done()
		stdin.CloseWithError(context.Cause(ctx))
		stdout.CloseWithError(context.Cause(ctx))
	})
	return c
}

// tell sends news and waits for the reply. After an error, all further calls fail too.
func (c *ruleChecker) tell(n news) (r ruling, err error) {
	n.Time = float64(time.Now().UnixMicro()) / 1e6
	c.mu.Lock()
	defer c.mu.Unlock()
	late := time.AfterFunc(c.timeout, func() { c.stop(fmt.Errorf("no reply within %v", c.timeout)) })
	defer late.Stop()
	if err = c.in.Encode(n); err == nil {
		err = c.out.Decode(&r)
	}
	if err == nil && r.Exit > 1 {
		err = errors.New(check.FirstLine(r.Output))
	}
	if err != nil {
		c.stop(err)
	}
	return r, err
}

func (c *ruleChecker) close() {
	if c != nil {
		c.stop(nil)
		c.running.Wait()
	}
}

// Rules returns the numbered rules of the contract, each in one line of Markdown.
func (p *Pattern) Rules() (rules []string) {
	text, _ := p.File(labs.GuideFile) // Contract reports if it is missing
	for _, item := range numberedItem.FindAllSubmatch(text, -1) {
		if string(item[1]) == fmt.Sprint(len(rules)+1) {
			rules = append(rules, strings.Join(strings.Fields(string(item[2])), " "))
		}
	}
	return rules
}

var numberedItem = lazyre.New(`(?m)^(\d+)\. (.*(?:\n +\S.*)*)`)

// quote returns a rule with its number, or "" if the contract has no such rule.
func (p *Pattern) quote(number int) string {
	if number < 1 {
		return ""
	}
	if rules := p.Rules(); number <= len(rules) {
		return fmt.Sprintf("Rule %d: %s", number, strings.ReplaceAll(rules[number-1], "*", ""))
	}
	return ""
}
