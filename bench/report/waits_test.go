package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWaitsHaveATableWithAColumnForEachLoad(t *testing.T) {
	text := `{"kind":"script","name":"waits"}` + "\n"
	add := func(row, column string, our, before []float64) {
		name := row + "/" + column
		text += fmt.Sprintf(`{"kind":"measure","name":%q,"text":%q,"unit":"s","column":%q}`+"\n", name, row, column)
		for subject, values := range map[string][]float64{ours: our, earlier: before} {
			for _, v := range values {
				text += fmt.Sprintf(`{"kind":"sample","name":%q,"subject":%q,"value":"%g"}`+"\n", name, subject, v)
			}
		}
	}
	add("fault", "idle", []float64{1, 2, 9}, []float64{2, 4, 9})
	add("fault", "busy", []float64{3}, nil)
	add("save", "idle", nil, nil)
	add("save", "busy", []float64{3}, nil)
	text += `{"kind":"invalid","name":"save/busy","text":"no verdict"}`

	all, err := read(strings.NewReader(text))

	require.NoError(t, err)
	require.Contains(t, document(all), waitsHeading+`

| | idle | busy |
| --- | --- | --- |
| fault | 2 s (**0.5** of 4 s) | 3 s |
| save | not measured: no lab has it | not measured: no verdict |

## `)
}
