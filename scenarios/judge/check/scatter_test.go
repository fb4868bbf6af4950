package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Parts of the function fetch of doc-search.
const (
	scatters = `
    lookups = [leaves[i % len(leaves)].look_up(word) for i, word in enumerate(words)]`
	hedges = `
    for lookup in wait(lookups, timeout=0.06).not_done: lookup.hedge()`
	gathers = `
    done, late = wait(lookups, timeout=0.94)
    return {lookup.word: lookup.result() for lookup in done}`
)

// rootWith returns the root of doc-search with another body of fetch.
func rootWith(t *testing.T, body string) string {
	program := scatterTask.solution(t)
	_, rest, found := strings.Cut(program, "\n\n\ndef search(")
	require.True(t, found)

	return firstFunction.FindString(program) + "    import time" + body + "\n\n\ndef search(" + rest
}

func TestARootMayScatterInItsOwnWay(t *testing.T) {
	for name, body := range map[string]string{
		"it polls": `
    from itertools import cycle
    start = time.time()
    lookups = {word: leaf.look_up(word) for word, leaf in zip(words, cycle(leaves))}
    while time.time() - start < 1 and not all(lookup.done() for lookup in lookups.values()):
        if time.time() - start > 0.06:
            for lookup in lookups.values(): lookup.hedge()
        time.sleep(0.005)
    return {word: lookup.result() for word, lookup in lookups.items() if lookup.done()}`,
		"each word has a thread": `
    from concurrent.futures import ThreadPoolExecutor
    lists = {}
    def fetch(i):
        lookup = leaves[i % len(leaves)].look_up(words[i])
        if not wait([lookup], 0.06).done: lookup.hedge()
        if wait([lookup], 0.94).done: lists[words[i]] = lookup.result()
    with ThreadPoolExecutor(len(words)) as pool: list(pool.map(fetch, range(len(words))))
    return lists`,
		"timers hedge": scatters + `
    import threading
    for lookup in lookups: threading.Timer(0.06, lookup.hedge).start()
    return {lookup.word: lookup.result() for lookup in wait(lookups, timeout=1).done}`,
		"the second wait takes a whole second": scatters + hedges + strings.Replace(gathers, "0.94", "1", 1),
	} {
		t.Run(name, func(t *testing.T) { require.Empty(t, scatterTask.rejection(t, rootWith(t, body))) })
	}
}

func TestAWrongRootLearnsItsMistake(t *testing.T) {
	for name, c := range map[string]struct{ body, why string }{
		"it waits inside the loop": {`
    return {w: leaves[i % len(leaves)].look_up(w).result() for i, w in enumerate(words)}`, "Start all lookups first"},
		"one leaf gets all words": {`
    lookups = [leaves[0].look_up(word) for word in words]` + hedges + gathers, "leaf-1 got 4 of the lookups"},
		"zip drops a word": {`
    lookups = [leaf.look_up(word) for leaf, word in zip(leaves, words)]` + hedges + gathers, `never looked up "night"`},
		"it counts on four leaves": {`
    lookups = [leaves[i % 4].look_up(word) for i, word in enumerate(words)]` + hedges + gathers, "IndexError"},
		"every leaf gets every word": {`
    lookups = [leaf.look_up(word) for word in words for leaf in leaves]` + hedges + gathers, "asked 4 times"},
		"it sleeps before it hedges": {scatters + `
    time.sleep(0.06)
    for lookup in lookups: lookup.hedge()` + gathers, "wait only until they are done"},
		"it hedges at once": {scatters + `
    for lookup in lookups: lookup.hedge()` + gathers, "although that lookup was not late"},
		"it never hedges": {scatters + gathers, "Hedge each lookup"},
		"it hedges after 60 s": {scatters + strings.Replace(hedges, "0.06", "60", 1) + gathers,
			"Wait for at most 1 s"},
		"it hedges only one lookup": {scatters + `
    for lookup in list(wait(lookups, timeout=0.06).not_done)[:1]: lookup.hedge()` + gathers, "8 words"},
		"it does not wait for its hedged requests": {scatters + `
    done, late = wait(lookups, timeout=0.06)
    for lookup in late: lookup.hedge()
    return {lookup.word: lookup.result() for lookup in done}`, `without the list of "day"`},
		"it keeps only the late lists": {scatters + `
    done, late = wait(lookups, timeout=0.06)
    for lookup in late: lookup.hedge()
    if late: done, late = wait(late, timeout=0.94)
    return {lookup.word: lookup.result() for lookup in done}`, "fetch returned no list"},
		"each lookup has its own deadline": {scatters + hedges + `
    return {lookup.word: lookup.result() for lookup in lookups if wait([lookup], 0.94).done}`, "three of four words"},
		"the deadline fails the query": {scatters + hedges + `
    return {lookup.word: lookup.result(timeout=0.94) for lookup in lookups}`, "TimeoutError"},
		"a late word gets an empty list": {scatters + hedges + `
    wait(lookups, timeout=0.94)
    return {lookup.word: lookup.result() if lookup.done() else {} for lookup in lookups}`, "leave a late word out"},
		"it returns the lookups": {scatters + hedges + `
    return {lookup.word: lookup for lookup in wait(lookups, timeout=0.94).done}`, "TypeError"},
	} {
		t.Run(name, func(t *testing.T) { require.Contains(t, scatterTask.rejection(t, rootWith(t, c.body)), c.why) })
	}
}
