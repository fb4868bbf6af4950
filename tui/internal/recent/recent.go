// Package recent limits lists that only grow.
package recent

// Last returns the last n elements of a list, or all of them if there are fewer.
func Last[T any](list []T, n int) []T { return list[max(len(list)-n, 0):] }
