package answer

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/internal/base/system/property"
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

	for _, text := range []string{"3**3", "(1+2", "1+2)", "2,000*3", "1/0*2", "1+2k", "2*3 4", `8"27`, "8`27", "2^3"} {
		_, err := Read(question("ms", 60000), text)
		assert.Error(t, err, text)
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
