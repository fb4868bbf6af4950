package docker

import (
	"encoding/json"
	"strings"

	control "github.com/moby/buildkit/api/services/control"
)

// buildKitTrace is the ID of the messages in which the route /build passes on BuildKit's reports.
const buildKitTrace = "moby.buildkit.trace"

// reportIn returns the report in such a message, or nil if it is not well-formed.
func reportIn(aux json.RawMessage) *control.StatusResponse {
	var raw []byte // encoding/json decodes base64
	var report control.StatusResponse
	if json.Unmarshal(aux, &raw) != nil || report.UnmarshalVT(raw) != nil {
		return nil
	}
	return &report
}

// trace remembers which steps of a build have been reported.
type trace map[string]bool

// lines returns what is new in a report: the name of each step that has started, and the output of commands.
func (t trace) lines(report *control.StatusResponse) []string {
	var lines []string
	for _, vertex := range report.GetVertexes() {
		if line := t.step(vertex); line != "" {
			lines = append(lines, line)
		}
	}
	for _, log := range report.GetLogs() {
		lines = append(lines, strings.Split(string(log.GetMsg()), "\n")...)
	}
	return lines
}

// step returns the name of a step when it starts, and "" for a step that waits, was reported before, or is BuildKit's own.
// One of BuildKit's own steps is reported if it fails, because only its name tells which image Docker 20.10 could not fetch.
func (t trace) step(vertex *control.Vertex) string {
	name := vertex.GetName()
	failed := vertex.GetError() != "" && !strings.Contains(vertex.GetError(), "context canceled")
	// A step of the Dockerfile is called "[stage 1/3] RUN ...". Other names are those of BuildKit's own work, such as "[internal] load ..." and "exporting to image".
	internal := !strings.HasPrefix(name, "[") || strings.HasPrefix(name, "[internal]")
	if vertex.GetStarted() == nil || t[vertex.GetDigest()] || internal && !failed {
		return ""
	}
	t[vertex.GetDigest()] = true
	if vertex.GetCached() {
		return name + " (cached)"
	}
	return name
}
