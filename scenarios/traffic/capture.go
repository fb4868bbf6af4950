package traffic

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/braces"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// kindCapture is the kind of a step whose response lacks a value that it captures.
const kindCapture = "capture"

// source is where a step finds the value of a placeholder.
type source struct {
	step, name string
	slot       int    // index of the name in workload.Spec.Names
	from, what string // such as header and Location
	address    bool   // a later step starts its path with the value
	// unquoted are the values of later JSON bodies that have it without quotes, each as the texts around it.
	unquoted [][]string
}

// sourcesOf returns the sources of each step.
func sourcesOf(steps []workload.Operation, names []string) [][]source {
	all := make([][]source, len(steps))
	for i, step := range steps {
		for _, name := range slices.Sorted(maps.Keys(step.Capture)) {
			from, what, _ := strings.Cut(step.Capture[name], ".")
			s := source{step: step.Label(), name: name, slot: slices.Index(names, name), from: from, what: what}
			all[i] = append(all[i], s.usedIn(steps[i+1:]))
		}
	}
	return all
}

// usedIn notes how steps use the value, until one of them captures it again.
func (s source) usedIn(steps []workload.Operation) source {
	placeholder := "{" + s.name + "}"
	for _, step := range steps {
		s.address = s.address || strings.HasPrefix(step.Path, placeholder)
		for _, value := range braces.Unquoted(step.Body, step.Headers) {
			if around := strings.Split(value, placeholder); len(around) > 1 && !step.FormBody() {
				for i := range around {
					around[i] = braces.Filled.ReplaceAllString(around[i], "1")
				}
				s.unquoted = append(s.unquoted, around)
			}
		}
		if _, again := step.Capture[s.name]; again {
			break
		}
	}
	return s
}

// capture copies values from a response into a pass.
func capture(sources []source, response *protocol.Response, p *pass) error {
	for _, s := range sources {
		if err := s.copy(response, p); err != nil {
			return &protocol.Failure{Kind: kindCapture, Text: fmt.Sprintf("%s cannot capture {%s}: %v", s.step, s.name, err)}
		}
	}
	return nil
}

func (s source) copy(response *protocol.Response, p *pass) error {
	value, err := s.find(response)
	if err != nil {
		return err
	}
	for _, around := range s.unquoted {
		if !json.Valid([]byte(strings.Join(around, value))) {
			return errors.New("it is not a JSON value, but a later body has it without quotes")
		}
	}
	if s.address {
		path, err := response.Resolve(value)
		if err != nil {
			return err
		}
		if p.addresses == nil {
			p.addresses = map[string]string{}
		}
		p.addresses[s.name] = path
	}
	p.request.Named[s.slot] = append(p.request.Named[s.slot][:0], value...)
	return nil
}

func (s source) find(response *protocol.Response) (value string, err error) {
	if response == nil {
		return "", errors.New("the protocol does not keep responses")
	}
	if s.from == "json" {
		if response.Cut {
			return "", fmt.Errorf("the response is longer than %d bytes", len(response.Body))
		}
		return inJSON(response.Body, s.what)
	}
	if s.from == "html" {
		return inHTML(response.Body, s.what)
	}
	for line := range strings.Lines(string(response.Header)) { // the last one counts
		name, content, _ := strings.Cut(line, ":")
		content = strings.TrimSpace(content)
		switch {
		case s.from == "header" && strings.EqualFold(name, s.what):
			value = content
		case s.from == "cookie" && strings.EqualFold(name, "Set-Cookie"):
			if cookie, err := http.ParseSetCookie(content); err == nil && cookie.Name == s.what {
				value = cookie.Value
			}
		}
	}
	if value == "" {
		return "", fmt.Errorf("the response has no %s %s", s.from, s.what)
	}
	return value, nil
}

// inHTML returns the value of the first input field with a name, or the content of such a meta element.
func inHTML(body []byte, name string) (string, error) {
	valueIn := map[string]string{"input": "value", "meta": "content"}
	for page := html.NewTokenizer(bytes.NewReader(body)); page.Next() != html.ErrorToken; {
		tag := page.Token()
		if tag.Type == html.TextToken || valueIn[tag.Data] == "" {
			continue
		}
		attributes := map[string]string{}
		for _, a := range tag.Attr {
			attributes[a.Key] = a.Val
		}
		if attributes["name"] == name {
			return attributes[valueIn[tag.Data]], nil
		}
	}
	return "", fmt.Errorf("the response has no <input> or <meta> with the name %s", name)
}

// inJSON returns the value at a path such as items.0.id: the text of a string, or the JSON of anything else.
func inJSON(body json.RawMessage, path string) (string, error) {
	if !json.Valid(body) {
		return "", errors.New("the response is not JSON")
	}
	for key := range strings.SplitSeq(path, ".") {
		var object map[string]json.RawMessage
		var list []json.RawMessage
		index, notIndex := strconv.Atoi(key)
		switch {
		case json.Unmarshal(body, &object) == nil:
			body = object[key]
		case notIndex == nil && json.Unmarshal(body, &list) == nil && index >= 0 && index < len(list):
			body = list[index]
		default:
			body = nil
		}
		if body == nil || bytes.Equal(body, []byte("null")) {
			return "", fmt.Errorf("the JSON of the response has no value at %s", path)
		}
	}
	var text string
	if json.Unmarshal(body, &text) == nil {
		return text, nil
	}
	return string(body), nil
}
