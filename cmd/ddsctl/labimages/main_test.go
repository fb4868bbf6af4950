package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/supply"
)

func TestOnlyImagesThatDoNotNeedTheProgramAreBuilt(t *testing.T) {
	requests := []supply.Request{{Ref: "ddsctl/node"}, {Ref: "ddsctl/redis"}, {Ref: "shop-web"}}
	require.Equal(t, []supply.Request{{Ref: "ddsctl/redis"}}, withoutProgram(requests))
}
