package main

import (
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/cli/node"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// The plan reads code and labs as text. These tests compare the result with what the program itself sees.

func TestTheRolesAreThoseOfTheProgram(t *testing.T) {
	s := &source{fsys: os.DirFS(root)}
	roles := loadRoles(s)
	require.NoError(t, s.err)
	var commands []string
	for _, command := range node.NewCommand(new(console.Console)).Commands() {
		assert.Contains(t, roles, command.Name())
		commands = append(commands, command.Name())
		for _, member := range command.Commands() {
			commands = append(commands, command.Name()+" "+member.Name())
		}
	}
	assert.Subset(t, commands, slices.Collect(maps.Keys(roles)))
}

func TestEachLabIsTriggeredByTheImagesAndRolesOfItsServices(t *testing.T) {
	suites, err := projectSuites()
	require.NoError(t, err)
	subjects := map[string]string{}
	for _, s := range suites {
		for _, trigger := range s.triggers {
			subjects[s.String()] += trigger.subject + " \n"
		}
	}
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	require.NotEmpty(t, entries)
	for _, entry := range entries {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		found := subjects["lab "+entry.Slug]
		for _, service := range lab.Project.AllServices() {
			if image, own := images.Own(service.Image); own && image != images.Node {
				assert.Contains(t, found, "the image "+image+" ", entry.Slug)
			}
			words := slices.Concat(service.Entrypoint, service.Command)
			if i := slices.Index(words, "node"); i >= 0 {
				assert.Contains(t, found, "the role "+words[i+1]+" ", entry.Slug)
			}
		}
	}
}
