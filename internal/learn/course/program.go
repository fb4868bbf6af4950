package course

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// programOf returns the part of a lab that the learner can write after its lesson, and its stages with the learner's
// progress in Markdown. It returns nil and "" if the lab has none.
func programOf(ctx context.Context, lab *labs.Lab) (p *implement.Pattern, offer string, err error) {
	if lab.Implementation() == "" {
		return nil, "", nil
	}
	if p, err = implement.Of(ctx, lab, handout.Ref(lab)); err != nil {
		return nil, "", err
	}
	stages, err := p.Checklist()
	return p, fmt.Sprintf("\n## Now write it yourself\n\n%s Use Python, Go, Java, JavaScript or "+
		"any other language: `ddsctl implement %s`.\n\n%s", p.Format.Summary, quote.Path(p.Name), stages), err
}

// write lets the learner work on the program, and then reports whether they continue on their path.
func (n *navigator) write(
	ctx context.Context, session *lessonrun.Session, next sequel, p *implement.Pattern,
) (goesOn bool, err error) {
	folder, err := n.folderFor(ctx, p)
	if err != nil {
		return false, err
	}
	if session.HasStartedLab() { // its traffic would only compete with the stages
		if err := session.RemoveLab(ctx); err != nil {
			return false, err
		}
	}

	p.Trusted = session.Trusted
	if err := n.watchProgram(ctx, p, folder); err != nil || ctx.Err() != nil {
		return false, err
	}

	if err := session.Show(fmt.Sprintf("Your program stays in `%s`. %s\n", folder.Dir, next.sentence())); err != nil {
		return false, err
	}
	if n.askKey(ctx, "[Enter: continue, q: stop] ") == keyStop {
		return false, nil
	}
	n.farewell = ""
	return true, nil
}

// watchProgram tests the program each time it is saved, until the learner stops.
func (n *navigator) watchProgram(ctx context.Context, p *implement.Pattern, folder implement.Folder) error {
	n.farewell = fmt.Sprintf("`ddsctl implement %s %s` continues with your program, and `ddsctl learn` with your path.",
		quote.Path(p.Name), quote.Path(folder.Dir))
	_, err := implement.Watch(ctx, n.ws, p, folder, implement.Options{Seed: implement.NewSeed()})
	return err
}

// folderFor returns the folder with the learner's program. If there is none yet, it asks for the language and writes
// the starter.
func (n *navigator) folderFor(ctx context.Context, p *implement.Pattern) (implement.Folder, error) {
	if folder, err := implement.OpenFolder(p.DefaultDir(), implement.Language{}); err == nil {
		return folder, nil
	}
	languages := map[string]implement.Language{
		"": implement.Python, "p": implement.Python, "g": implement.Go, "j": implement.Java, "js": implement.JavaScript,
		"d": implement.Docker,
	}
	const prompt = "[Enter: Python, g: Go, j: Java, js: JavaScript, d: any other, by Dockerfile] "
	key, err := n.ws.AskKey(ctx, prompt, "p", "g", "j", "js", "d")
	if err != nil {
		return implement.Folder{}, err
	}
	return implement.StartFolder(p, p.DefaultDir(), languages[key])
}
