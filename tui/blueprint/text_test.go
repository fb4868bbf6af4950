package blueprint_test

import (
	"bytes"
	"encoding/xml"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/tui/blueprint"
)

func TestTextStaysTextInTheImage(t *testing.T) {
	texts := rapid.StringOfN(rapid.OneOf(rapid.RuneFrom([]rune("<>&;\"'/]!-b")), rapid.RuneFrom(nil, unicode.L, unicode.P, unicode.Sm)), 1, 6, -1)
	property.Check(t, func(t *rapid.T) {
		title, role, words := texts.Draw(t, "title"), "r"+texts.Draw(t, "role"), texts.Draw(t, "words")
		var out bytes.Buffer
		require.NoError(t, blueprint.Draw(&out, export.Graph{Title: title,
			Nodes: []export.Node{{Name: "a", Role: role, Nodes: 1}, {Name: "b", Nodes: 1}},
			Links: []export.Link{{From: "a", To: "b", Words: words}}}))
		var image struct {
			Title string   `xml:"title"`
			Texts []string `xml:"text"`
			Links []string `xml:"path>title"`
		}
		require.NoError(t, xml.Unmarshal(out.Bytes(), &image))
		require.Equal(t, title, image.Title)
		require.Subset(t, image.Texts, []string{title, role})
		require.Equal(t, []string{"a to b: " + words}, image.Links, out.String())
	})
}
