package model

import (
	"bytes"
	"errors"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Update returns the text of a model file with the measured times of m. The file keeps its comments and all other
// values. A service gets the measured number of workers only with its first measurement, and only if it has none.
func (m *Model) Update(name string, text []byte) ([]byte, error) {
	want, err := Decode(name, text)
	if err != nil {
		return nil, err
	}
	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err != nil {
		return nil, err
	}

	root := document.Content[0]
	want.Measured = m.Measured
	err = set(root, "measured", m.Measured)
	for service, s := range want.Services {
		measured := m.Services[service]
		if measured.Work.Source != Measured {
			continue
		}

		node := valueOf(valueOf(root, "services"), service)
		if s.Workers == 0 && s.Work.Source != Measured && measured.Workers > 0 {
			s.Workers = measured.Workers
			err = errors.Join(err, set(node, "workers", s.Workers))
		}
		s.Work = measured.Work
		err = errors.Join(err, set(node, "work", s.Work))
		want.Services[service] = s
	}

	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if err := errors.Join(err, encoder.Encode(&document), encoder.Close()); err != nil {
		return nil, err
	}
	if got, err := Decode(name, out.Bytes()); err != nil || !reflect.DeepEqual(got, want) {
		return nil, errors.New("its services share values through YAML anchors, so each cannot get its own time")
	}
	return out.Bytes(), nil
}

// valueOf returns the value of a key. It returns an empty node that belongs to no document if there is no such key.
func valueOf(mapping *yaml.Node, key string) *yaml.Node {
	for pair := range slices.Chunk(mapping.Content, 2) {
		if pair[0].Value == key {
			return pair[1]
		}
	}
	return &yaml.Node{}
}

// set adds a key, or replaces its value. The comments within an old value move above the key.
func set(mapping *yaml.Node, key string, value any) error {
	var fresh yaml.Node
	if err := fresh.Encode(value); err != nil {
		return err
	}

	for pair := range slices.Chunk(mapping.Content, 2) {
		if pair[0].Value == key {
			comments := slices.Concat(commentsIn(&yaml.Node{HeadComment: pair[0].HeadComment}), commentsIn(pair[1]))
			pair[0].HeadComment, pair[1] = strings.Join(comments, "\n"), &fresh
			return nil
		}
	}
	mapping.Content = append(mapping.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: key}, &fresh)
	return nil
}

func commentsIn(node *yaml.Node) []string {
	all := []string{node.HeadComment, node.LineComment}
	for _, child := range node.Content {
		all = append(all, commentsIn(child)...)
	}
	return slices.DeleteFunc(append(all, node.FootComment), func(comment string) bool { return comment == "" })
}
