package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

const (
	shownPackages = 5
	// minSeconds leaves out the packages whose results come from the cache.
	minSeconds = 1
)

// printSlowest prints the packages whose tests have taken longest.
func printSlowest(out io.Writer, results []event) {
	isNoSlowPackage := func(e event) bool { return e.Test != "" || e.Elapsed < minSeconds }
	slow := slices.DeleteFunc(slices.Clone(results), isNoSlowPackage)
	if len(slow) == 0 {
		return
	}
	slices.SortStableFunc(slow, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })

	fmt.Fprint(out, "\nThe slowest packages:\n\n")
	for _, e := range slow[:min(len(slow), shownPackages)] {
		fmt.Fprintf(out, "%7.0f s  .%s\n", e.Elapsed, strings.TrimPrefix(e.Package, module))
	}
}
