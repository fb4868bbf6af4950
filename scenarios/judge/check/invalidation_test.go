package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var invalidationTask = programTask{"sharded-memcache", "invalidate"}

// cacheAside is an application for that task. FILL caches a page after a miss, and WRITE is the body of write_page.
const cacheAside = `
import random, threading, time
from contextlib import suppress
from plumbing import cache, serve, store

lock, dirty = threading.Lock(), set()

def drop(key):
    with suppress(ConnectionError): cache.delete(key)

def replace(key, page):
    with suppress(ConnectionError): cache.set(key, page, 200)

def read_page(key):
    if key in dirty: dirty.discard(key); drop(key)
    try: page = cache.get(key)
    except ConnectionError: return store.get(key)
    if page is None:
        page = store.get(key)
        FILL
    return page

def write_page(key, page):
    WRITE

serve(read_page, write_page)
`

func TestTheCheckOfInvalidationJudgesBehaviourAndNamesTheMistake(t *testing.T) {
	const (
		put     = "store.put(key, page)\n"
		right   = put + "drop(key)"
		expires = "cache.set(key, page, ttl=300)"
		stale   = "after the edit, a reader got 'the old text', but the store has 'the new text'"
		tooSoon = "before it had been cached for 60 s"
	)

	for name, c := range map[string]struct{ fill, write, why string }{
		"only a TTL":           {"cache.set(key, page, 60)", put, stale},
		"delete, and then put": {expires, "drop(key)\n" + put, "another user read the page just before your store.put"},
		"a write through":      {expires, put + "replace(key, page)", "the same page just before your cache.set"},
		"a write through if the page is cached": {expires, put + "if cache.get(key): replace(key, page)",
			"after both edits"},
		"a delete in the background": {expires, put + "threading.Thread(target=drop, args=[key]).start()", stale},
		"a note for the next reader": {expires, put + "dirty.add(key)", "after the restart"},
		"no cache":                   {"pass", put, tooSoon},
		"a TTL in minutes":           {"cache.set(key, page, 5)", right, tooSoon},
		"a TTL in milliseconds":      {"cache.set(key, page, 300_000)", right, "300 s " + stale},
		"no TTL":                     {"cache.set(key, page)", right, "300 s " + stale},
		"a TTL that each hit renews": {expires + "\n    else: " + expires, right, "300 s " + stale},
		"an edit that needs the cache": {expires, put + "cache.delete(key)",
			"ConnectionError: no response from the cache"},
		"an endless retry": {expires, put + "while True:\n with suppress(ConnectionError): return cache.delete(key)",
			"is in a loop that does not end"},
		"a swallowed failure of the store": {expires, "with suppress(ConnectionError): " + put + "drop(key)",
			"although nothing was saved"},

		"the shortest TTL":              {"cache.set(key, page, 60)", right, ""},
		"two deletes and a varying TTL": {"cache.set(key, page, random.uniform(120, 240))", "drop(key)\n" + right, ""},
		"a second delete after a delay": {expires, right + "\nthreading.Timer(1, drop, [key]).start()", ""},
		"a delete after any outcome":    {expires, "try: " + put + "finally: drop(key)", ""},
		"a write through under a lock":  {expires, "with lock: store.put(key, page); replace(key, page)", ""},
	} {
		t.Run(name, func(t *testing.T) {
			body := strings.ReplaceAll(c.write, "\n", "\n    ")
			program := strings.NewReplacer("FILL", c.fill, "WRITE", body).Replace(cacheAside)

			report := invalidationTask.rejection(t, program)

			if c.why == "" {
				require.Empty(t, report)
			}
			require.Contains(t, report, c.why)
		})
	}
}
