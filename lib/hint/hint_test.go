package hint

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAStepIsLeftOutByItsTopic(t *testing.T) {
	cause := errors.New("failed")
	err := fmt.Errorf("start: %w", Doctor.Add(Wrap(cause, "raise the limit; try again"), "run %s", "doctor"))

	assert.ErrorIs(t, err, cause)
	assert.Equal(t, "raise the limit; try again; run doctor", Of(err))
	assert.Equal(t, Of(err), Without(err, Output))
	assert.Equal(t, "raise the limit; try again", Without(err, Doctor))
	assert.Equal(t, "another hint", Of(Wrap(err, "another hint")))
	assert.Equal(t, "read it", Of(Doctor.Add(cause, "read it")))
	assert.NoError(t, Doctor.Add(nil, "read it"))
}
