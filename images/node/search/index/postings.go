package index

import (
	"encoding/binary"
	"slices"
	"sort"
)

// Posting records that a document contains a word, and how often.
type Posting struct {
	Document uint32
	Count    uint32
}

// Postings are the documents that contain a word, sorted by number, each once.
type Postings []Posting

// Within returns the postings in a range of documents.
func (p Postings) Within(r Range) Postings {
	from := sort.Search(len(p), func(i int) bool { return p[i].Document >= r.From })
	to := from + sort.Search(len(p)-from, func(i int) bool { return p[from+i].Document >= r.To })
	return p[from:to]
}

// Intersect returns the documents that are in all lists, with the sums of their counts. Without lists, the result is
// empty.
func Intersect(lists ...Postings) Postings {
	if len(lists) == 0 {
		return nil
	}
	lists = slices.Clone(lists)
	slices.SortStableFunc(lists, func(a, b Postings) int { return len(a) - len(b) })
	common := slices.Clone(lists[0])
	for _, list := range lists[1:] {
		kept := common[:0]
		for _, have := range common {
			list = list[after(list, have.Document):]
			if len(list) == 0 {
				break
			}
			if list[0].Document == have.Document {
				kept = append(kept, Posting{have.Document, have.Count + list[0].Count})
			}
		}
		common = kept
	}
	return common
}

// after returns the index of the first posting for the document or a later one. It doubles its steps first, and then
// does a binary search between the last two. This makes it cheap to intersect a long list with a short one.
func after(list Postings, document uint32) int {
	step := 1
	for step < len(list) && list[step-1].Document < document {
		step *= 2
	}
	from, to := step/2, min(step, len(list))
	return from + sort.Search(to-from, func(i int) bool { return list[from+i].Document >= document })
}

// Encode encodes the differences between successive postings as variable-length integers: about one and a half bytes
// per document for a common word.
func (p Postings) Encode() []byte {
	out := binary.AppendUvarint(make([]byte, 0, 2*len(p)+5), uint64(len(p)))
	last := uint32(0)
	for _, one := range p {
		out = binary.AppendUvarint(out, uint64(one.Document-last))
		out = binary.AppendUvarint(out, uint64(one.Count))
		last = one.Document
	}
	return out
}
