// Package kube contains the part of the Kubernetes API that ddsctl reads and writes, and translates Compose services
// into it. The names and tags of the fields are those of k8s.io/api.
//
// The original packages are not linked in. They only come together with the code to talk to a cluster, which would make
// the program an eighth larger. Tests decode everything that is written into the original types, strictly, and validate
// it against the schema of an API server.
package kube

import (
	"time"
)

// TypeMeta is the type of an object.
type TypeMeta struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
}

// ObjectMeta identifies an object.
type ObjectMeta struct {
	Name        string            `json:"name,omitempty"`
	Labels      map[string]string `json:"labels,omitempty"`
	Annotations map[string]string `json:"annotations,omitempty"`

	// Fields that the server sets.
	UID               string     `json:"uid,omitempty"`
	ResourceVersion   string     `json:"resourceVersion,omitempty"`
	CreationTimestamp time.Time  `json:"creationTimestamp,omitzero"`
	DeletionTimestamp *time.Time `json:"deletionTimestamp,omitempty"`
}

// Namespace groups objects that belong together.
type Namespace struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
}

// LabelSelector selects objects by their labels. An empty one selects all.
type LabelSelector struct {
	MatchLabels      map[string]string  `json:"matchLabels,omitempty"`
	MatchExpressions []LabelRequirement `json:"matchExpressions,omitempty"`
}

// LabelRequirement is a condition on one label.
type LabelRequirement struct {
	Key      string   `json:"key"`
	Operator string   `json:"operator"`
	Values   []string `json:"values,omitempty"`
}

// The operators of a LabelRequirement.
const (
	OperatorNotIn        = "NotIn"
	OperatorDoesNotExist = "DoesNotExist"
)
