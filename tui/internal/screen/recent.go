package screen

// This file limits lists that only grow.

// KeepLast returns the last n elements of a list, or all of them if there are fewer.
func KeepLast[T any](list []T, n int) []T { return list[max(len(list)-n, 0):] }
