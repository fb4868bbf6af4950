package compose

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/internal/yamlsize"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// measure adds a file to the size of the project, before compose-go expands anything in it.
func (l *loading) measure(file *parsedFile) error {
	l.documents += int64(max(1, len(file.documents)))
	if err := cmp.Or(userfile.Documents.Check(l.documents), l.meter.Add(0, int64(len(file.data)))); err != nil {
		return l.past(file, &yaml.Node{}, err)
	}
	for _, root := range file.documents {
		if at, err := l.meter.Measure(root); err != nil {
			return l.past(file, at, err)
		}
	}
	return nil
}

// past returns the error for a project that exceeds a limit at a node.
func (l *loading) past(file *parsedFile, at *yaml.Node, err error) error {
	l.walker.source = file.source
	l.walker.add(at, "", "%s", err)
	return l.walker.problems.Err()
}

func (l *loading) parts(node *yaml.Node) (parts yamlsize.Parts[*yaml.Node], err error) {
	switch node.Kind {
	case yaml.AliasNode:
		parts.Alias, parts.Means = true, []*yaml.Node{node.Alias}
	case yaml.SequenceNode:
		parts.Values = node.Content
	case yaml.MappingNode:
		for pair := range slices.Chunk(node.Content, 2) {
			parts.Keys, parts.Values = append(parts.Keys, pair[0]), append(parts.Values, pair[1])
		}
	default:
		parts.MergeKey = node.Value == "<<"
		parts.Text = int64(len(node.Value))
		parts.Added, err = l.growth(node.Value)
	}
	return parts, err
}

// measureExtends adds what the services of a document inherit.
func (l *loading) measureExtends(file *parsedFile, root *yaml.Node) error {
	for _, service := range entries(child(root, "services")) {
		seen := map[*yaml.Node]bool{service: true} // compose-go reports a cycle
		for base, in := l.base(service, file); base != nil && !seen[base]; base, in = l.base(base, in) {
			seen[base] = true
			if _, err := l.meter.Measure(base); err != nil {
				return l.past(file, child(service, "extends"), err)
			}
		}
	}
	return nil
}

// base returns the service that a service of a file extends, and its file. It returns nil if there is none.
func (l *loading) base(service *yaml.Node, file *parsedFile) (*yaml.Node, *parsedFile) {
	extends := child(service, "extends")
	if extends == nil {
		return nil, nil
	}
	name := l.substituted(cmp.Or(child(extends, "service"), extends).Value)
	file = cmp.Or(l.bases[child(extends, "file")], file)
	if found, ok := file.services[name]; ok {
		return found.node, found.file
	}
	return nil, nil
}

// definition is a service in a file.
type definition struct {
	node *yaml.Node
	file *parsedFile
}

// define notes the services of a document.
func (f *parsedFile) define(root *yaml.Node) {
	for name, service := range entries(child(root, "services")) {
		f.services[name] = definition{service, f}
	}
}

// misplacedSpaces returns a problem for each no-break space, or one of its kin, next to the structure of a file.
func (l *loading) misplacedSpaces(severity diag.Severity) (problems diag.Problems) {
	for _, file := range l.parsed {
		for found := range diag.MisplacedSpace(file.data) {
			problem := file.source.SpaceProblem(found)
			problem.Severity = severity
			problems = append(problems, problem)
		}
	}
	return problems
}

// withSpaces adds those problems to an error, because they can be its cause.
func (l *loading) withSpaces(err error) error {
	var problems diag.Problems
	placed := errors.As(err, &problems)
	marked := map[string]bool{}
	line := func(p diag.Problem) string { return diag.Problem{File: p.File, Line: p.Line}.Place() }
	for _, p := range problems {
		marked[line(p)] = true
	}
	more := slices.DeleteFunc(l.misplacedSpaces(diag.Error), func(p diag.Problem) bool { return marked[line(p)] })
	switch {
	case len(more) == 0:
		return err
	case !placed:
		problems = diag.Problems{{File: cmp.Or(l.in.Shown, l.in.Dir), Severity: diag.Error, Text: err.Error()}}
	}
	return append(more, problems...).Err()
}

// checkServiceCount refuses a project with too many services, before compose-go spends seconds on them.
func (l *loading) checkServiceCount() error {
	names := map[string]bool{}
	for _, file := range l.parsed {
		for name := range file.services {
			names[name] = true
		}
	}

	if err := userfile.Services.Check(int64(len(names))); err != nil {
		return fmt.Errorf("the Compose project in %s %w", l.in.Dir, err)
	}
	return nil
}
