// Package index is an inverted index: for each word, it lists the documents that contain it.
//
//	corpus, err := index.Read("/corpus/kjv.txt")
//	all := index.Build(corpus, index.Holding{Documents: []index.Shard{index.Whole}})
//	found, err := all.Search([]string{"light", "darkness"}, index.Whole, 10)
//
// An index can hold a part of the whole in two ways, which can be combined: some of the documents with all of their
// words, or some of the words with all documents that contain them.
package index

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Holding describes which part of the whole an index holds.
type Holding struct {
	// Documents are the shards of documents that are held with their texts and all of their words.
	Documents []Shard `json:"documents,omitempty"`
	// Words are the shards of words that are held with all documents that contain them.
	Words []Shard `json:"words,omitempty"`
}

// Equal reports whether two Holdings contain the same shards, in any order.
func (h Holding) Equal(other Holding) bool {
	return same(h.Documents, other.Documents) && same(h.Words, other.Words)
}

func same(a, b []Shard) bool {
	in := func(list []Shard) func(Shard) bool {
		return func(s Shard) bool { return !slices.Contains(list, s) }
	}
	return !slices.ContainsFunc(a, in(b)) && !slices.ContainsFunc(b, in(a))
}

// ErrNotHeld means that the index does not hold the requested part.
var ErrNotHeld = errors.New("this part of the index is not held here")

// Index is an inverted index. It is immutable and safe for concurrent use.
type Index struct {
	holding   Holding
	all       int // documents in the corpus
	documents ranges
	texts     []Document // the documents that are held, by number
	held      map[string]Postings
	words     map[string]Postings
	postings  int
}

// Build creates the index of a part of the corpus. The index keeps no other parts of the corpus in memory.
func Build(corpus Corpus, holding Holding) *Index {
	x := &Index{holding: holding, all: corpus.Len(), held: map[string]Postings{}, words: map[string]Postings{}}
	var parts []Range
	for _, s := range holding.Documents {
		parts = append(parts, s.Documents(x.all))
	}
	x.documents = union(parts)
	for number := range uint32(corpus.Len()) {
		document := x.documents.has(number)
		if !document && len(holding.Words) == 0 {
			continue
		}
		d := corpus.Document(number)
		if document {
			x.texts = append(x.texts, Document{number, strings.Clone(d.Title), strings.Clone(d.Text)})
		}
		for w := range Words(d.Text) {
			if document {
				x.add(x.held, w, number)
			}
			if slices.ContainsFunc(holding.Words, func(s Shard) bool { return s.Word(w) }) {
				x.add(x.words, w, number)
			}
		}
	}
	return x
}

func (x *Index) add(to map[string]Postings, w string, number uint32) {
	list, known := to[w]
	if n := len(list); n > 0 && list[n-1].Document == number {
		list[n-1].Count++
		return
	}
	if !known {
		w = strings.Clone(w) // copied, because it may be a substring of the whole corpus
	}
	to[w] = append(list, Posting{number, 1})
	x.postings++
}

// Holding returns what the index holds.
func (x *Index) Holding() Holding { return x.holding }

// Size describes the size of the index.
type Size struct {
	Corpus    int `json:"corpus"`    // all documents of the corpus
	Documents int `json:"documents"` // those whose texts are held
	Words     int `json:"words"`
	Postings  int `json:"postings"`
}

// Size describes the size of the index.
func (x *Index) Size() Size { return Size{x.all, len(x.texts), len(x.held) + len(x.words), x.postings} }

// Hit is a document that matches a query. The score is higher if the document contains the words more often.
type Hit struct {
	Document
	Score uint32 `json:"score"`
}

// Found is the result of a query.
type Found struct {
	// Total is the number of documents that contain all words.
	Total int `json:"total"`
	// Hits are the best matches.
	Hits []Hit `json:"hits"`
}

// Search finds the documents of a shard that contain all words, best first. The limit applies to the hits, not to the
// total.
func (x *Index) Search(words []string, part Shard, limit int) (Found, error) {
	within := part.Documents(x.all)
	if !x.documents.cover(within) {
		return Found{}, fmt.Errorf("documents %s: %w", part, ErrNotHeld)
	}
	lists := make([]Postings, len(words))
	for i, w := range words {
		lists[i] = x.held[w].Within(within)
	}
	all := Intersect(lists...)
	found := Found{Total: len(all), Hits: []Hit{}}
	for _, p := range Best(all, limit) {
		text, _ := x.text(p.Document)
		found.Hits = append(found.Hits, Hit{text, p.Count})
	}
	return found, nil
}

// Bytes returns the total length of the titles and texts of a shard's documents, as far as the index holds them.
func (x *Index) Bytes(part Shard) (total int) {
	within := part.Documents(x.all)
	for _, d := range x.texts {
		if within.Has(d.Number) {
			total += len(d.Title) + len(d.Text)
		}
	}
	return total
}

// Best returns the postings with the highest counts, sorted by count. If counts are equal, lower document numbers come
// first.
func Best(all Postings, limit int) Postings {
	all = slices.Clone(all)
	slices.SortFunc(all, func(a, b Posting) int {
		return cmp.Or(-cmp.Compare(a.Count, b.Count), cmp.Compare(a.Document, b.Document))
	})
	return all[:min(len(all), max(0, limit))]
}

// Word returns all documents of the corpus that contain a word. The index must hold the word's shard, or all documents.
func (x *Index) Word(w string) (Postings, error) {
	if slices.ContainsFunc(x.holding.Words, func(s Shard) bool { return s.Word(w) }) {
		return x.words[w], nil
	}
	if x.documents.cover(Whole.Documents(x.all)) {
		return x.held[w], nil
	}
	return nil, fmt.Errorf("word %q: %w", w, ErrNotHeld)
}

// Documents returns the documents with these numbers, in that order.
func (x *Index) Documents(numbers []uint32) ([]Document, error) {
	all := make([]Document, 0, len(numbers))
	for _, n := range numbers {
		d, ok := x.text(n)
		if !ok {
			return nil, fmt.Errorf("document %d: %w", n, ErrNotHeld)
		}
		all = append(all, d)
	}
	return all, nil
}

func (x *Index) text(number uint32) (Document, bool) {
	i, ok := slices.BinarySearchFunc(x.texts, number, func(d Document, n uint32) int { return cmp.Compare(d.Number, n) })
	if !ok {
		return Document{}, false
	}
	return x.texts[i], true
}
