package course

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/learn/incident"
)

// activity is what a learner can do with a lab. Its value is typed before the lab's number.
type activity string

const (
	takeLesson    activity = ""
	writeProgram  activity = "w"
	solveIncident activity = "i"
	designSystem  activity = "d"
	endPath       activity = "end" // it is not typed
)

// selection is what the learner has chosen on the map. Its lab is "" if they have chosen nothing.
type selection struct {
	activity activity
	lab      string
}

// enter applies a typed line to the map. If the line is not valid on this screen, advice explains why.
func (m *courseMap) enter(line string) (s selection, advice string) {
	switch {
	case line == "?" || line == "help":
		return s, "Type one of the keys in the last line, or a number from the list, and press Enter. " +
			"Among labs, `w` before a number writes its program, and `i` starts an incident."
	case m.showsBriefs:
		return m.selectBrief(line)
	case line == string(designSystem):
		m.showsBriefs = true
	case line == "" && m.isAtEnd():
		return selection{endPath, curriculum.FinalProject}, ""
	case line == "" && m.nextLab() == "":
		return s, "These lessons are finished. Type a number to choose from the list."
	case line == "":
		return selection{takeLesson, m.nextLab()}, ""
	case line == "p":
		m.route = m.route.other()
		m.opened = nil
	case line == "b":
		m.opened = nil
	case m.showsChapters():
		chapters := m.chapters()
		at := slices.IndexFunc(chapters, func(c chapter) bool { return strconv.Itoa(c.number) == line })
		if at < 0 {
			return s, "Type the number of a chapter from the list."
		}
		m.opened = &chapters[at]
	default:
		return m.selectLab(line)
	}
	return s, ""
}

// selectLab reads a line such as "3", "w3" or "i 3".
func (m *courseMap) selectLab(line string) (s selection, advice string) {
	if a := activity(line[:1]); a == writeProgram || a == solveIncident {
		s.activity = a
		line = strings.TrimSpace(line[1:])
	}
	shown := m.shownLabs()
	n, err := strconv.Atoi(line)
	if n == len(shown)+1 && s.activity == takeLesson && m.listsProject() {
		return selection{designSystem, curriculum.FinalProject}, ""
	}
	if err != nil || n < 1 || n > len(shown) {
		advice = fmt.Sprintf("Type the number of a lab, from 1 to %d", len(shown))
		if s.activity == takeLesson && m.listsProject() {
			advice += fmt.Sprintf(", or %d for the final project", len(shown)+1)
		}
		return s, advice + "."
	}
	lab := shown[n-1].Slug
	switch {
	case s.activity == writeProgram && m.stages[lab].of == 0:
		return s, lab + " has no program to write. Choose another lab."
	case s.activity == solveIncident && m.cases[lab].of == 0:
		return s, lab + " has no incidents. Choose another lab."
	}
	return selection{s.activity, lab}, ""
}

// choose shows the map until the learner selects something or stops. Advice, if any, is its first line.
func (n *navigator) choose(ctx context.Context, m *courseMap, advice string) (selection, error) {
	var s selection
	for s.lab == "" {
		m.loadDemands(ctx)
		n.turn()
		if err := n.ws.Markdown(m.markdown(advice)); err != nil {
			return s, err
		}
		line, err := n.ws.Ask(ctx, m.prompt())
		if line = strings.ToLower(strings.TrimSpace(line)); err != nil || line == "q" {
			n.farewell = cmp.Or(n.farewell, "`ddsctl learn` continues here.")
			return selection{}, nil // the learner has closed the input, or pressed Ctrl-C
		}
		s, advice = m.enter(line)
		if err := m.save(); err != nil {
			return s, err
		}
	}
	return s, nil
}

// startFromMap returns the lab whose lesson the learner chooses, or "" if they stop. If they choose anything else, it
// plays that and shows the map again.
func (n *navigator) startFromMap(ctx context.Context) (string, error) {
	for advice := ""; ctx.Err() == nil; {
		m, err := loadMap(ctx, n.store)
		if err != nil {
			return "", err
		}
		running, isKnown := n.ws.RunningIfKnown(ctx) // a lesson reports an engine that does not answer
		m.running, m.noEngine = m.unfinishedAmong(running), !isKnown

		s, err := n.choose(ctx, m, advice)
		if err != nil || s.lab == "" {
			return "", err
		}
		n.farewell = ""
		if s.activity == takeLesson {
			if m.opened != nil {
				n.order = bookOrder
			}
			return s.lab, nil
		}
		if s.activity == endPath {
			return "", n.end(ctx, m.path)
		}

		if advice, err = n.practise(ctx, s); err != nil {
			return "", err
		}
		n.clearPage()
	}
	return "", nil
}

// clearPage removes what an activity has left on the screen.
func (n *navigator) clearPage() {
	if page := n.ws.Page; page != nil {
		page.Clear("")
		page.Place("")
	}
}

// practise plays a selection other than a lesson. If that ends early without the learner's wish, it returns why.
func (n *navigator) practise(ctx context.Context, s selection) (string, error) {
	n.turn()
	if s.activity == designSystem {
		return "", n.design(ctx, s.lab)
	}
	if s.activity == writeProgram {
		return "", n.writeProgramOf(ctx, s.lab)
	}
	outcome, err := incident.Play(ctx, n.ws, incident.Options{Ref: s.lab, Terminal: n.terminal})
	if err == nil && (n.ws.Page != nil || outcome.Summary == "") { // scrolling text contains the summary already
		n.farewell = cmp.Or(outcome.Summary, outcome.Left, "you have left the incident, and its fault is healed")
	}
	return outcome.Left, err
}

func (n *navigator) writeProgramOf(ctx context.Context, lab string) error {
	p, err := implement.Open(ctx, lab)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("## %s\n\n%s Your program goes into `%s`.\n", p.Title, p.Format.Summary, p.DefaultDir())
	if err := n.ws.Markdown(text); err != nil {
		return err
	}
	folder, err := n.folderFor(ctx, p)
	if err != nil {
		return err
	}
	return n.watchProgram(ctx, p, folder)
}
