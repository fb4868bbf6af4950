package root

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"sync"

	"github.com/ddsctl/ddsctl/images/node/search/index"
)

// Answer is the combined result of the leaves.
type Answer struct {
	Words []string `json:"words"`
	index.Found
	// Complete reports whether every part of the index that the query needs has responded.
	Complete bool `json:"complete"`
	// Asked is the number of parts that were queried, and Answered the number that responded in time.
	Asked    int `json:"asked"`
	Answered int `json:"answered"`
	// Missing are the names of the parts that did not respond.
	Missing []string `json:"missing,omitempty"`
	// Hedged and Repeated are the numbers of additional requests because a leaf was slow or failed.
	Hedged   int `json:"hedged"`
	Repeated int `json:"repeated"`
}

// ErrNothing means that no part of the index responded.
var ErrNothing = errors.New("no leaf responded")

// missing collects the parts that did not respond.
type missing struct {
	mu    sync.Mutex
	parts []string
}

func (m *missing) add(part string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.parts = append(m.parts, part)
}

// scatter runs n calls in parallel, waits for all of them, and
// gathers the results of those that succeeded.
func scatter[T any](n int, call func(i int) (T, error)) ([]T, []error) {
	results := make([]T, n)
	errs := make([]error, n)

	var calls sync.WaitGroup
	for i := range n {
		calls.Go(func() { results[i], errs[i] = call(i) })
	}
	calls.Wait() // for the slowest leaf

	var gathered []T
	for i, result := range results {
		if errs[i] == nil {
			gathered = append(gathered, result)
		}
	}
	return gathered, errs
}

// byDocument sends the whole query to every shard, and merges the results.
func (q *question) byDocument(ctx context.Context, words []string, shards, limit int) (Answer, error) {
	found, errs := scatter(shards, func(i int) (index.Found, error) {
		shard := index.Shard{Number: i, Of: shards}
		return q.searchShard(ctx, shard, words, limit)
	})
	if len(found) == 0 { // every shard has failed
		return Answer{}, fmt.Errorf("%w: %w", ErrNothing, cmp.Or(errs...))
	}

	merged := index.Merge(found, limit)
	return Answer{Words: words, Found: merged, Missing: failedShards(errs)}, nil
}

// failedShards names the shards that have an error.
func failedShards(errs []error) (names []string) {
	for i, err := range errs {
		if err != nil {
			names = append(names, "documents "+index.Shard{Number: i, Of: len(errs)}.String())
		}
	}
	return names
}

// searchShard sends a query to a leaf that holds the shard.
func (q *question) searchShard(ctx context.Context, shard index.Shard, words []string, limit int) (index.Found, error) {
	body, leaf, err := q.ask(ctx, q.tree.holders(shard.Number), searchPath(words, shard, limit))
	q.supplied(shard, leaf)
	if err != nil {
		return index.Found{}, err
	}

	var found index.Found
	err = json.Unmarshal(body, &found)
	return found, err
}

func searchPath(words []string, part index.Shard, limit int) string {
	text := words[0]
	for _, w := range words[1:] {
		text += " " + w
	}
	return "/search?" + url.Values{"q": {text}, "shard": {part.String()}, "limit": {strconv.Itoa(limit)}}.Encode()
}

// byWord looks up each word at a leaf that holds it, intersects the lists, and fetches the texts of the best matches.
func (q *question) byWord(ctx context.Context, words []string, limit int) (Answer, error) {
	fetchPostings := func(i int) (index.Postings, error) { return q.lookUp(ctx, words[i]) }

	lists, errs := scatter(len(words), fetchPostings) // one list for each word
	if len(lists) == 0 {
		return Answer{}, fmt.Errorf("%w: %w", ErrNothing, cmp.Or(errs...))
	}

	matches := index.Intersect(lists...) // the documents in all lists
	best := index.Best(matches, limit)

	var lost missing
	for i, err := range errs {
		if err != nil {
			lost.add("word " + words[i])
		}
	}
	a := Answer{Words: words, Found: index.Found{Total: len(matches)}}
	a.Hits = q.texts(ctx, best, &lost)
	a.Missing = lost.parts
	return a, nil
}

// lookUp fetches a word's postings list from a leaf that holds it.
func (q *question) lookUp(ctx context.Context, word string) (index.Postings, error) {
	shards := len(q.tree.branches)
	shard := index.Shard{Number: index.ShardOfWord(word, shards), Of: shards}

	body, leaf, err := q.ask(ctx, q.tree.holders(shard.Number), "/postings?"+url.Values{"word": {word}}.Encode())
	q.supplied(shard, leaf)
	if err != nil {
		return nil, err
	}
	return index.Decode(body)
}

// texts fetches the texts of documents from the leaves that hold them. This second round is not needed if the corpus is
// divided by document.
func (q *question) texts(ctx context.Context, best index.Postings, lost *missing) []index.Hit {
	hits := make([]index.Hit, len(best))
	groups := map[int][]int{} // positions in best, by the part that holds the documents
	for i, p := range best {
		hits[i] = index.Hit{Document: index.Document{Number: p.Document}, Score: p.Count}
		part := index.ShardOfDocument(p.Document, int(q.root.corpus.Load()), len(q.tree.branches))
		groups[part] = append(groups[part], i)
	}
	var wait sync.WaitGroup
	for part, places := range groups {
		wait.Go(func() {
			numbers := url.Values{}
			for _, i := range places {
				numbers.Add("number", strconv.FormatUint(uint64(best[i].Document), 10))
			}
			var documents []index.Document
			body, _, err := q.ask(ctx, q.tree.holders(part), "/documents?"+numbers.Encode())
			if err == nil {
				err = json.Unmarshal(body, &documents)
			}
			if err == nil && len(documents) != len(places) {
				err = fmt.Errorf("requested %d documents, but received %d", len(places), len(documents))
			}
			if err != nil {
				lost.add(fmt.Sprintf("texts %d/%d", part, len(q.tree.branches)))
				return
			}
			for n, i := range places {
				hits[i].Document = documents[n]
			}
		})
	}
	wait.Wait()
	return hits
}
