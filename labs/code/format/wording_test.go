package format

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyMarkedFieldsAreOmittedAtAnyDepth(t *testing.T) {
	type check struct {
		Text   string `json:"text" yaml:"text" wording:"true"`
		Expect string `json:"expect" yaml:"expect"`
	}
	type lab struct {
		Checks   []*check          `json:"checks" yaml:"checks"`
		ByName   map[string]check  `json:"by_name" yaml:"by_name"`
		Settings map[string]string `json:"settings" yaml:"settings"`
	}
	l := lab{
		Checks:   []*check{{"words", "a"}, nil},
		ByName:   map[string]check{"text": {"words", "b"}},
		Settings: map[string]string{"text": "c"},
	}

	require.JSONEq(t,
		`[{"checks": [{"expect": "a"}, null], "by_name": {"text": {"expect": "b"}}, "settings": {"text": "c"}}, null]`,
		OmitWording(l, nil))
	require.Equal(t, "words", l.Checks[0].Text)
}
