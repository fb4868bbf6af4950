package design

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

const (
	// maxNodes keeps a design within 2 GiB, and a round that kills each node within two minutes.
	maxNodes = 12
	// maxReplicas keeps sums from overflowing.
	maxReplicas = 1000
	frontPrefix = "front"
)

// design is the learner's choice of parts.
type design struct {
	services []service // sorted by name
}

// service has all that a learner can decide about a service.
type service struct {
	name      string
	part      format.Part
	replicas  int
	settings  types.MappingWithEquals
	arguments []string
	file      []byte // nil for the part's default
	after     []string
}

// node is one container of a service.
type node struct{ name, part string }

func (n node) String() string {
	if strings.HasPrefix(n.name, n.part) {
		return n.name
	}
	return fmt.Sprintf("%s (%s)", n.name, n.part)
}

// read reads a design as a stranger's project: without trust, and without the environment's variables.
func (b *Brief) read(ctx context.Context, in compose.Input) (d design, err error) {
	loaded, err := compose.Load(ctx, in, compose.Options{Name: b.Project.Name})
	if err != nil {
		return d, err
	}
	for _, name := range loaded.Project.ServiceNames() {
		s, err := b.readService(loaded.Project.Services[name], loaded)
		if err != nil {
			return d, fmt.Errorf("service %s: %w", name, err)
		}
		d.services = append(d.services, s)
	}
	if len(d.fronts()) == 0 {
		return d, fmt.Errorf("users find no way in: give a service a name that begins with %q", frontPrefix)
	}
	seen := map[string]bool{}
	for _, n := range d.nodes() {
		if seen[n.name] {
			return d, fmt.Errorf("%s is both a service and a replica of another one: rename it", n.name)
		}
		seen[n.name] = true
	}
	return d, nil
}

var serviceName = lazyre.New(`^[a-z][a-z0-9_-]{0,29}$`)

// checkName refuses the names with which a fault would miss its node, or a node could pose as one of the brief.
func (b *Brief) checkName(name string) error {
	reserved := append(b.Project.ServiceNames(), format.ClientName, format.HostName, engine.HelperWire, "outside")
	switch {
	case slices.Contains(reserved, name) || strings.HasPrefix(name, "ddsctl"):
		return errors.New("this name is reserved: choose another one")
	case !serviceName.MatchString(name):
		return errors.New("begin its name with a letter, and use at most 30 of a-z, 0-9, - and _")
	}
	return nil
}

func (b *Brief) partOf(image string) (format.Part, error) {
	var offered []string
	for _, part := range b.Format.Design.Parts {
		if image == images.Prefix+part.Name {
			return part, nil
		}
		offered = append(offered, images.Prefix+part.Name)
	}
	return format.Part{}, fmt.Errorf("the image %q is not a part of this brief: use one of %s",
		image, strings.Join(offered, ", "))
}

func (b *Brief) readService(c types.ServiceConfig, loaded *compose.Loaded) (service, error) {
	part, err := b.partOf(c.Image)
	s := service{name: c.Name, part: part, replicas: c.GetScale(), settings: c.Environment, arguments: c.Command,
		after: slices.Collect(maps.Keys(c.DependsOn))}
	if err := cmp.Or(b.checkName(c.Name), err, checkKeys(c, part)); err != nil {
		return s, err
	}
	if s.replicas < 1 || s.replicas > maxReplicas {
		return s, fmt.Errorf("it has %d replicas: use 1 to %d", s.replicas, maxNodes)
	}
	for _, name := range slices.Sorted(maps.Keys(c.Environment)) {
		if _, ok := part.Settings[name]; !ok {
			known := strings.Join(slices.Sorted(maps.Keys(part.Settings)), ", ")
			return s, fmt.Errorf("%s has no setting %s: it has %s", c.Image, name, cmp.Or(known, "none"))
		}
	}
	for _, config := range c.Configs {
		if config.Target != part.File {
			return s, fmt.Errorf("a design cannot replace %s: the only target is %s", config.Target, part.File)
		}
		inline := loaded.Project.Configs[config.Source].Content
		s.file = append([]byte(inline), loaded.Contents[plan.ConfigKey(config.Source)]...)
	}
	return s, nil
}

