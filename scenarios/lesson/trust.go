package lesson

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// NeedsTrust reports whether the commands of a lab's lesson run only with --trust: the lab is from a folder, and they
// differ from those of the catalogue's lab with the same name.
func NeedsTrust(ctx context.Context, lab *labs.Lab) bool {
	if lab.Source == labs.SourceCatalogue {
		return false
	}
	commands := commandsIn(lab)
	if len(commands) == 0 {
		return false
	}
	original, err := labs.Open(ctx, lab.Slug, labs.Options{})
	return err != nil || original.Source != labs.SourceCatalogue || !slices.Equal(commands, commandsIn(original))
}

func commandsIn(lab *labs.Lab) (all []string) {
	for _, step := range Of(lab.Guide(), lab.Format) {
		all = append(all, step.Commands...)
	}
	return all
}
