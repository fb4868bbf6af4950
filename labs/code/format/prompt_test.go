package format_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

const prompted = `version: 1
title: A lock
variants:
  cloud: {about: a catalogue, compose: cloud.yaml, services: {catalogue: {kind: etcd}}}
tools:
  etcdctl: {node: admin, defaults: {--endpoints: "etcd:2379"}}
  lookup: {node: catalogue}
lesson:
  - show: Look
    claims: [{text: Bob loses, match: FAILURE}, {text: it is calm, expect: errors < 1%}]
    typed: {text: Be Bob., command: put bob, claim: Bob loses}
`

func TestEveryMistakeInToolsAndTypedCommandsIsNamed(t *testing.T) {
	check := func(text string) error {
		lab, err := format.Decode("lab.yaml", []byte(text))
		if err != nil {
			return err
		}
		return lab.CheckNames(map[string]format.ComposeService{"admin": {Replicas: 1}})
	}
	require.NoError(t, check(prompted))

	for want, change := range map[string][2]string{
		`cannot be called "ddsctl"`:            {"lookup:", "ddsctl:"},
		`cannot be called "./lookup"`:          {"lookup:", "./lookup:"},
		`"endpoints" is not a flag`:            {"--endpoints", "endpoints"},
		`the lab has no node "admn"`:           {"node: admin", "node: admn"},
		`has no claim "Bob wins"`:              {"claim: Bob loses", "claim: Bob wins"},
		`has no claim "it is calm" with match`: {"claim: Bob loses", "claim: it is calm"},
	} {
		require.ErrorContains(t, check(strings.Replace(prompted, change[0], change[1], 1)), want)
	}
}
