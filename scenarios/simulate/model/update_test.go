package model_test

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

var measuredWork = model.Work{Source: model.Measured, Distribution: model.Quantiles, Quantiles: []model.Quantile{
	{Share: 0, Time: workload.Duration(time.Millisecond)}, {Share: 1, Time: workload.Duration(5 * time.Millisecond)},
}}

var measurement = &model.Model{Measured: "today", Services: map[string]model.Service{
	"web":   {Nodes: 1, Workers: 3, Work: measuredWork},
	"db":    {Nodes: 1, Workers: 4, Work: measuredWork},
	"cache": {Nodes: 1, Work: model.Work{Source: model.Assumed}},
}}

func updated(t *testing.T, text string) (string, *model.Model) {
	t.Helper()
	out, err := measurement.Update("m.yaml", []byte(text))
	require.NoError(t, err)
	m, err := model.Decode("m.yaml", out)
	require.NoError(t, err)
	return string(out), m
}

func TestAMeasurementKeepsTheEditsOfAModel(t *testing.T) {
	edited, err := os.ReadFile("testdata/edited.model.yaml")
	require.NoError(t, err)

	text, m := updated(t, string(edited))
	require.Contains(t, text, "# sizes of production, from the capacity review\n")
	require.Equal(t, "today", m.Measured)
	web := model.Service{Nodes: 12, Workers: 8, Queue: 100, Work: measuredWork}
	require.Equal(t, map[string]model.Service{"web": web}, m.Services)

	again, _ := updated(t, text)
	require.Equal(t, text, again)
}

func TestAMeasurementKeepsEveryCommentAndWhatItHasNotMeasured(t *testing.T) {
	text, m := updated(t, `version: 1
lab: shop
measured: last year # note 1
services:
  # note 2
  web:
    # note 3
    work: # note 4
      # note 5
      source: assumed
      mean: 2ms # note 6
    queue: 7 # note 7
  db: {work: {source: measured, mean: 1ms}} # note 8
  cache: {work: {source: declared, mean: 9ms}}
# note 9
`)
	for _, digit := range "123456789" {
		require.Contains(t, text, "# note "+string(digit))
	}
	require.Equal(t, map[string]model.Service{
		"web":   {Workers: 3, Queue: 7, Work: measuredWork},
		"db":    {Work: measuredWork}, // its limit was removed after the first measurement
		"cache": {Work: model.Work{Source: model.Declared, Mean: workload.Duration(9 * time.Millisecond)}},
	}, m.Services)
}

func TestAMeasurementDoesNotChangeAServiceThroughAnAnchor(t *testing.T) {
	_, err := measurement.Update("m.yaml", []byte(`version: 1
lab: shop
services:
  web: &same {work: {source: assumed, mean: 2ms}}
  cache: *same
`))
	require.ErrorContains(t, err, "anchors")
}
