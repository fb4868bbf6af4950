// Package mean calculates arithmetic means. The mean of nothing is NaN.
package mean

// Of returns the mean of some numbers.
func Of[N int | float64](numbers []N) float64 {
	return By(numbers, func(n N) float64 { return float64(n) })
}

// By returns the mean of a figure of some items.
func By[T any](items []T, figure func(T) float64) float64 {
	sum := 0.0
	for _, item := range items {
		sum += figure(item)
	}
	return sum / float64(len(items))
}
