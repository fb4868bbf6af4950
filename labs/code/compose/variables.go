package compose

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// growth returns how many bytes variables can add to a text of a Compose file. A text that is only the name of a variable
// counts too, because `environment` and other keys replace it with the value.
func (l *loading) growth(text string) (int64, error) {
	size := int64(len(l.env[text]))
	for _, rest, found := strings.Cut(text, "$"); found; _, rest, found = strings.Cut(rest, "$") {
		name := strings.TrimPrefix(rest, "{")
		name = name[:len(name)-len(strings.TrimLeftFunc(name, inName))]
		size += int64(len(l.env[name]))
	}
	return size, checkDefaults(text)
}

func inName(r rune) bool {
	return r == '_' || r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z'
}

var withDefault = lazyre.New(`\$\{\w+:?[-+?]`)

// checkDefaults limits the variables with a default. For each of them, compose-go reads the rest of the line again.
func checkDefaults(text string) error {
	most := int(userfile.Defaults.Max())
	for line := range strings.Lines(text) {
		if strings.Count(line, "${") <= most {
			continue
		}
		if err := userfile.Defaults.Check(int64(len(withDefault.FindAllStringIndex(line, most+1)))); err != nil {
			return err
		}
	}
	return nil
}

// bareReturn matches a carriage return that ends a line by itself.
var bareReturn = lazyre.New(`\r[^\r\n]`)

// variableFile returns the contents of a file with variables or labels, or nil if it does not exist.
func (l *loading) variableFile(name string) ([]byte, error) {
	if data, known := l.variables[name]; known {
		return data, nil
	}
	read := l.folder.optional
	if l.folder.isReplaced(name) {
		read = l.folder.readAny
	}
	data, err := read(name)
	if err != nil {
		return nil, err
	}
	if err := l.meter.Add(0, int64(len(data))); err != nil {
		return nil, fmt.Errorf("with %s, the project %w", name, err)
	}
	l.variables[name] = data
	return data, nil
}

// expandFile is expand for a file on disk.
func (l *loading) expandFile(name, format string, values map[string]string, lookup dotenv.LookupFn) error {
	data, err := l.variableFile(name)
	if err != nil {
		return err
	}
	return l.expand(name, data, format, values, lookup)
}

// expand adds the variables of a file to values, as compose-go does. Each use of a variable counts towards the size of the
// project before its value is copied.
func (l *loading) expand(name string, data []byte, format string, values map[string]string, lookup dotenv.LookupFn) error {
	count := bytes.Count(data, []byte("\n")) + bytes.Count(data, []byte("$"))
	if err := cmp.Or(userfile.Variables.Check(int64(count)), checkDefaults(string(data))); err != nil {
		return fmt.Errorf("%s %w", name, err)
	}
	if bareReturn.Match(data) { // compose-go would read the whole file as the value of its first variable
		return hint.Wrap(fmt.Errorf("%s has a carriage return without a line feed", name),
			`save the file with the line endings LF or CRLF; inside a value, write \r in double quotes`)
	}
	var past error
	err := dotenv.ParseWithFormat(bytes.NewReader(data), name, values, func(variable string) (string, bool) {
		value, set := lookup(variable)
		if past == nil {
			if err := l.meter.Add(0, int64(max(len(value), len(values[variable])))); err != nil {
				past = fmt.Errorf("%s: at a use of %s, the project %w", name, variable, err)
			}
		}
		if past != nil {
			return "", true // the parser cannot be stopped
		}
		return value, set
	}, format)
	return cmp.Or(past, err)
}

// includedEnv returns the variables of an included project. The item of `include` is in a file in dir, and inner is the
// folder of the included project.
func (l *loading) includedEnv(item *yaml.Node, dir, inner string) (types.Mapping, error) {
	files := []string{filepath.Join(inner, ".env")}
	if named := scalars(child(item, "env_file")); len(named) > 0 {
		files = nil
		for _, node := range named {
			if file := within(dir, l.substituted(node.Value)); l.options.Trust || l.folder.contains(file) {
				files = append(files, file) // follow has refused the others
			}
		}
	}
	values := map[string]string{}
	for _, file := range files {
		if err := cmp.Or(l.folder.check(file), l.requireOriginal(file)); err != nil {
			return nil, err
		}
		if err := l.countFile(file); err != nil {
			return nil, err
		}
		if err := l.expandFile(file, "", values, l.env.Resolve); err != nil {
			return nil, err
		}
	}
	if len(values) == 0 {
		return l.env, nil
	}
	return l.env.Clone().Merge(values), nil
}

// countFile adds one use of a file with variables to the size of the project.
func (l *loading) countFile(name string) error {
	data, err := l.variableFile(name)
	if err != nil {
		return err
	}
	if err := l.meter.Add(0, int64(len(data))); err != nil {
		return fmt.Errorf("with %s, the project %w", name, err)
	}
	return nil
}

// checkVariableFiles measures each `env_file` and `label_file` with the variables that compose-go will use. Adding up
// their sizes is fast, so it comes first.
func (l *loading) checkVariableFiles(project *types.Project) error {
	for _, name := range project.ServiceNames() {
		files := slices.Clone(project.Services[name].LabelFiles)
		for _, file := range project.Services[name].EnvFiles {
			files = append(files, file.Path)
		}
		for _, file := range files {
			if err := l.requireOriginal(file); err != nil { // its replacement is not on disk
				return err
			}
			if err := l.countFile(file); err != nil {
				return err
			}
		}
	}
	for _, name := range project.ServiceNames() {
		if err := l.expandFilesOf(project.Services[name], project.Environment); err != nil {
			return fmt.Errorf("load the Compose project in %s: %w", l.in.Dir, err)
		}
	}
	return nil
}

func (l *loading) expandFilesOf(service types.ServiceConfig, env types.Mapping) error {
	own := service.Environment.ToMapping()
	values := own.Clone()
	for _, file := range service.EnvFiles {
		err := l.expandFile(file.Path, file.Format, values, func(name string) (string, bool) {
			if value, set := env[name]; set {
				return value, true
			}
			return own.Resolve(name)
		})
		if err != nil {
			return err
		}
	}
	labels := types.Mapping{}
	for _, file := range service.LabelFiles {
		values := map[string]string{}
		if err := l.expandFile(file, "", values, labels.Resolve); err != nil {
			return err
		}
		maps.Copy(labels, values)
	}
	return nil
}
