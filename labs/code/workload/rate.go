package workload

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
)

// ParseRate parses a rate, such as 100, 10k, 100/s or 6000/1m, and returns it in requests per second.
func ParseRate(text string) (float64, error) {
	wrong := func() error { return fmt.Errorf("%q is not a rate such as 100, 10k, 100/s or 100/1m", text) }
	count, per, divided := strings.Cut(strings.TrimSpace(text), "/")
	seconds := 1.0
	if divided {
		if !strings.ContainsAny(per, "0123456789") { // /s, /m
			per = "1" + per
		}
		d, err := time.ParseDuration(per)
		if err != nil || d <= 0 {
			return 0, wrong()
		}
		seconds = d.Seconds()
	}
	scale := 1.0
	if thousands, ok := strings.CutSuffix(count, "k"); ok {
		count, scale = thousands, 1000
	}
	n, err := strconv.ParseFloat(count, 64)
	if err != nil || math.IsNaN(n) || math.IsInf(n, 0) {
		return 0, wrong()
	}
	return n * scale / seconds, nil
}
