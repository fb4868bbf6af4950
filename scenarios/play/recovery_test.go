package play

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

const breaksItself = `
version: 1
title: A command breaks the lab
lab: sharded-redis
phases:
  - name: first
    for: 2s
    steps: [{run: {node: redis-1, run: [prepare]}}]
  - name: second
    for: 2s
    steps: [{inject: [kill, redis-2]}]
expect: [p99 < 1s]
`

func TestARunSaysIfTheLabHasNotRecoveredAndKeepsItsVerdict(t *testing.T) {
	for name, want := range map[string]string{
		"recovers":     "",
		"stays broken": "the system has not recovered 10s after the end of the run: 100 % of the requests fail",
	} {
		bubble(t, name, func(t *testing.T) {
			lab := newSandbox()
			lab.commands = func([]string) (string, int) {
				lab.mu.Lock()
				defer lab.mu.Unlock()
				lab.broken = want != ""
				return "", 0
			}

			run, err := play(t, lab, breaksItself, Options{})
			require.NoError(t, err)
			require.Equal(t, want, run.Unrecovered)
			require.Equal(t, expect.Holds, run.Verdict)
		})
	}
}
