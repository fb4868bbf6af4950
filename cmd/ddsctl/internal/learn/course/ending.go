package course

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/design"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/review"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs"
)

// EndWatchedPath shows the last screen of the path to a learner who has watched its recordings.
func EndWatchedPath(ctx context.Context, ws *workspace.Workspace, screen Screen) error {
	return onScreen(ctx, ws, screen, func(ctx context.Context, c *navigator) error {
		p, err := loadPath(ctx, c.store)
		if err != nil {
			return err
		}

		p.noEngine = true
		return c.end(ctx, p)
	})
}

// end shows the last screen of a path, which looks back and leads to the final project.
func (n *navigator) end(ctx context.Context, p path) error {
	project, err := design.Open(ctx, curriculum.FinalProject)
	if err != nil {
		return err
	}
	text, err := lookBack(ctx, p)
	if err != nil {
		return err
	}

	labenv.Follow(ctx, n.ws, "") // the text needs the whole screen
	n.turn()
	if n.ws.Page != nil {
		n.ws.Page.Place("the end of " + p.route.String())
	}
	if err := n.ws.Markdown(text + projectOffer(project, p.noEngine)); err != nil {
		return err
	}

	if n.askKey(ctx, "[Enter: continue to the final project, q: stop] ") == keyStop {
		n.farewell = fmt.Sprintf("`ddsctl design %s` starts your final project, and `ddsctl learn` looks back again.",
			project.Name)
		return nil
	}
	n.turn()
	if p.noEngine {
		return n.designOnPaper(project)
	}
	return n.design(ctx, project.Name)
}

func lookBack(ctx context.Context, p path) (string, error) {
	var taken []*labs.Lab
	for _, s := range p.all {
		if !s.ended && !s.watched {
			continue
		}
		if lab, err := workspace.Read(ctx, s.Slug); err == nil { // its own lesson reports the error
			taken = append(taken, lab)
		}
	}

	text, err := review.Markdown(ctx, taken)
	return fmt.Sprintf("\n## Looking back\n\nYou have reached the end of **%s**. Here are your results, and below "+
		"them is your final project, `ddsctl design %s`.\n%s", p.route, curriculum.FinalProject, text), err
}

func projectOffer(project *design.Brief, noEngine bool) string {
	text := fmt.Sprintf("\n## Your final project\n\n**%s.** %s So far, each lab gave you its pattern. "+
		"Now you get requirements and a budget, and choose the patterns yourself: `ddsctl design %s`. "+
		"`ddsctl learn --patterns` compares them.\n",
		project.Title, project.Format.Summary, project.Name)
	if noEngine {
		text += "\nWithout Docker, you get the brief and can design on paper, but ddsctl cannot test your design.\n"
	}
	return text
}

// designOnPaper writes the folder of a brief, without running the design.
func (n *navigator) designOnPaper(project *design.Brief) error {
	files, err := project.StartFolder(project.DefaultDir())
	if err != nil {
		return err
	}

	n.farewell = fmt.Sprintf("your brief is %s/%s.\nWith Docker, `ddsctl design %s` tests your design.",
		files.Dir, files.Page, project.Name)
	return nil
}
