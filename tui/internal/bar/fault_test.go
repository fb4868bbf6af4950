package bar

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAFaultIsDescribedInWordsAtEachLength(t *testing.T) {
	for _, tt := range []struct{ kind, target, usual, short string }{
		{"delay", "web->db", "25ms delay from web to db, for 8s", "25ms delay to db"},
		{"delay", "etcd-*->*", "25ms delay from etcd-*, for 8s", "25ms delay from etcd-*"},
		{"delay", "*->db", "25ms delay to db, for 8s", "25ms delay to db"},
		{"delay", "*->*", "25ms delay on all links, for 8s", "25ms delay on all links"},
		{"delay", "*", "25ms delay on all links, for 8s", "25ms delay"},
		{"delay", "db", "25ms delay to and from db, for 8s", "25ms delay"},
		{"delay", "*<->db", "25ms delay to and from db, for 8s", "25ms delay"},
		{"delay", "web<->db", "25ms delay between web and db, for 8s", "25ms delay"},
		{"delay", "a->b,c->d", "25ms delay on several links, for 8s", "25ms delay"},
		{"request", "web->db", "Some requests from web to db go wrong", "Some requests to db go wrong"},
		{"cpu", "db", "db has less CPU time", "db has less CPU time"},
	} {
		f := telemetry.Fault{Kind: tt.kind, Target: tt.target, Delay: 25 * time.Millisecond}
		said := describeFault(f, f.Start.Add(8*time.Second))
		assert.Equal(t, []string{tt.usual, tt.short}, said.forms[usual:], tt.target)
	}
}
