package course

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/design"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/review"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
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

// keyTables shows the tables of all lessons on the last screen of the path.
const keyTables = "t"

// end shows the last screen of a path, which looks back and leads to the final project.
func (n *navigator) end(ctx context.Context, p path) error {
	project, err := design.Open(ctx, curriculum.FinalProject)
	if err != nil {
		return err
	}
	taken := p.taken(ctx)
	surprises, err := review.Surprises(taken)
	if err != nil {
		return err
	}

	labenv.Follow(ctx, n.ws, "") // the text needs the whole screen
	if n.ws.Page != nil {
		n.ws.Page.Place("the end of " + p.route.String())
	}

	key, text := keyTables, lookBack(p.route, surprises)+projectOffer(project, p)
	for key == keyTables {
		n.turn()
		if err := n.ws.Markdown(text); err != nil {
			return err
		}
		key = n.askKey(ctx, "[Enter: continue to the final project, t: tables, q: stop] ", keyTables)
		if key == keyTables {
			text = review.Tables(ctx, taken)
		}
	}
	if key == keyStop {
		n.farewell = fmt.Sprintf("`ddsctl design %s` opens your final project, and %s.", project.Name, Continuation(""))
		return nil
	}

	n.turn()
	if p.noEngine {
		return n.designOnPaper(project)
	}
	return n.design(ctx, project.Name)
}

// taken returns the labs whose lessons the learner has played or watched to the end.
func (p path) taken(ctx context.Context) (taken []*labs.Lab) {
	for _, s := range p.all {
		if !s.ended && !s.watched {
			continue
		}
		if lab, err := workspace.Read(ctx, s.Slug); err == nil { // its own lesson reports the error
			taken = append(taken, lab)
		}
	}
	return taken
}

func lookBack(r route, surprises string) string {
	return fmt.Sprintf("\n## Looking back\n\nYou have reached the end of **%s**. %s\n"+
		"\nEnter `t` to see the tables of all lessons again.\n", r, strings.TrimSpace(surprises))
}

func projectOffer(project *design.Brief, p path) string {
	if p.project.finished() {
		return fmt.Sprintf("\n## Your final project\n\n**%s.** %s\n", project.Title, project.Ending())
	}

	text := fmt.Sprintf("\n## Your final project\n\n**%s.** %s So far, each lab gave you its pattern. "+
		"Now you get requirements and a budget, and choose the patterns yourself: `ddsctl design %s`. "+
		"To compare the patterns first, run `ddsctl learn --patterns`.\n",
		project.Title, project.Format.Summary, project.Name)
	if p.noEngine {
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
