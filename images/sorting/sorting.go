// Package sorting sorts slices with a comparison function, like the functions of package slices that end in Func.
//
// The compiler copies those algorithms for every element type, which would add over a megabyte to the program
// (docs/dependencies.md). These functions share one copy and return the same results. The package is in the lowest
// layer because all layers use it.
package sorting

import (
	"iter"
	"slices"
	"sort"
)

// Sort sorts s in ascending order.
func Sort[S ~[]E, E any](s S, compare func(a, b E) int) {
	if len(s) > 1 { // avoids the allocations of sort.Slice
		sort.Slice(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
	}
}

// SortStable is like Sort, but keeps equal elements in their original order.
func SortStable[S ~[]E, E any](s S, compare func(a, b E) int) {
	if len(s) > 1 {
		sort.SliceStable(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
	}
}

// Sorted returns the values in ascending order.
func Sorted[E any](values iter.Seq[E], compare func(a, b E) int) []E {
	s := slices.Collect(values)
	Sort(s, compare)
	return s
}

// SortedStable is like Sorted, but keeps equal elements in their original order.
func SortedStable[E any](values iter.Seq[E], compare func(a, b E) int) []E {
	s := slices.Collect(values)
	SortStable(s, compare)
	return s
}