// checkKeys refuses the keys that a service does not take over, so that none is silently ignored.
func checkKeys(c types.ServiceConfig, part format.Part) error {
	allowed := []string{"image", "environment", "depends_on", "scale", "deploy.replicas"}
	if part.File != "" {
		allowed = append(allowed, "configs")
	}
	if part.Arguments {
		allowed = append(allowed, "command")
	}
	if _, plain := c.Networks["default"]; len(c.Networks) > 1 || len(c.Networks) == 1 && !plain {
		return errors.New("all nodes share one network: remove the key networks")
	}
	var keys map[string]any
	text, err := json.Marshal(c)
	if err := cmp.Or(err, json.Unmarshal(text, &keys)); err != nil {
		return err
	}
	if key := otherKey("", keys, allowed); key != "" {
		return fmt.Errorf("a design cannot set %s for %s: use only %s", key, c.Image, strings.Join(allowed, ", "))
	}
	return nil
}

// otherKey returns the path of the first value that is not below an allowed key, or "".
func otherKey(prefix string, keys map[string]any, allowed []string) string {
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		if keys[key] == nil || slices.Contains(allowed, prefix+key) {
			continue
		}
		inner, nested := keys[key].(map[string]any)
		if !nested {
			return prefix + key
		}
		if found := otherKey(prefix+key+".", inner, allowed); found != "" {
			return found
		}
	}
	return ""
}

func (d design) has(name string) bool {
	return slices.ContainsFunc(d.services, func(s service) bool { return s.name == name })
}

func (d design) fronts() (names []string) {
	for _, s := range d.services {
		if strings.HasPrefix(s.name, frontPrefix) {
			names = append(names, s.name)
		}
	}
	return names
}

func (d design) nodes() (all []node) {
	for _, s := range d.services {
		all = append(all, s.nodes()...)
	}
	return all
}

// replicaAdvice returns a further line for a log that names a single replica, which no node can look up, or "".
func (d design) replicaAdvice(log string) string {
	for _, s := range d.services {
		for _, n := range s.nodes() {
			if n.name != s.name && strings.Contains(log, n.name) {
				return fmt.Sprintf("\n%s is only the dashboard's name for a replica. The host name %s means all "+
					"replicas; to name single nodes, give each its own service.", n.name, s.name)
			}
		}
	}
	return ""
}

func (s service) nodes() (all []node) {
	if s.replicas == 1 {
		return []node{{s.name, s.part.Name}}
	}
	for i := range s.replicas {
		all = append(all, node{engine.ReplicaName(s.name, i+1), s.part.Name})
	}
	return all
}

// lists reports whether a setting is a list with an item.
func (s service) lists(setting, item string) bool {
	value := s.settings[setting]
	return value != nil && slices.Contains(strings.Fields(strings.ReplaceAll(*value, ",", " ")), item)
}

func (d design) cost() (sum int) {
	for _, s := range d.services {
		sum += s.replicas * s.part.Price
	}
	return sum
}

// bill returns the items of the cost, such as "db 2 × 5, front 1 × 2".
func (d design) bill() string {
	var items []string
	for _, s := range d.services {
		items = append(items, fmt.Sprintf("%s %d × %d", s.name, s.replicas, s.part.Price))
	}
	return strings.Join(items, ", ")
}

// names reports whether the configuration of a service contains the address of another one.
func (s service) names(other string) bool {
	name := `(?m)(^|[^\w-])` + regexp.QuoteMeta(other)
	for _, value := range s.settings {
		if value != nil && regexp.MustCompile(name+`($|[^\w-])`).MatchString(*value) {
			return true
		}
	}
	return regexp.MustCompile(name + `(:\d|")`).MatchString(string(s.file) + strings.Join(s.arguments, " "))
}
