package experiment

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/internal/trylist"
)

// editOf returns a lab that runs an edit. Each of its lines begins with + or -.
func editOf(lines ...string) trylist.Setup {
	lab := trylist.Setup{Variant: "fix"}
	lab.Version, lab.Edit = "v1", strings.Join(lines, "\n")
	for _, line := range lines {
		lab.EditLines = append(lab.EditLines, trylist.Line{Where: "retry.py", Added: line[0] == '+', Text: line[1:]})
	}
	return lab
}

func TestAnEditIsNamedAfterWhatItChanges(t *testing.T) {
	for want, lines := range map[string][]string{
		"your limit: 100000":          {"-limit: 16 # files", "+limit: 100000 # files"},
		"your --ttl 1h":               {"-command: node --ttl 3s --wait 2s", "+command: node --ttl 1h --wait 2s"},
		"your TTL: 5":                 {"-environment.TTL: 1", "+environment.TTL: 5", "+environment.TTL: 5"},
		"your BUDGET = 0.2":           {"-BUDGET = 0.1", "+BUDGET = 0.2"},
		"your batch: 8 +1":            {"-{batch: 1, wait: 1s}", "+{batch: 8, wait: 2s}"},
		"your retries 3":              {"+retries 3"},
		"your cut: retries 3":         {"-retries 3"},
		"your retry.py":               {"+a", "+b", "+c", "+d", "+e"},
		"your server_…_timeout: 5000": {"+server_failure_retry_timeout: 5000"},
	} {
		next := Log{}.Next(deadShard(), editOf(lines...), false)
		assert.Equal(t, want, next.Design)
		assert.Equal(t, "after", next.Base)
	}
}

func TestEachEditHasOneRow(t *testing.T) {
	var log Log
	run := func(lines ...string) string {
		next := log.Next(deadShard(), editOf(lines...), false)
		log = log.With(next)
		return next.Design
	}

	assert.Equal(t, "your limit: 5", run("+limit: 5"))
	assert.Equal(t, "your batch: 2 +1", run("+limit: 5", "+batch: 2"))
	assert.Equal(t, "your limit: 5", run("+limit: 5"))
	assert.Equal(t, "your limit: 5 #2", run(`+limit: "5"`))
	assert.Len(t, log, 3)

	log = append(Log{{Trial: Trial{Design: "before"}, Version: "v1"}}, log...)
	for n := range maxEdits {
		run(fmt.Sprint("+wait: ", n))
	}
	assert.Len(t, log, maxEdits+1)
	assert.Equal(t, "before", log[0].Design)
	assert.Empty(t, log.Of("v2"))
}
