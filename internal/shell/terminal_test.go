package shell

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEditorsAndShellsGetTheTerminal(t *testing.T) {
	t.Setenv("EDITOR", "/opt/bin/myedit --wait")
	t.Setenv("VISUAL", "")
	for line, want := range map[string]bool{
		"vi my-lab/haproxy.cfg": true, "cd my-lab && /usr/bin/nano x": true, "myedit x": true,
		"$EDITOR x": true, "cat x | less": true,
		"redis-cli -p 22121": true, "redis-cli -p 22121 get a": false,
		"ddsctl lab exec web sh": true, "ddsctl dash --snapshot -": false,
		"bash": true, "ddsctl lab shell web": true, "docker exec -it web sh": true,
		"ddsctl lab shell": true, "ddsctl lab shell --lab a -u root": true, "ddsctl lab shell -- dig web": false,
		"ddsctl lab shell a -- redis-cli -h b": true, "mariadb -h db -u app -p": true, "mariadb -e 'select 1'": false,
		"cat vi": false, "bash check.sh": false, "echo ls | sh": false,
		"ddsctl lab status": false, "grep 'less|more' x": false, ". ./env": false,
	} {
		require.Equal(t, want, NeedsTerminal(line), line)
	}
}
