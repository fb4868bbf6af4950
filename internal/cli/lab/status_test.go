package lab

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestALabThatWasTakenDownMeanwhileDoesNotSpoilTheStatusOfTheOthers(t *testing.T) {
	broken := errors.New("the engine has gone")
	answers := map[string]error{"web": nil, "gone": fmt.Errorf("lab gone is not running: %w", engine.ErrNotFound), "other": nil}
	ask := func(l workspace.Lab) (labStatus, error) { return labStatus{Name: l.Name}, answers[l.Name] }
	all, err := statusOfAll([]workspace.Lab{{Name: "gone"}, {Name: "web"}, {Name: "other"}}, ask)
	require.NoError(t, err)
	require.Equal(t, []labStatus{{Name: "web"}, {Name: "other"}}, all)
	answers["other"] = broken
	_, err = statusOfAll([]workspace.Lab{{Name: "web"}, {Name: "other"}}, ask)
	require.ErrorIs(t, err, broken)
}
