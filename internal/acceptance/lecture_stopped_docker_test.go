//go:build linux

package acceptance

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALectureThatIsEndedWhileAStoppedLabStartsReportsNoError(t *testing.T) {
	u := newUser(t, "interrupted")
	u.env = append(u.env, "XDG_STATE_HOME="+t.TempDir())
	folder := u.lecturersLab()
	u.run("lab", "up", folder)

	for _, cue := range []string{"students vote at", "The lab is starting"} {
		u.stopContainers()
		s := u.screen(24, 80, noColor, "lecture", folder, "--listen", "127.0.0.1:0")
		s.waitFor(cue)
		s.press("qq")
		require.Zero(t, s.end(), s.all())
	}
	u.run("lab", "up", folder)
	u.run("lab", "down", u.name)
}
