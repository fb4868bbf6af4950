package docker

import (
	"encoding/json"
	"errors"
	"io"
	"strings"

	control "github.com/moby/buildkit/api/services/control"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// message is one line of the stream in which the engine reports the progress of a pull, build or import.
type message struct {
	Stream      string `json:"stream"`
	Status      string `json:"status"`
	ID          string `json:"id"`
	ErrorDetail *struct {
		Message string `json:"message"`
	} `json:"errorDetail"`
	Error    string `json:"error"`
	Progress *struct {
		Current int64 `json:"current"`
		Total   int64 `json:"total"`
	} `json:"progressDetail"`
	Aux json.RawMessage `json:"aux"`
}

// imageID returns the ID of the image that a build has made, or "" if the message does not have it.
func (m message) imageID() string {
	var aux struct {
		ID string `json:"ID"`
	}
	if m.ID == buildKitTrace || json.Unmarshal(m.Aux, &aux) != nil {
		return ""
	}
	return aux.ID
}

// maxErrorLines is the number of lines of a build's output that an error shows.
const maxErrorLines = 12

// reporter passes on the progress of one image, and keeps the last lines of output for an error.
type reporter struct {
	image, stage string
	progress     func(engine.ImageProgress) // can be nil
	steps        trace
	last         []string
}

func newReporter(image, stage string, progress func(engine.ImageProgress)) *reporter {
	return &reporter{image: image, stage: stage, progress: progress, steps: trace{}}
}

func (r *reporter) say(p engine.ImageProgress, output bool) {
	p.Image, p.Stage, p.Text = r.image, r.stage, strings.TrimSpace(p.Text)
	if p.Text == "" {
		return
	}
	if output {
		r.last = append(r.last, p.Text)
		r.last = r.last[max(0, len(r.last)-maxErrorLines):]
	}
	if r.progress != nil {
		r.progress(p)
	}
}

func (r *reporter) saySteps(report *control.StatusResponse) {
	for _, line := range r.steps.lines(report) {
		r.say(engine.ImageProgress{Text: line}, true)
	}
}

// failure returns an error with the engine's text and the last lines of output.
func (r *reporter) failure(text string) error {
	return errors.New(strings.Join(append([]string{text}, r.last...), "\n  "))
}

// follow reads a stream of messages to its end. It passes each line to progress, and returns the stream's error.
func follow(stream io.Reader, image, stage string, progress func(engine.ImageProgress)) (id string, err error) {
	decoder := json.NewDecoder(stream)
	out := newReporter(image, stage, progress)
	for {
		var m message
		if err := decoder.Decode(&m); err != nil {
			if errors.Is(err, io.EOF) {
				return id, nil
			}
			return id, err
		}
		if m.Error != "" || m.ErrorDetail != nil {
			text := m.Error
			if m.ErrorDetail != nil {
				text = m.ErrorDetail.Message
			}
			return id, out.failure(text)
		}
		if m.ID == buildKitTrace {
			out.saySteps(reportIn(m.Aux))
			continue
		}
		if made := m.imageID(); made != "" {
			id = made
		}
		if strings.HasPrefix(m.Status, "sha256:") {
			id = m.Status // an import reports the image's ID like this
		}
		p := engine.ImageProgress{Text: m.Stream + m.Status}
		if m.Progress != nil {
			p.Current, p.Total = m.Progress.Current, m.Progress.Total
		}
		out.say(p, m.Stream != "")
	}
}
