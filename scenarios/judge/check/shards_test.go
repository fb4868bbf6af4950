package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestTheRootsOfShardedSearchesGetTheirVerdicts(t *testing.T) {
	replicas, tail := programTask{"sharded-doc-search", "copies"}, programTask{"leaf-count", "hedge"}
	const placed, after = "[leaves[shard], leaves[(shard + 1) % len(leaves)]]", "HEDGE_AFTER = 0.15"

	for name, c := range map[string]struct {
		task          programTask
		old, new, why string
	}{
		"the previous leaf":       {replicas, placed, "leaves[shard], leaves[shard - 1]", ""},
		"pairs of leaves":         {replicas, placed, "[leaves[shard], leaves[shard ^ 1]]", ""},
		"three copies":            {replicas, placed, "(leaves * 2)[shard : shard + 3]", ""},
		"no replica":              {replicas, placed, "[leaves[shard]]", "the result lacks documents 0/4"},
		"the same leaf twice":     {replicas, placed, "[leaves[shard]] * 2", "leaf-1 is dead"},
		"a slice that ends early": {replicas, placed, "leaves[shard : shard + 2]", "leaf-4 is dead"},
		"one leaf as the backup":  {replicas, placed, "[leaves[shard], leaves[0]]", "leaf-1 holds all four shards"},
		"numbers of leaves":       {replicas, placed, "[shard, shard + 1]", "a list with some of its leaves"},
		"a wrong total":           {replicas, "Result(total,", "Result(found[0].total,", "counts 100 verses"},

		"an early hedge":   {tail, after, "HEDGE_AFTER = 0.03", ""},
		"a late hedge":     {tail, after, "HEDGE_AFTER = 0.3", ""},
		"a short deadline": {tail, "DEADLINE = 3.0", "DEADLINE = 0.35", "Wait for at least 1 s"},
		"milliseconds":     {tail, after, "HEDGE_AFTER = 150", "before 400 ms"},
		"no budget":        {tail, "HEDGE_BUDGET = 0.1", "HEDGE_BUDGET = 0", "before 400 ms"},
	} {
		t.Run(name, func(t *testing.T) {
			program, err := labs.Replacement{Old: c.old, New: c.new}.Apply(c.task.solution(t))
			require.NoError(t, err)

			if why := c.task.rejection(t, program); c.why == "" {
				require.Empty(t, why)
			} else {
				require.Contains(t, why, c.why)
			}
		})
	}
}
