package index

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"
)

// Shard is one of several equal parts: of all documents, by number, or of all words, by hash.
type Shard struct {
	Number int // starting at 0
	Of     int // at least 1
}

// Whole is the only shard of an undivided whole.
var Whole = Shard{Number: 0, Of: 1}

// maxShards limits the number of shards that ParseShard accepts.
const maxShards = 10_000

// ParseShard parses the output of String, for example 3/20.
func ParseShard(text string) (Shard, error) {
	number, of, found := strings.Cut(text, "/")
	n, err := strconv.Atoi(number)
	m, err2 := strconv.Atoi(of)
	if !found || err != nil || err2 != nil || m < 1 || m > maxShards || n < 0 || n >= m {
		return Shard{}, fmt.Errorf("shard %q: it must have the form NUMBER/OF with NUMBER from 0 to OF-1, for example 3/20", text)
	}
	return Shard{Number: n, Of: m}, nil
}

// String returns the shard in the form that ParseShard accepts.
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Number, s.Of) }

// MarshalText returns the same text as String.
func (s Shard) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText parses a text like ParseShard.
func (s *Shard) UnmarshalText(text []byte) error {
	parsed, err := ParseShard(string(text))
	if err != nil {
		return err
	}
	*s = parsed
	return nil
}

// Documents returns the range of the shard's document numbers, given the total number of documents. Shards of the same
// division do not overlap, and their sizes differ by at most one document.
func (s Shard) Documents(all int) Range {
	return Range{
		From: uint32(uint64(s.Number) * uint64(all) / uint64(s.Of)),
		To:   uint32(uint64(s.Number+1) * uint64(all) / uint64(s.Of)),
	}
}

// Word reports whether the shard contains the word.
func (s Shard) Word(word string) bool { return s.Of == 1 || ShardOfWord(word, s.Of) == s.Number }

// ShardOfWord returns the number of the shard that contains a word, given the number of shards.
func ShardOfWord(word string, of int) int {
	h := fnv.New64a()
	_, _ = h.Write([]byte(word))
	return int(mix(h.Sum64()) % uint64(of))
}

// mix distributes the similar hashes of short words evenly (the finalizer of MurmurHash3).
func mix(h uint64) uint64 {
	h ^= h >> 33
	h *= 0xff51afd7ed558ccd
	h ^= h >> 33
	h *= 0xc4ceb9fe1a85ec53
	return h ^ h>>33
}

// Range contains the numbers from From up to, but not including, To.
type Range struct{ From, To uint32 }

// Has reports whether a number is in the range.
func (r Range) Has(n uint32) bool { return r.From <= n && n < r.To }

// ranges are sorted and do not touch each other.
type ranges []Range

// union returns the union of ranges.
func union(all []Range) ranges {
	all = slices.DeleteFunc(slices.Clone(all), func(r Range) bool { return r.From >= r.To })
	slices.SortFunc(all, func(a, b Range) int { return int(a.From) - int(b.From) })
	var joined ranges
	for _, r := range all {
		if n := len(joined); n > 0 && r.From <= joined[n-1].To {
			joined[n-1].To = max(joined[n-1].To, r.To)
			continue
		}
		joined = append(joined, r)
	}
	return joined
}

// has reports whether one of the ranges contains a number.
func (all ranges) has(n uint32) bool {
	for _, r := range all {
		if r.Has(n) {
			return true
		}
	}
	return false
}

// cover reports whether the ranges contain a whole range.
func (all ranges) cover(want Range) bool {
	if want.From >= want.To {
		return true
	}
	for _, r := range all {
		if r.From <= want.From && want.To <= r.To {
			return true
		}
	}
	return false
}
