package poll

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheRoomGetsTheFactsWithoutTheHomework(t *testing.T) {
	for written, want := range map[string]string{
		"Your\ncopy has a probe. The check kills `a`.":          "The lab has a probe. The demonstration kills `a`.",
		"It takes 1.5 s. Why? Apply it (`ddsctl lab apply`).":   "It takes 1.5 s. Why?",
		"Which one? Find it with topz:\n\n    curl http://topz": "Which one?",
		"It runs:\n\n    a = 1\n    b = 2\n\nWhat is a?":        "It runs:\n\n    a = 1\n    b = 2\n\nWhat is a?",
		"What fails?\n\nThe check leaves it for you to repair.": "What fails?",
		"What does `ddsctl lab status` show?":                   "What does `ddsctl lab status` show?",
	} {
		assert.Equal(t, want, SpokenText(written))
	}
}

func TestAReplyHasNoHintForASecondTry(t *testing.T) {
	assert.Equal(t, "Keys differ.", SpokenReply("Keys differ. Which product have you found on this shard? Look at it."))
}
