package design

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

var wordInPath = lazyre.New(`/[A-Z]+\b`)

// receivers returns the services of a design. Requests go to its first front, unless they name another node.
func (d design) receivers(project string) workbench.Receivers {
	r := workbench.Receivers{Project: project, Default: d.fronts()[0], Ports: map[string]uint16{}}
	for _, s := range d.services {
		r.Ports[s.name] = workbench.UsualPort
	}
	return r
}

// send sends a request that the learner has typed. It first starts the design, unless that is running.
func (w *watcher) send(ctx context.Context, line string) error {
	defer w.doing("")
	if !w.site.runs(w.design) {
		broken, err := w.start(ctx)
		if err != nil {
			return err
		}
		if len(broken) > 0 {
			return fmt.Errorf("the request was not sent, because your design does not start: %s", broken[0].Detail)
		}
	}
	request, err := w.design.receivers(w.brief.Project.Name).Parse(line)
	if err != nil {
		return err
	}
	w.doing("sending")
	err = request.Send(ctx, w.con, w.site)
	w.printed.Store(new(w.output(ctx)))
	return err
}

// requestHelp returns how to send requests, in Markdown.
func (b *Brief) requestHelp() string {
	example := wordInPath.ReplaceAllString(workbench.ExampleRequest(b.Page()), "/1")
	ways := []string{
		"Without a node, it goes to your first entry point: `" + example + "`",
		fmt.Sprintf("You can also name a service or one of its replicas, with a port unless that is %d: `%s`",
			workbench.UsualPort, strings.Replace(example, " /", " NODE:PORT/", 1)),
	}
	fetch := workbench.FetchCommand(b.Project.Name, frontPrefix, workbench.UsualPort)
	return workbench.RequestHelp("round", ways, fetch)
}
