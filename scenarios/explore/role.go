package explore

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Some nodes with the same place in the system take turns in their role, such as the members of an etcd cluster. Their
// trials are about a role and not about a name: the leader is killed, and a follower. Which node that is, is decided when
// the trial begins.

// changing returns the roles that nodes have at the moment and report themselves.
func changing(s telemetry.Snapshot) map[string]string {
	roles := map[string]string{}
	for _, n := range s.Nodes {
		if n.RoleReported {
			roles[n.Name] = n.Role
		}
	}
	return roles
}

// arrow separates the nodes of a link.
const arrow = "->"

// replaced returns a node or a link with other words for its nodes.
func replaced(target string, word func(i int, node string) string) string {
	nodes := strings.Split(target, arrow)
	for i, node := range nodes {
		nodes[i] = word(i, node)
	}
	return strings.Join(nodes, arrow)
}

// roleOf returns the target with the roles of its nodes instead of their names, or "" if no node reports one.
func roleOf(target string, roles map[string]string) string {
	role := replaced(target, func(_ int, node string) string { return cmp.Or(roles[node], node) })
	if role == target {
		return ""
	}
	return role
}

// inRoles returns a trial for each role of the targets, which have the same place. The rarest role comes first: there is
// only one leader.
func (t Trial) inRoles(targets []string, roles map[string]string) []Trial {
	byRole := map[string][]string{}
	for _, target := range targets {
		role := roleOf(target, roles)
		byRole[role] = append(byRole[role], target)
	}
	if len(byRole) == 1 {
		return []Trial{t.on(targets)}
	}
	trials := make([]Trial, 0, len(byRole))
	for role, with := range byRole {
		one := t.on(with)
		one.Role, one.alternatives = role, targets
		trials = append(trials, one)
	}
	slices.SortFunc(trials, func(a, b Trial) int {
		return cmp.Or(cmp.Compare(len(a.Like), len(b.Like)), cmp.Compare(a.Role, b.Role))
	})
	return trials
}

// on returns the trial with the first target. The others have the same place.
func (t Trial) on(targets []string) Trial {
	t.Target, t.Like = targets[0], targets[1:]
	t.Fault = slices.Clone(t.Fault)
	t.Fault[1] = t.Target
	return t
}

// now returns the trial with the target that has the trial's role at the moment.
func (t Trial) now(s telemetry.Snapshot) Trial {
	if t.Role == "" {
		return t
	}
	roles := changing(s)
	with := slices.DeleteFunc(slices.Clone(t.alternatives), func(target string) bool { return roleOf(target, roles) != t.Role })
	if len(with) > 0 {
		return t.on(with)
	}
	if t.restricted { // the user has chosen the target, and not its role
		t.Role = cmp.Or(roleOf(t.Target, roles), t.Role)
	}
	return t
}

// Name returns the target, and the role that its nodes had, such as "etcd-2 (leader)".
func (t Trial) Name() string {
	if t.Role == "" {
		return t.Target
	}
	roles := strings.Split(t.Role, arrow)
	return replaced(t.Target, func(i int, node string) string {
		if i >= len(roles) || roles[i] == node { // the trial may come from a file
			return node
		}
		return node + " (" + roles[i] + ")"
	})
}

// users describes the users of a workload from the trial's point of view. If a role is tried, they are those of a node with
// that role, or all others.
func (t Trial) users(e Effect) string {
	if t.Role == "" {
		return e.Workload
	}
	if i := slices.Index(strings.Split(t.Target, arrow), e.Node); i >= 0 {
		return "of " + strings.Split(t.Role, arrow)[i]
	}
	return "others"
}
