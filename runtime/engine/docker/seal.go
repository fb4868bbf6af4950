package docker

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/moby/buildkit/frontend/dockerfile/command"
	"github.com/moby/buildkit/frontend/dockerfile/parser"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// ImageHistory returns the instructions that have made an image and its bases, the latest first.
func (c *Client) ImageHistory(ctx context.Context, id string) (steps []string, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)

	history, err := c.api.ImageHistory(ctx, id)
	for _, step := range history.Items {
		steps = append(steps, step.CreatedBy)
	}
	return steps, c.wrap(err, "read the history of image %s", id)
}

// sealedLabels returns the labels for the classic builder and Podman, which add them as the last steps of the history,
// in alphabetical order.
func sealedLabels(spec engine.BuildSpec) map[string]string {
	labels := map[string]string{}
	maps.Copy(labels, spec.Labels)
	if spec.Seal != "" {
		labels[engine.LabelSeal] = spec.Seal
	}
	return labels
}

// withSeal returns a copy of a context whose Dockerfile sets the seal. BuildKit adds no step to the history for the
// labels of a request.
func (o offer) withSeal(spec engine.BuildSpec) offer {
	path := filepath.FromSlash(cmp.Or(spec.Dockerfile, "Dockerfile"))
	file, _ := o.Open(path) // reading reports the error
	defer func() { _ = file.Close() }()

	text, err := io.ReadAll(file)
	if err != nil || spec.Seal == "" {
		return o
	}
	return o.with(path, endStage(text, spec.Target, "LABEL "+engine.LabelSeal+"="+spec.Seal))
}

// endStage adds an instruction to the end of a Dockerfile's target stage, or of its last stage if target is "". A text
// without that stage stays as it is: the engine reports the mistake, or has a frontend that can read it.
func endStage(dockerfile []byte, target, instruction string) string {
	parsed, err := parser.Parse(bytes.NewReader(dockerfile))
	if err != nil {
		return string(dockerfile)
	}

	var last *parser.Node
	isInTarget := false
	for _, node := range parsed.AST.Children {
		if strings.EqualFold(node.Value, command.From) {
			isInTarget = target == "" || strings.EqualFold(stageName(node), target)
		}
		if isInTarget {
			last = node
		}
	}
	if last == nil {
		return string(dockerfile)
	}

	lines := strings.Split(string(dockerfile), "\n")
	end := min(last.EndLine, len(lines))
	for end > last.StartLine && len(last.Heredocs) == 0 && isBlankOrComment(lines[end-1]) {
		end--
	}
	if len(last.Heredocs) == 0 { // a file may end in the middle of an instruction
		lines[end-1] = strings.TrimSuffix(strings.TrimRight(lines[end-1], " \t\r"), string(parsed.EscapeToken))
	}
	return strings.Join(slices.Insert(lines, end, instruction), "\n")
}

func isBlankOrComment(line string) bool {
	line = strings.TrimSpace(line)
	return line == "" || line[0] == '#'
}

// stageName returns the NAME of FROM IMAGE AS NAME, or "".
func stageName(from *parser.Node) string {
	var words []string
	for word := from.Next; word != nil; word = word.Next {
		words = append(words, word.Value)
	}
	if len(words) != 3 {
		return ""
	}
	return words[2]
}
