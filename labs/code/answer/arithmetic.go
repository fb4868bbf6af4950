package answer

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

const (
	operand  = `[.,]?\d+(?:[.,'_ ]\d+)*`
	operator = `[-+*/x×·÷^]`
)

var (
	// calculation matches numbers with operators between them, at the beginning of a text.
	calculation = lazyre.New(
		`^[( ]*` + operand + `(?:[) %]*` + operator + `[( ]*` + operand + `)+(?: ?[)%])*`)
	token     = lazyre.New(operand + `|\S`)
	operators = strings.NewReplacer("x", "*", "×", "*", "·", "*", "÷", "/")
	exponents = strings.NewReplacer("²", "^2", "³", "^3")
)

// calculated replaces a calculation at the beginning of a text with its value. It leaves a fraction such as 1/3, a
// range such as 30-40, and everything that it cannot evaluate.
func calculated(text string) string {
	text = exponents.Replace(text)
	found := calculation.FindString(text)
	unit := text[len(found):]
	tokens := token.FindAllString(operators.Replace(found), -1)

	bare := token.FindAllString(strings.ReplaceAll(operators.Replace(found), "%", ""), -1)
	isOnly := func(operator string) bool { return len(bare) == 3 && bare[1] == operator }
	if isOnly("/") && tokens[1] == "/" {
		return operators.Replace(found) + unit
	}

	c := calculator{tokens}
	result := c.sum()
	isRange := isOnly("-") && result.value <= 0
	continues := strings.ContainsAny(unit, "0123456789") || strings.HasPrefix(unit, "k") // 1+2k is not 3k
	if len(c.tokens) > 0 || math.IsNaN(result.value) || isRange || continues {
		return text
	}

	if result.percent {
		unit = "%" + unit
	}
	return strconv.FormatFloat(result.value, 'e', -1, 64) + unit
}

// term is a part of a calculation.
type term struct {
	value    float64
	percent  bool // the value is in per cent
	quotient bool // it was divided by something
}

// plain returns the value without a percent sign.
func (t term) plain() float64 {
	if t.percent {
		return t.value / 100
	}
	return t.value
}

// inPercent returns the value as it is meant next to a percentage: 1/3 is 33 %, and 100 is 100 %. It is NaN for 0.5.
func (t term) inPercent() float64 {
	switch {
	case t.percent || t.value == 0 || math.Abs(t.value) > 1:
		return t.value
	case t.quotient:
		return 100 * t.value
	}
	return math.NaN()
}

func (t term) plus(other term, sign float64) term {
	if !t.percent && !other.percent {
		return term{value: t.value + sign*other.value, quotient: t.quotient || other.quotient}
	}
	return term{value: t.inPercent() + sign*other.inPercent(), percent: true}
}

func (t term) times(other term) term {
	if !t.percent {
		return term{t.value * other.value, other.percent, t.quotient || other.quotient}
	}
	return term{value: t.value * other.plain(), percent: true}
}

// over divides. A percent sign after a quotient of plain numbers, as in 100*1/3 %, is the unit of the result.
func (t term) over(other term) term {
	return term{t.value / other.value, t.percent != other.percent, true}
}

// calculator evaluates tokens with the usual precedence. A mistake or an ambiguous number gives NaN.
type calculator struct{ tokens []string }

// take removes the next token and returns it, if it is one of the wanted ones. Otherwise it returns "".
func (c *calculator) take(wanted ...string) string {
	if len(c.tokens) == 0 || !slices.Contains(wanted, c.tokens[0]) {
		return ""
	}

	next := c.tokens[0]
	c.tokens = c.tokens[1:]
	return next
}

func (c *calculator) sum() term {
	for result := c.product(); ; {
		switch c.take("+", "-") {
		case "+":
			result = result.plus(c.product(), 1)
		case "-":
			result = result.plus(c.product(), -1)
		default:
			return result
		}
	}
}

func (c *calculator) product() term {
	for result := c.power(); ; {
		switch c.take("*", "/") {
		case "*":
			result = result.times(c.power())
		case "/":
			result = result.over(c.power())
		default:
			return result
		}
	}
}

func (c *calculator) power() term {
	base := c.factor()
	if c.take("^") == "" {
		return base
	}

	exponent := c.power()
	switch value := math.Pow(base.plain(), exponent.value); {
	case math.IsNaN(base.value + exponent.value): // 1^NaN would be 1
		return term{value: math.NaN()}
	case base.percent:
		return term{value: 100 * value, percent: true}
	default:
		return term{value, exponent.percent, base.quotient}
	}
}

func (c *calculator) factor() term {
	result := term{value: math.NaN()}
	if c.take("(") != "" {
		if inner := c.sum(); c.take(")") != "" {
			result = inner
		}
	} else if len(c.tokens) > 0 {
		if values := decimals(c.take(c.tokens[0])); len(values) == 1 {
			result.value = values[0]
		}
	}

	result.percent = c.take("%") != "" || result.percent
	return result
}
