package kube

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// longest is the maximum length of a DNS label.
const longest = 63

// Label converts a name into a valid DNS label: lower-case letters, digits and hyphens, starting with a letter.
func Label(name string) string {
	var b strings.Builder
	for _, r := range strings.ToLower(name) {
		switch {
		case r >= 'a' && r <= 'z', r >= '0' && r <= '9', r == '-':
			b.WriteRune(r)
		default:
			b.WriteByte('-')
		}
	}
	text := b.String()
	if text == "" || text[0] < 'a' || text[0] > 'z' {
		text = "x" + text
	}
	return strings.TrimRight(text[:min(len(text), longest)], "-")
}

// Literal escapes $(NAME), which Kubernetes would replace with a variable, and $$, which it would reduce to $.
func Literal(text string) string { return literal.Replace(text) }

var literal = strings.NewReplacer("$(", "$$(", "$$", "$$$$")

// Literals applies Literal to every word.
func Literals(words []string) []string {
	out := make([]string, len(words))
	for i, word := range words {
		out[i] = Literal(word)
	}
	return out
}

// Environment returns a service's environment, sorted. Like Compose, it leaves out variables without a value, which
// were not set when the project was loaded.
func Environment(env types.MappingWithEquals) []EnvVar {
	var list []EnvVar
	for _, name := range slices.Sorted(maps.Keys(env)) {
		if value := env[name]; value != nil {
			list = append(list, EnvVar{Name: name, Value: Literal(*value)})
		}
	}
	return list
}

// Resources returns a service's limits and reservations. `deploy.resources` applies if the short keys are not set.
func Resources(s types.ServiceConfig) ResourceRequirements {
	var r ResourceRequirements
	limit := func(list *ResourceList, name string, q Quantity) {
		if *list == nil {
			*list = ResourceList{}
		}
		(*list)[name] = q
	}
	memory, cpus, reserved := s.MemLimit, float64(s.CPUS), s.MemReservation
	if s.Deploy != nil {
		if l := s.Deploy.Resources.Limits; l != nil {
			memory, cpus = cmp.Or(memory, l.MemoryBytes), cmp.Or(cpus, float64(l.NanoCPUs))
		}
		if l := s.Deploy.Resources.Reservations; l != nil {
			reserved = cmp.Or(reserved, l.MemoryBytes)
		}
	}
	if cpus == 0 && s.CPUQuota > 0 {
		const period = 100_000 // the kernel's default, in microseconds
		cpus = float64(s.CPUQuota) / float64(cmp.Or(s.CPUPeriod, period))
	}
	if memory > 0 {
		limit(&r.Limits, ResourceMemory, Bytes(int64(memory)))
	}
	if cpus > 0 {
		limit(&r.Limits, ResourceCPU, Processors(cpus))
	}
	if reserved > 0 {
		limit(&r.Requests, ResourceMemory, Bytes(int64(reserved)))
	}
	return r
}

// Security returns the security context of a service's container. unsaid lists settings that Kubernetes does not
// support.
func Security(s types.ServiceConfig) (_ *SecurityContext, unsaid []string) {
	c := &SecurityContext{}
	yes, no := true, false
	if s.Privileged {
		c.Privileged = &yes
	} else { // Docker filters system calls by default, and Kubernetes does not
		c.SeccompProfile = &SeccompProfile{Type: SeccompRuntimeDefault}
	}
	if s.ReadOnly {
		c.ReadOnlyRootFilesystem = &yes
	}
	for _, option := range s.SecurityOpt {
		switch {
		case !forbidsNewPrivileges(option):
			unsaid = append(unsaid, fmt.Sprintf("security_opt %s is not supported and was left out", option))
		case !escalates(s):
			c.AllowPrivilegeEscalation = &no
		}
	}
	if len(s.CapAdd)+len(s.CapDrop) > 0 {
		c.Capabilities = &Capabilities{Add: capabilities(s.CapAdd), Drop: capabilities(s.CapDrop)}
	}
	if s.User != "" {
		user, group, grouped := strings.Cut(s.User, ":")
		id, ok := Number(user)
		if ok {
			c.RunAsUser = &id
		}
		if gid, numeric := Number(group); grouped && numeric {
			c.RunAsGroup = &gid
		} else if grouped {
			ok = false
		}
		if !ok {
			unsaid = append(unsaid, fmt.Sprintf("user %s is a name, but Kubernetes needs a number: the image's own user is used", s.User))
		}
	}
	return c, unsaid
}

func forbidsNewPrivileges(option string) bool {
	return strings.HasPrefix(option, "no-new-privileges") && !strings.HasSuffix(option, "false")
}

// escalates reports whether Kubernetes always lets a service's container gain privileges.
func escalates(s types.ServiceConfig) bool {
	return s.Privileged || slices.Contains(capabilities(s.CapAdd), "SYS_ADMIN")
}

func capabilities(names []string) []Capability {
	var list []Capability
	for _, name := range names {
		list = append(list, Capability(strings.TrimPrefix(strings.ToUpper(name), "CAP_")))
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// Number parses a numeric user or group ID.
func Number(text string) (int64, bool) {
	n, err := strconv.ParseInt(text, 10, 64)
	return n, err == nil && n >= 0
}
