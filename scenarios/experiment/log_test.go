package experiment

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
)

// editOf returns a lab that runs an edit. Each of its lines begins with + or -.
func editOf(lines ...string) trylist.Setup {
	lab := trylist.Setup{Variant: "fix"}
	lab.Version, lab.Edit = "v1", strings.Join(lines, "\n")
	for _, line := range lines {
		changed := trylist.Line{Where: "limiter.vcl", Added: line[0] == '+', Text: line[1:]}
		lab.EditLines = append(lab.EditLines, changed)
	}
	return lab
}

func TestAnEditIsNamedAfterWhatItChanges(t *testing.T) {
	for _, c := range [][]string{ // the name, and then the lines
		{"limit 20 → 40", "-limit: 20 # files", "+limit: 40 # files"},
		{"--ttl 3s → 1h", "-command: node --ttl 3s --wait 2s", "+command: node --ttl 1h --wait 2s"},
		{"TTL 1 → 5", "-environment.TTL: 1", "+environment.TTL: 5", "-environment.TTL: 1", "+environment.TTL: 5"},
		{"retries 1 → 3, timeout 1 → 3", "-retries: 1", "+retries: 3", "-timeout: 1", "+timeout: 3"},
		{"BUDGET 0.1 → 0.2", "-BUDGET = 0.1", "+BUDGET = 0.2"},
		{"ttl 2s → 24h", "-set beresp.ttl = 2s;", "+set beresp.ttl = 24h;"},
		{"raise → return", "-raise # our own caller gets an error", "+return"},
		{"fall 2 → 3, rise 2 → 3", "-check fall 2 rise 2", "+check fall 3 rise 3"},
		{
			"limiter 20 → 40",
			"-if (vsthrottle.is_denied(req.http.X-Who, 20, 1s)) {",
			"+if (vsthrottle.is_denied(req.http.X-Who, 40, 1s)) {",
			"-set req.http.X-Remaining = vsthrottle.remaining(req.http.X-Who, 20, 1s);",
			"+set req.http.X-Remaining = vsthrottle.remaining(req.http.X-Who, 40, 1s);",
		},
		{"limiter 20 → 40, 1s → 2s", "-is_denied(req.http.X-Who, 20, 1s)", "+is_denied(req.http.X-Who, 40, 2s)"},
		{"server_failure_limit 2 → 1", "-server_failure_limit: 2", "+server_failure_limit: 1"},
		{"serve…try_timeout 5000 → 30000", "-server_retry_timeout: 5000", "+server_retry_timeout: 30000"},
		{"allkeys-lru → noeviction", "-redis --maxmemory-policy allkeys-lru", "+redis --maxmemory-policy noeviction"},
		{"retries 0 → 3 +1", "-retries 0", "+retry-on all-retryable-errors", "+retries 3"},
		{"+ retries 3", "+retries 3"},
		{"+ first_byte_timeout 90ms", `-a { .port = "80"; }`, `+a { .port = "80"; .first_byte_timeout = 90ms; }`},
		{"+ if X-Api-Key greedy return…", `+if (req.http.X-Api-Key == "greedy") { return (synth(429, "Too Many")); }`},
		{"- redis-1:6379:1 redis-1", "-- redis-1:6379:1 redis-1"},
		{"your limiter.vcl", "+a", "+b", "+c", "+d", "+e"},
		{"your edit", "-limit: 5", `+limit: "5"`},
	} {
		want, lines := c[0], c[1:]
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

	assert.Equal(t, "+ limit 5", run("+limit: 5"))
	assert.Equal(t, "+ retry-on conn-failure +1", run("+limit: 5", "+retry-on conn-failure"))
	assert.Equal(t, "+ limit 5", run("+limit: 5"))
	assert.Equal(t, "+ limit 5 #2", run(`+limit: "5"`))
	assert.Len(t, log, 3)

	log = append(Log{{Design: "before", Version: "v1"}}, log...)
	for n := range maxEdits {
		run(fmt.Sprint("+wait: ", n))
	}
	assert.Len(t, log, maxEdits+1)
	assert.Equal(t, "before", log[0].Design)
	assert.Empty(t, log.Of("v2"))
}

func TestAnEditOfTwoSettingsIsNotInTheSeriesOfOneOfThem(t *testing.T) {
	entry := func(lines ...string) Entry { return Entry{EditLines: editOf(lines...).EditLines} }
	retries := entry("-retries: 1", "+retries: 3")

	assert.True(t, retries.isInSeriesWith(entry("-retries: 1", "+retries: 5")))
	assert.False(t, retries.isInSeriesWith(entry("-retries: 1", "+retries: 3", "-timeout: 1", "+timeout: 3")))
}

func TestRowsThatVaryOneNumberStandInItsOrder(t *testing.T) {
	rowsAfter := func(edits ...string) (names []string) {
		var log Log
		for _, edit := range edits {
			from, to, _ := strings.Cut(edit, " > ")
			log = log.With(log.Next(deadShard(), editOf("-"+from, "+"+to), false))
		}
		for _, row := range log.Table(deadShard()).Rows()[len(deadShard().Designs):] {
			names = append(names, row.Label)
		}
		return names
	}

	assert.Equal(t, []string{"max 20 → 3", "max 20 → 40", "max 20 → 200", "mode a → c", "mode a → b"},
		rowsAfter("max 20 > max 200", "mode a > mode c", "max 20 > max 3", "mode a > mode b", "max 20 > max 40"))
	assert.Equal(t, []string{"ttl 2s → 500ms", "ttl 2s → 5m", "ttl 2s → 20h", "ttl 2s → 1d"},
		rowsAfter("ttl 2s > ttl 1d", "ttl 2s > ttl 5m", "ttl 2s > ttl 500ms", "ttl 2s > ttl 20h"))
	assert.Equal(t, []string{"size 1m → 900k", "size 1m → 5m", "size 1m → 1gb"},
		rowsAfter("size 1m > size 1gb", "size 1m > size 5m", "size 1m > size 900k"))
}
