package workbench

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// UsualPort is the port of a service that declares none.
const UsualPort = 8080

const (
	responseLines = 40
	// sendTimeout is longer than the timeout of `node fetch`, whose message is the better one.
	sendTimeout = 20 * time.Second
)

var (
	requestLine   = lazyre.New(`^(?i:(GET|HEAD|POST|PUT|PATCH|DELETE))\s+(?:http://)?(\S+)\s*(.*)$`)
	requestInText = lazyre.New("`((?:GET|POST|PUT) /[^` ]*)`")
	replicaSuffix = lazyre.New(`-[0-9]+$`)
)

// Request is an HTTP request that the learner has typed.
type Request struct {
	Method, Node, URL, Body string
}

// Receivers are the services to which a learner can send requests.
type Receivers struct {
	Project string
	// Default gets the requests that name no node. It can be "".
	Default string
	// Ports has the port of each service.
	Ports map[string]uint16
}

// IsRequest reports whether a line has the form METHOD [NODE[:PORT]]/PATH [BODY].
func IsRequest(line string) bool { return requestLine.MatchString(line) }

// ExampleRequest returns the first request that a Markdown text quotes, or else "GET /".
func ExampleRequest(text string) string {
	if found := requestInText.FindStringSubmatch(text); found != nil {
		return found[1]
	}
	return "GET /"
}

// Parse reads a line for which IsRequest is true.
func (r Receivers) Parse(line string) (Request, error) {
	parts := requestLine.FindStringSubmatch(line)
	address, path, _ := strings.Cut(parts[2], "/")
	node, port, _ := strings.Cut(address, ":")
	if node = cmp.Or(node, r.Default); node == "" {
		return Request{}, hint.Wrap(fmt.Errorf("your program serves no requests, so /%s needs a node", path),
			"enter r to see the nodes")
	}
	host, usual := node, r.Ports[node]
	if usual == 0 { // only the name of its container leads to one replica
		host, usual = r.Project+"-"+node, r.Ports[replicaSuffix.ReplaceAllString(node, "")]
	}
	if usual == 0 {
		return Request{}, hint.Wrap(fmt.Errorf("the lab has no node %q", node),
			"begin a path with /, or name one of %s", strings.Join(slices.Sorted(maps.Keys(r.Ports)), ", "))
	}
	url := "http://" + net.JoinHostPort(host, cmp.Or(port, fmt.Sprint(usual))) + "/" + path
	return Request{Method: strings.ToUpper(parts[1]), Node: node, URL: url, Body: parts[3]}, nil
}

// Send sends the request from the lab's traffic client, and prints the response with its headers.
func (r Request) Send(ctx context.Context, con *console.Console, lab check.Nodes) error {
	run := []string{"/ddsctl", "node", "fetch", r.URL, "--method", r.Method, "--any-status",
		"--print", "head", "--print", "body"}
	if r.Body != "" {
		run = append(run, "--body="+r.Body)
	}
	if strings.IndexAny(r.Body, "{[") == 0 && json.Valid([]byte(r.Body)) {
		run = append(run, "--header", "Content-Type: application/json")
	}
	command := format.Command{Node: format.ClientName, Run: run, Timeout: workload.Duration(sendTimeout)}
	out := check.Run(ctx, lab, command)
	if out.Err != nil {
		return fmt.Errorf("send the request: %w", out.Err)
	}
	lines := CleanLines(out.Text)
	if more := len(lines) - responseLines; more > 1 {
		lines = append(lines[:responseLines], fmt.Sprintf("… and %d more lines", more))
	}
	con.Tell("%s", strings.Join(lines, "\n"))
	return nil
}

// FetchCommand returns a command line that sends a request to a lab from another terminal.
func FetchCommand(project, node string, port uint16) string {
	return fmt.Sprintf("ddsctl lab exec %s %s /ddsctl node fetch http://%s:%d/PATH --method GET --any-status",
		project, format.ClientName, node, port)
}

// RequestHelp returns how to send requests, in Markdown. stage is the word for one, ways are the items of a list, and
// commands are for another terminal.
func RequestHelp(stage string, ways []string, commands ...string) string {
	var text strings.Builder
	text.WriteString("Enter `METHOD NODE/PATH BODY` to send a request. It stops a " + stage + " that is running.\n\n")
	for _, way := range ways {
		text.WriteString("- " + way + "\n")
	}
	return text.String() + "\nIn another terminal, you can also set headers:\n\n    " +
		strings.Join(commands, "\n    ") + "\n"
}
