package incident

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// pages returns a sample in which the first responses have another body.
func pages(others int, body string) (all []string) {
	for i := range sampleSize {
		all = append(all, fmt.Sprintf("this is the page of product %d with its price, and we recommend others", i))
		if i < others {
			all[i] = body
		}
	}
	return all
}

func TestResponsesThatAreInventedKeepACaseOpen(t *testing.T) {
	for name, c := range map[string]struct {
		sample []string
		want   string
	}{
		"the same pages":           {pages(0, ""), "^$"},
		"some apologies":           {pages(5, "sorry, try later"), `5 of 32 responses for shop were unlike .*\(16 ?B`},
		"a long apology":           {pages(5, strings.Repeat("please come back later ", 3)), "other content"},
		"empty pages":              {pages(32, ""), "32 of 32"},
		"no responses":             {nil, "no response for shop could be read"},
		"one rare page":            {pages(1, "you are visitor 1000"), "^$"},
		"without an optional part": {pages(32, "this is the page of product 7 with its price"), "^$"},
	} {
		f, m := newShop(t)
		f.sample = func() []string { return pages(0, "") }
		_, err := m.try(t.Context(), deadDatabase)
		require.NoError(t, err)
		f.bypass, f.sample = true, func() []string { return c.sample }
		complaint, err := m.awaitRepair(t.Context(), deadDatabase)
		require.NoError(t, err)
		require.Regexp(t, c.want, complaint, name)
	}
}

func TestOneLuckySampleDoesNotEndACase(t *testing.T) {
	f, _ := newShop(t)
	f.sample = func() []string { return pages(0, "") }
	r := responses{healthy: f.Sample(t.Context())}
	var over []bool
	for _, apologies := range []int{4, 0, 0, 3, 1, 0, 0} {
		f.sample = func() []string { return pages(apologies, "sorry") }
		over = append(over, r.disproof(t.Context(), f) == "")
	}
	require.Equal(t, []bool{false, false, false, false, false, false, true}, over)
}

func products() (all []string) {
	const product = `{"items":[{"id":%d,"name":"product %d","price":%d,"stock":%d,"seller":"shop %d"}],"total":1}`
	for i := range sampleSize {
		all = append(all, fmt.Sprintf(product, i, i, 100+i, 200+i, i%3))
	}
	return all
}

func TestAnEmptyResponseCountsAsInvented(t *testing.T) {
	for _, stub := range []string{
		`{"items":[]}`, `{"items":[],"error":"unavailable"}`, `{"items":[{"id":0,"name":"","price":0}]}`,
	} {
		f, _ := newShop(t)
		f.sample = products
		r := responses{healthy: f.Sample(t.Context())}
		require.Empty(t, r.disproof(t.Context(), f))
		f.sample = func() []string { return pages(sampleSize, stub) }
		require.Contains(t, r.disproof(t.Context(), f), "32 of 32", stub)
	}
}

func TestASampleWithoutResponsesIsNotInOrder(t *testing.T) {
	f, _ := newShop(t)
	f.sample = products
	r := responses{healthy: f.Sample(t.Context())}
	for _, sample := range [][]string{pages(sampleSize, "sorry"), nil, nil, products()} {
		f.sample = func() []string { return sample }
		require.NotEmpty(t, r.disproof(t.Context(), f))
	}
}
