package workload_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// misfits returns the lines that a workload names when it refuses a file. The rows of the file are separated by " / ".
func misfits(t *testing.T, workload, rows string) (lines string) {
	t.Helper()
	file := []byte(strings.ReplaceAll(rows, " / ", "\n"))
	_, err := parsed(t, workload).Bind(nil, func(string) ([]byte, error) { return file, nil })
	if err == nil {
		return ""
	}

	require.ErrorContains(t, err, "does not fit its columns")
	for _, found := range regexp.MustCompile(`line (\d+)`).FindAllStringSubmatch(err.Error(), -1) {
		lines += " " + found[1]
	}
	return strings.TrimSpace(lines)
}

const usesA = `{csv: rows.csv, mix: [{path: "/{a}"}]}`

func TestARowThatIsNotDataIsNamed(t *testing.T) {
	for name, c := range map[string]struct{ rows, lines string }{
		"units":                    {"a,b,c / ,kg,EUR / x,2,1.50 / y,7,2.25", "2"},
		"units above a single row": {"a,b,c / ,kg,EUR / x,2,1.50", "2"},
		"units of one column":      {"a,b / ,[m2] / x,20 / y,75", "2"},
		"units as dashes":          {"a;b;c / ;-;- / x;2;1,50 / y;7;2,25", "2"},
		"types":                    {"a,b,c / text,int,date / x,2,2026-01-31 / y,7,2026-02-01", "2"},
		"units and types":          {"a,b,c / text,int,float / ,kg,EUR / x,2,1.50 / y,7,2.25", "2 3"},
		"repeated headings":        {"a,b / 1,x / 2,y / a,b / 4,z", "4"},
		"text that would be sent":  {"a,b / 5,1 / n/a,9 / 7,4", "3"},
		"total":                    {"a,b / x,2 / y,5 / Total,7", "4"},
		"total in any language":    {"a,b,c / x,1,1.5 / y,3,2 / z,9,4 / 合計,13,7.5", "5"},
		"total without a label":    {"a,b / x,1 / y,2 / ,3", "4"},
		"total beside a gap":       {"a,b,c / x,u,1 / y,v,2 / all,,3", "4"},
		"total among the IDs":      {"b,a,c / 1,x,1 / 2,y,2 / all,both,3", "4"},
		"total beside a mean":      {"a,b,c / x,3,2 / y,4,6 / z,5,1 / all,12,3", "5"},
		"total on top":             {"a,b / all,12 / x,3 / y,4 / z,5", "2"},
		"decimal commas":           {"a;b / x;1.200,50 € / y;99,5 € / z;7 € / alle;1.307,00 €", "5"},
		"thousands separators":     {`a,b / x,"$1,200.50" / y,$99.5 / z,($7) / all,"$1,293"`, "5"},
		"rounded total":            {"a,b / x,3.33 / y,3.33 / z,3.33 / all,10.00", "5"},
		"subtotal":                 {"a,b,c / x,u,4 / y,u,5 / both,,9 / z,v,20 / w,v,1", "4"},
		"subtotals of two columns": {"a,b,c / x,2,30 / y,15,141 / both,17,171 / z,20,90 / w,7,80", "4"},
		"headings among text":      {"a,b / x,u / y,v / \ufeffa,b / z,w", "4"},
		"footer":                   {"a,b,c / x,u,1 / y,v,8 / Exported today,,", "4"},
		"units and total":          {"a,b / ,kg / x,2 / y,5 / z,6 / all,13", "2 6"},
		"title and empty rows":     {"Stock;; / ;; / a;b;c / ;kg;EUR /  / x;2;1 / y;7;2 / ;;", "4"},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, c.lines, misfits(t, usesA, c.rows))
			require.Empty(t, misfits(t, `{csv: rows.csv, send_all_rows: true, mix: [{path: "/{a}"}]}`, c.rows))
		})
	}
}

func TestOrdinaryDataFitsItsColumns(t *testing.T) {
	for name, rows := range map[string]string{
		"one row":                      "a,b / x,1",
		"counting":                     "a,b,c / x,1,10 / y,2,20 / z,3,30",
		"counting on":                  "a / 1 / 2 / 3 / 4 / 5 / 6",
		"flags":                        "a,b,c / x,0,u / y,1,v / z,1, / w,0,t",
		"equal numbers":                "a,b / x,5 / y,5",
		"a sum by chance":              "a,b / x,2 / y,3 / z,5 / w,4",
		"one of two numbers is a sum":  "a,b,c / x,2,7 / y,3,1 / z,5,4",
		"an optional cell":             "a,b / x,u / y, / z,v",
		"an optional number":           "a,b,c / x,1,7 / y,,9 / z,6,4",
		"mostly optional cells":        "a,b,c / x,, / y,u,v / z,, / w,,",
		"a missing value, not sent":    "a,b,c / x,1,7 / y,n/a,9 / z,6,4",
		"names with digits":            "a,b / user1,pw1 / user2,pw2 / admin,secret",
		"house numbers":                "a / 7 / 12a / 30",
		"a number among texts":         "a / dune / 1984 / emma",
		"a number and a text":          "a / 123456 / secret",
		"numbers and texts":            "a / 38 / 40 / XL / 42 / M / S",
		"a company that is named Sum":  "a,b / Sum,4 / x,1 / y,9",
		"dates, times, phone numbers":  "a,b,c / 2026-01-31,10:30,+1 (555) 010 / 2026-02-01,9:15,+1 (555) 011",
		"a larger number than the sum": "a,b / x,1 / y,2 / z,4 / w,1000",
	} {
		t.Run(name, func(t *testing.T) { require.Empty(t, misfits(t, usesA, rows)) })
	}
}

func TestARandomTableFitsUntilItGetsItsTotal(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		count := 6 + random.IntN(60)
		rows, pieces, cents := "a,pieces,price", 0, 0
		for i := range count {
			n, price := 1+random.IntN(5), 1+random.IntN(10_000)
			rows += fmt.Sprintf(" / item%d,%d,%.2f", i, n, float64(price)/100)
			pieces, cents = pieces+n, cents+price
		}

		require.Empty(t, misfits(t, usesA, rows), rows)
		rows += fmt.Sprintf(" / all,%d,%.2f", pieces, float64(cents)/100)
		require.Equal(t, fmt.Sprint(count+2), misfits(t, usesA, rows), rows)
	}
}
