package implement

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
)

// receivers returns the services of the lab. Requests go to the program, unless they name another node.
func (p *Pattern) receivers() workbench.Receivers {
	r := workbench.Receivers{Project: p.Project.Name, Ports: map[string]uint16{}}
	if program := p.Format.Implement; program.Port != 0 {
		r.Default = program.Services[0]
	}
	for name := range p.Project.Services {
		r.Ports[name] = p.portOf(name)
	}
	return r
}

// portOf returns the port on which a service is called.
func (p *Pattern) portOf(service string) uint16 {
	if program := p.Format.Implement; program.Port != 0 && slices.Contains(program.Services, service) {
		return program.Port
	}
	for _, link := range p.Format.Links {
		if link.To == service && link.Port != 0 {
			return link.Port
		}
	}
	return workbench.UsualPort
}

// send sends a request, and prints the response. It returns the calls that the program has made in the meantime.
func (t *tester) send(ctx context.Context, o workbench.Request, doing func(string)) (sequence.Diagram, error) {
	if !t.running || t.program.crash(ctx) != nil {
		if err := t.start(ctx, doing, nil); err != nil {
			return sequence.Diagram{}, fmt.Errorf("the request was not sent: %w", err)
		}
		t.running = true
	}
	doing("sending")
	t.lab.forget()
	begin := time.Now()
	if err := o.Send(ctx, t.con, t.lab); err != nil {
		return sequence.Diagram{}, err
	}

	program := t.pattern.Format.Implement.Services
	if !slices.Contains(program, o.Node) {
		return sequence.Diagram{}, nil
	}
	t.lab.catchUp(ctx, time.Now())
	seen := t.lab.recorded()
	for _, e := range seen.exchanges {
		if e.From == format.ClientName && e.To == o.Node && !e.Time.Before(begin) {
			return diagram([]culprit{culpritOf(e)}, program, seen), nil
		}
	}
	return sequence.Diagram{}, nil
}

// fetchCommand returns a command line that sends a request from another terminal.
func (p *Pattern) fetchCommand() string {
	node := p.Format.Implement.Services[0]
	if p.Format.Implement.Port == 0 {
		node = "NODE"
	}
	return workbench.FetchCommand(p.Project.Name, node, p.portOf(node))
}

// requestHelp returns how to send requests, in Markdown.
func (p *Pattern) requestHelp() string {
	var ways, neighbours []string
	commands, program := []string{p.fetchCommand()}, p.Format.Implement
	if program.Port != 0 {
		ways = append(ways, fmt.Sprintf("Without a node, it goes to your program in `%s`: `%s`",
			program.Services[0], workbench.ExampleRequest(p.Contract())))
	}
	for _, name := range p.Project.ServiceNames() {
		called := func(l format.Link) bool { return l.To == name && slices.Contains(program.Services, l.From) }
		switch {
		case p.Project.Services[name].Image == images.Prefix+"redis":
			commands = append(commands, fmt.Sprintf("ddsctl lab exec %s %s redis-cli", p.Project.Name, name))
		case slices.ContainsFunc(p.Format.Links, called):
			neighbours = append(neighbours, name)
		}
	}
	if len(neighbours) > 0 {
		ways = append(ways, fmt.Sprintf("Its neighbours are `%s`: `POST %s/PATH {\"some\": \"JSON\"}`",
			strings.Join(neighbours, "`, `"), neighbours[0]))
	}
	return workbench.RequestHelp("stage", ways, commands...)
}
