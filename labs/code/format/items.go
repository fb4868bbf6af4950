package format

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// itemName is replaced by the item's name in the command that sends one.
const itemName = "{name}"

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

// Command returns the command that sends an item with a name that has passed CheckItemName.
func (s ItemSender) Command(name string) (words []string) {
	for _, word := range s.Run {
		words = append(words, strings.ReplaceAll(word, itemName, name))
	}
	return words
}

// CheckItemName accepts only names that need no quotes in a shell, a URL or JSON.
func CheckItemName(name string) error {
	if plain, _ := regexp.MatchString(`^[a-zA-Z0-9][a-zA-Z0-9-]{0,29}$`, name); !plain {
		return errors.New("a name has up to 30 letters, digits and hyphens, such as order-7")
	}
	return nil
}

func (c *check) items(items *Items) {
	if items == nil {
		return
	}
	for i, sender := range items.Send {
		if !slices.ContainsFunc(sender.Run, func(word string) bool { return strings.Contains(word, itemName) }) {
			c.add(fmt.Sprintf("items.send[%d].run", i), "the command does not name the item: put %s in it", itemName)
		}
	}
}
