// Package axis chooses the round numbers on the axes of charts.
package axis

import "math"

// Round returns the first round number that fits. It tries the multiples, which ascend from 1, of the power of ten at
// or below near, and then those of the next two powers. If none fits, it returns the last one.
func Round(near float64, multiples []float64, fits func(round float64) bool) (round float64) {
	exponent := math.Floor(math.Log10(near))
	for decade := range 3 {
		for _, multiple := range multiples {
			round = multiple * math.Pow(10, exponent+float64(decade))
			if fits(round) {
				return round
			}
		}
	}
	return round
}

// RoundUp returns the smallest of 1, 2 and 5 times a power of ten that is at least a positive value.
func RoundUp(value float64) float64 {
	return Round(value, []float64{1, 2, 5}, func(round float64) bool { return round >= value })
}

// Step returns a round distance between ticks that divides the range from 0 to most into at most n parts.
func Step(most float64, n int) float64 {
	if most <= 0 {
		return 1
	}
	return RoundUp(most / float64(n))
}

// Ticks returns the multiples of a step from 0 to most. One at the very end is included, despite rounding errors.
func Ticks(most, step float64) (ticks []float64) {
	for i := 0.0; i*step <= most*1.0001; i++ {
		ticks = append(ticks, i*step)
	}
	return ticks
}
