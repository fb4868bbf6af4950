package answer

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
)

func TestSimpleArithmeticIsEvaluated(t *testing.T) {
	for _, c := range [][3]string{
		{"/s", "8*27", "216"}, {"/s", "8 x 27/s", "216"}, {"/s", "about 8×3×3×3 qps", "216"}, {"/s", "`8*27`", "216"},
		{"%", "1/3*100", "33.333333"}, {"%", "100 - 33", "67"}, {"%", "(1 - 1/4) * 100 %", "75"},
		{"ms", "1+2*0,5 s", "2000"}, {"ms", "**42** ms", "42"}, {"ms", "9/8*1", "1.125"},
	} {
		got, err := Read(question(c[0], 60000), c[1])
		assert.NoError(t, err, c[1])
		assert.Equal(t, c[2], got, c[1])
	}

	for _, text := range []string{"3**3", "(1+2", "1+2)", "2,000*3", "1/0*2", "1+2k", "2*3 4", `8"27`, "8`27", "2^"} {
		_, err := Read(question("ms", 60000), text)
		assert.Error(t, err, text)
	}
}

func TestAnAnswerIsUnderstoodWholeOrRefused(t *testing.T) {
	for _, c := range [][3]string{
		{"%", "1/3 + 11%", "44.333333"}, {"%", "28% + 44%/3", "42.666667"}, {"%", "100 - 33%", "67"},
		{"%", "50% * 50%", "25"}, {"%", "90%^2", "81"}, {"%", "100*1/3 %", "33.333333"}, {"%", "50% of the time", "50"},
		{"ms", "half of a second", "500"}, {"ms", "three quarters of a second", "750"}, {"s", "half a minute", "30"},
		{"/s", "8*3^3", "216"}, {"/s", "8×3³", "216"}, {"", "2^3^2", "512"}, {"/s", "2 a second", "2"},
		{"/s", "8*27=216", "216"}, {"/s", "8*3^3 = 8*27 = 216/s", "216"}, {"%", "1/3 ≈ 33%", "33"},
		{"ms", "1+1 = 2 s", "2000"}, {"ms", "= 42", "42"}, {"times", "3 times as many as before", "3"},
	} {
		got, err := Read(question(c[0], 60000), c[1])
		assert.NoError(t, err, c[1])
		assert.Equal(t, c[2], got, c[1])
	}

	for _, c := range [][2]string{
		{"%", "0.5 + 11%"}, {"%", "30-40%"}, {"%", "30% - 40%"}, {"%", "half of a third"},
		{"%", "50% of half the calls"},
		{"%", "half of the calls or more"}, {"/s", "half of the calls"}, {"ms", "half of the timeout"},
		{"ms", "half of a day"}, {"ms", "1 + 2%"}, {"/s", "8*27=126"}, {"/s", "8*27="}, {"times", "3 times as few"},
	} {
		_, err := Read(question(c[0], 60000), c[1])
		assert.Error(t, err, c[1])
	}
}

func TestNoCharacterIsDroppedFromANumber(t *testing.T) {
	between := []rune("’×·÷−⁄％\u200b")
	for r := ' '; r <= '~'; r++ {
		if r < '0' || r > '9' {
			between = append(between, r)
		}
	}

	property.Check(t, func(t *rapid.T) {
		left := rapid.IntRange(1, 999).Draw(t, "left")
		right := rapid.IntRange(1, 999).Draw(t, "right")
		for _, r := range between {
			if right >= 100 && strings.ContainsRune(",.'’_ ", r) { // it separates thousands
				continue
			}
			text := fmt.Sprintf("%d%c%d", left, r, right)
			got, _ := Read(question("", 1e9), text)
			require.NotEqual(t, strconv.Itoa(left)+strconv.Itoa(right), got, text)
		}

		product, err := Read(question("", 1e9), fmt.Sprintf("%d*%d", left, right))
		require.NoError(t, err)
		require.Equal(t, strconv.Itoa(left*right), product)
	})
}
