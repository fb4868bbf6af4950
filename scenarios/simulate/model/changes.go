package model

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// ApplyTo returns the model of another design with the changes that have turned base into m. The design keeps each
// value that m has left as it was. The notes name the changes that replace a value of the design's own, and those that
// it has no place for.
func (m *Model) ApplyTo(design, base *Model) (changed *Model, notes []string) {
	changed = new(*design)
	changed.Measured, changed.Services = m.Measured, maps.Clone(design.Services)
	names := slices.AppendSeq(slices.Collect(maps.Keys(base.Services)), maps.Keys(m.Services))

	var g merger
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		if s := merge(&g, "services."+name, base.find(name), m.find(name), design.find(name)); s != nil {
			changed.Services[name] = *s
		} else {
			delete(changed.Services, name)
		}
	}
	return changed, g.notes
}

func (m *Model) find(service string) *Service {
	if s, ok := m.Services[service]; ok {
		return &s
	}
	return nil
}

// merger collects the notes of ApplyTo.
type merger struct{ notes []string }

func (g *merger) note(format string, args ...any) {
	g.notes = append(g.notes, fmt.Sprintf(format, args...))
}

// merge applies the changes from base to edited to a design's service or call, key by key. nil means that it is absent.
func merge[T Service | Call](g *merger, at string, base, edited, design *T) *T {
	switch {
	case reflect.DeepEqual(edited, base):
		return design
	case reflect.DeepEqual(design, base), reflect.DeepEqual(design, edited):
		return edited
	case design == nil:
		g.note("has no %s, so the changes to that do not apply", at)
		return nil
	case base == nil, edited == nil:
		g.note("loses its own %s", at)
		return edited
	}

	merged := new(*design)
	for field, own := range reflect.ValueOf(merged).Elem().Fields() {
		was := reflect.ValueOf(*base).FieldByIndex(field.Index).Interface()
		now := reflect.ValueOf(*edited).FieldByIndex(field.Index).Interface()
		name, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
		switch calls, areCalls := own.Interface().([]Call); {
		case reflect.DeepEqual(now, was), reflect.DeepEqual(now, own.Interface()):
			continue
		case areCalls:
			now = g.calls(at, was.([]Call), now.([]Call), calls)
		case !reflect.DeepEqual(own.Interface(), was):
			g.note("loses its own %s.%s", at, name)
		}
		own.Set(reflect.ValueOf(now))
	}
	return merged
}

// calls merges the calls of a service. They have the order of edited, and those that only the design has keep their
// positions.
func (g *merger) calls(at string, base, edited, design []Call) (merged []Call) {
	base, own := slices.Clone(base), slices.Clone(design)
	add := func(like Call, was, now *Call) {
		place := fmt.Sprintf("%s.calls[to %s]", at, strings.Join(like.To, ", "))
		if c := merge(g, place, was, now, take(&own, like)); c != nil {
			merged = append(merged, *c)
		}
	}

	for _, now := range edited {
		was := take(&base, now)
		add(*cmp.Or(was, &now), was, &now)
	}
	for _, removed := range base {
		add(removed, &removed, nil)
	}
	for _, c := range own {
		position := slices.IndexFunc(design, func(d Call) bool { return reflect.DeepEqual(c, d) })
		merged = slices.Insert(merged, min(position, len(merged)), c)
	}
	return merged
}

// take removes and returns the first call that has the path of another one and one of its services, or returns nil.
func take(calls *[]Call, like Call) *Call {
	at := slices.IndexFunc(*calls, func(c Call) bool {
		isShared := func(service string) bool { return slices.Contains(like.To, service) }
		return c.Path == like.Path && slices.ContainsFunc(c.To, isShared)
	})
	if at < 0 {
		return nil
	}
	found := (*calls)[at]
	*calls = slices.Delete(*calls, at, at+1)
	return &found
}
