package kube

import (
	"fmt"
	"math"
	"math/big"
	"strconv"
	"strings"
)

// Quantity is an amount in Kubernetes' notation.
type Quantity string

// Bytes returns an amount of memory or storage in the largest binary unit that gives a whole number.
func Bytes(n int64) Quantity {
	const step = 1024
	units := []string{"", "Ki", "Mi", "Gi", "Ti"}
	i := 0
	for ; n != 0 && n%step == 0 && i < len(units)-1; i++ {
		n /= step
	}
	return Quantity(strconv.FormatInt(n, 10) + units[i])
}

// Processors returns an amount of processor time per second, in thousandths of a core.
func Processors(cores float64) Quantity {
	const thousand = 1000
	millis := int64(cores*thousand + 0.5)
	if millis%thousand == 0 {
		return Quantity(strconv.FormatInt(millis/thousand, 10))
	}
	return Quantity(fmt.Sprintf("%dm", millis))
}

// Value returns the amount, rounded up. It is 0 if q is empty, negative or invalid.
func (q Quantity) Value() int64 { return q.times(1) }

// Nano is like Value, but returns billionths.
func (q Quantity) Nano() int64 { return q.times(1e9) }

func (q Quantity) times(factor int64) int64 {
	number := strings.TrimRight(string(q), "numkKMGTPEi")
	unit, known := new(big.Rat).SetString(unitFactors[string(q[len(number):])])
	amount, valid := new(big.Rat).SetString(number)
	if !known || !valid || amount.Sign() < 0 {
		return 0
	}
	amount.Mul(amount, unit).Mul(amount, big.NewRat(factor, 1))
	whole := new(big.Int).Quo(amount.Num(), amount.Denom())
	if !amount.IsInt() {
		whole.Add(whole, big.NewInt(1))
	}
	if !whole.IsInt64() {
		return math.MaxInt64
	}
	return whole.Int64()
}

// unitFactors uses the notation of big.Rat, in which 1p10 is 2 to the power of 10.
var unitFactors = map[string]string{
	"n": "1e-9", "u": "1e-6", "m": "1e-3", "": "1", "k": "1e3", "M": "1e6", "G": "1e9", "T": "1e12", "P": "1e15", "E": "1e18",
	"Ki": "1p10", "Mi": "1p20", "Gi": "1p30", "Ti": "1p40", "Pi": "1p50", "Ei": "1p60",
}
