package numfmt_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/property"
)

func TestFiguresTakeLittleRoom(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{numfmt.Count(0), "0"}, {numfmt.Count(7), "7"}, {numfmt.Count(0.25), "0.25"}, {numfmt.Count(999.9), "1.0k"},
		{numfmt.Count(1234), "1.2k"}, {numfmt.Count(34.4e6), "34M"},
		{numfmt.Bytes(0), "0 B"}, {numfmt.Bytes(13.4e6), "13 MB"}, {numfmt.ByteRate(132000), "132kB/s"},
		{numfmt.Rate(498), "498/s"},
		{numfmt.Seconds(0.00085), "850µs"}, {numfmt.Seconds(0.0021), "2.1ms"}, {numfmt.Seconds(0.1), "100ms"},
		{numfmt.Seconds(1.44), "1.4s"}, {numfmt.Seconds(190), "3m10s"},
		{numfmt.Percent(0), "0 %"}, {numfmt.Percent(0.0001), "<0.1 %"}, {numfmt.Percent(0.004), "0.4 %"},
		{numfmt.Percent(0.3333), "33 %"}, {numfmt.Percent(0.996), "99.6 %"}, {numfmt.Percent(0.9999), ">99.9 %"},
		{numfmt.Percent(1), "100 %"},
		{numfmt.Duration(42 * time.Second), "42s"}, {numfmt.Duration(2*time.Hour + 5*time.Minute), "2h05m"},
		{numfmt.Count(math.NaN()), "?"}, {numfmt.Seconds(math.Inf(1)), "?"},
	} {
		require.Equal(t, c.want, c.got)
	}
}

func TestNoFigureIsLong(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		v := rapid.Float64Range(-1e18, 1e18).Draw(t, "v")
		for _, text := range []string{numfmt.Count(v), numfmt.ByteRate(v), numfmt.Bytes(v), numfmt.Seconds(v),
			numfmt.Duration(time.Duration(v))} {
			require.LessOrEqual(t, len([]rune(text)), 12, "%v is %q", v, text)
		}
	})
}

func TestPreciseFiguresHaveThreeDigits(t *testing.T) {
	for seconds, want := range map[float64]string{0: "0", 12e-6: "12.0 µs", 999.7e-6: "1.00 ms", 0.0123: "12.3 ms",
		0.9997: "1.00 s", 61: "61.0 s", 3700: "1h1m40s"} {
		require.Equal(t, want, numfmt.PreciseSeconds(seconds))
	}
	for share, want := range map[float64]string{0: "0 %", 1: "100 %", 0.00001: "<0.01 %", 0.99999: ">99.99 %",
		0.123456: "12.35 %"} {
		require.Equal(t, want, numfmt.PrecisePercent(share))
	}
	for rate, want := range map[float64]string{0: "0/s", 12.345: "12.3/s", 5000: "5000/s", 1234.5: "1234/s"} {
		require.Equal(t, want, numfmt.PreciseRate(rate))
	}
	for count, want := range map[float64]string{0: "0", 12: "12", 1.5: "1.5", 0.005: "0.005", 20_000: "20k",
		-53.34: "-53.3", 1753: "1753", 12_345: "12.3k", 1_234_567: "1.23M"} {
		require.Equal(t, want, numfmt.PreciseCount(count))
	}
}
