package root

import (
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/images/node/search/index"
)

// branch is the root's view of a leaf.
type branch struct {
	name string // the configured address, or the IP address

	mu        sync.Mutex
	address   string // IP:PORT; "" until its host name is resolved
	failures  int    // consecutive failures
	suspended bool
	doubtful  bool // it is unknown whether the leaf holds its part
	failed    int  // total
	asked     int
}

func (b *branch) at() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.address
}

// moved records the current address of the leaf. If the address has changed, it is a new leaf that does not hold
// anything.
func (b *branch) moved(address string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.address != address {
		b.address, b.doubtful, b.failures, b.suspended = address, true, 0, false
	}
}

func (b *branch) usable() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.address != "" && !b.suspended
}

func (b *branch) begin() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.asked++
}

func (b *branch) well() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.failures, b.suspended = 0, false
}

// markFailed records a failure. After several consecutive failures, the leaf is suspended until the keeper finds that
// it has recovered.
func (b *branch) markFailed(suspendAfter int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.failures, b.failed, b.doubtful = b.failures+1, b.failed+1, true
	b.suspended = b.suspended || suspendAfter > 0 && b.failures >= suspendAfter
}

func (b *branch) doubt() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.doubtful = true
}

func (b *branch) inDoubt() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.doubtful
}

// holds records that the leaf holds its part.
func (b *branch) holds() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.doubtful, b.failures, b.suspended = false, 0, false
}

// tree is a division of the corpus among leaves. It is immutable, but the state of its branches changes.
type tree struct {
	config    Config
	branches  []*branch
	divisions []int // the numbers of leaves that queries can select, in ascending order; the last one is all leaves
}

func newTree(config Config, branches []*branch) *tree {
	t := &tree{config: config, branches: branches}
	if config.Distribution == Documents {
		for _, n := range config.Divisions {
			if n < len(branches) {
				t.divisions = append(t.divisions, n)
			}
		}
	}
	t.divisions = append(t.divisions, len(branches))
	slices.Sort(t.divisions)
	t.divisions = slices.Compact(t.divisions)
	return t
}

// holders returns the leaves that hold a shard: the one with its number, and those after it.
func (t *tree) holders(number int) []*branch {
	n := len(t.branches)
	all := make([]*branch, 0, min(t.config.Copies, n))
	for k := range min(t.config.Copies, n) {
		all = append(all, t.branches[(number+k)%n])
	}
	return all
}

// holding returns what the leaf at that position holds.
func (t *tree) holding(place int) index.Holding {
	var h index.Holding
	for _, of := range t.divisions {
		for number := range of {
			if slices.Contains(t.holders(number), t.branches[place]) {
				h.Documents = append(h.Documents, index.Shard{Number: number, Of: of})
			}
		}
	}
	if t.config.Distribution == Words {
		h.Words = h.Documents
	}
	return h
}

// division returns the number of leaves to query if the client has selected a number; 0 means all. A number without a
// division is rejected, unless there are fewer leaves than that.
func (t *tree) division(leaves int) (int, bool) {
	all := len(t.branches)
	switch {
	case leaves == 0 || leaves == all:
		return all, true
	case slices.Contains(t.divisions, leaves):
		return leaves, true
	}
	return all, leaves > all && slices.Contains(t.config.Divisions, leaves)
}
