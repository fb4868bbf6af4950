package implement

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAProgramIsConfinedWhateverItsLabSays(t *testing.T) {
	for _, file := range []string{"main.py", "main.go", "Main.java", "main.js", "Dockerfile"} {
		p, err := Open(t.Context(), "etcd-locks")
		require.NoError(t, err)
		loose := p.Project.Services["a"]
		loose.User, loose.ReadOnly, loose.CapDrop, loose.SecurityOpt, loose.MemLimit, loose.PidsLimit = "0", false, nil, nil, 0, 0
		p.Project.Services["a"] = loose

		withProgram(folderWith(t, file))(p.Lab)
		s := p.Project.Services["a"]
		require.Equal(t, []any{"65534:65534", true, []string{"ALL"}, []string{"no-new-privileges:true"}}, []any{s.User, s.ReadOnly, s.CapDrop, s.SecurityOpt}, file)
		require.EqualValues(t, memoryLimit, s.MemLimit, file)
		require.Positive(t, s.PidsLimit, file)
		require.True(t, s.Build == nil || s.PullPolicy == "build", "a learner's image is never pulled")
		for _, v := range s.Volumes {
			require.True(t, v.ReadOnly, file)
			require.Equal(t, "none", p.Project.Services[compilerService].NetworkMode, file)
		}
	}
}
