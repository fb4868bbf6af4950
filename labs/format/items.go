package format

import (
	"fmt"
	"slices"
	"strings"
)

// ItemName is replaced by the item's name in the command that sends one.
const ItemName = "{name}"

// Items are the things that pass through a lab. Its services log each event of one as "item NAME: EVENT: DETAIL".
type Items struct {
	// Title is what the items are, such as videos.
	Title string `json:"title" yaml:"title" jsonschema:"required,minLength=1,maxLength=20"`
	// From are the services whose logs have the events. One that a variant lacks is skipped.
	From []string `json:"from" yaml:"from" jsonschema:"required,minItems=1" names:"service"`
	// Note explains which items are logged, if not all are.
	Note string `json:"note,omitempty" yaml:"note,omitempty" jsonschema:"maxLength=70"`
	// Send are the kinds of item that the reader can send, the ordinary one first.
	Send []ItemSender `json:"send,omitempty" yaml:"send,omitempty" jsonschema:"maxItems=4"`
}

// ItemSender is a command that sends one item.
type ItemSender struct {
	// Label is the kind of item, such as a corrupt video.
	Label string `json:"label" yaml:"label" jsonschema:"required,minLength=1,maxLength=30"`
	// Node is the node in which the command runs.
	Node string `json:"node" yaml:"node" jsonschema:"required" names:"node,strict"`
	// Run is the command with its arguments, in which {name} is replaced by the item's name. A name has only letters,
	// digits and hyphens.
	Run []string `json:"run" yaml:"run" jsonschema:"required,minItems=1"`
}

func (c *check) items(items *Items) {
	if items == nil {
		return
	}
	for i, sender := range items.Send {
		if !slices.ContainsFunc(sender.Run, func(word string) bool { return strings.Contains(word, ItemName) }) {
			c.add(fmt.Sprintf("items.send[%d].run", i), "the command does not name the item: put %s in it", ItemName)
		}
	}
}
