package workspace

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestWhichLabACommandHasNamed(t *testing.T) {
	folderOf := func(name string) string {
		folder, text := t.TempDir(), "name: "+name+"\nservices: {web: {image: ddsctl/node}}"
		require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte(text), 0o600))
		return folder
	}
	own, other, empty := folderOf("shop"), folderOf("blog"), t.TempDir()

	labOf := func(name, source string, condition Condition) Lab {
		node := engine.Container{Labels: map[string]string{engine.LabelLab: "shop", engine.LabelSource: source}}
		state := engine.State{Containers: []engine.Container{node}}
		return Lab{Name: name, Slug: "shop", Source: source, State: state, Condition: condition}
	}
	shop, demo, down := labOf("shop", own, Running), labOf("demo", own, Running), labOf("shop", own, Absent)
	teaching := labOf("shop", labs.SourceCatalogue, Running)

	for name, c := range map[string]struct {
		lab                    Lab
		word, folder, variable string
		named                  bool
	}{
		"by its name":                  {shop, "shop", other, "blog", true},
		"by its folder":                {demo, own, other, "", true},
		"by its original":              {demo, "shop", own, "", false},
		"in its folder":                {down, "", own, "", true},
		"running, outside any project": {shop, "", empty, "", true},
		"down, outside any project":    {down, "", empty, "", false},
		"in another project":           {shop, "", other, "", false},
		"a teaching lab anywhere":      {teaching, "", other, "", true},
		"by the variable":              {shop, "", other, "shop", true},
		"the variable names another":   {teaching, "", empty, "blog", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(c.folder)
			ws := New(Config{DefaultLab: c.variable}, console.New(nil, io.Discard, io.Discard))
			c.lab.Preferred = c.lab.Name == c.variable
			require.Equal(t, c.named, ws.HasNamed(t.Context(), c.lab, c.word))
		})
	}
}
