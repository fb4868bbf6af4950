package kubernetes

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Labels of the objects that ddsctl creates. The engine's own labels are stored in an annotation, because their values
// may not be valid for Kubernetes labels.
const (
	labelManaged = "app.kubernetes.io/managed-by"
	labelPart    = "app.kubernetes.io/part-of"
	labelName    = "app.kubernetes.io/name"
	// labelOwner is the owner name of a namespace.
	labelOwner = "ddsctl.owner"
	// labelPod is the name of the Pod that an object belongs to. The Pod has this label too.
	labelPod = "ddsctl.pod"
	// labelNetwork marks policies that represent networks.
	labelNetwork = "ddsctl.network"
	// labelCut marks Pods that have a policy of their own because one of their links is cut.
	labelCut = "ddsctl.cut"
	// labelWire marks the Pods of the wire.
	labelWire = "ddsctl.wire"
	// inNetwork and called are the prefixes of labels for the networks and names of a Pod.
	inNetwork = "network.ddsctl/"
	called    = "name.ddsctl/"
)

// Annotations of the objects that ddsctl creates.
const (
	noteLabels   = "ddsctl.labels"   // the engine's labels, as JSON
	noteName     = "ddsctl.name"     // the name that the caller chose
	noteID       = "ddsctl.id"       // the last part of a container's ID
	noteNetworks = "ddsctl.networks" // the names of a Pod's networks, as JSON
	noteMade     = "ddsctl.made"     // the paths of the objects that were created for a Pod, as JSON
	noteEnded    = "ddsctl.ended"    // how the container's last run ended, as JSON
	noteHeld     = "ddsctl.held"     // the Pod is about to be replaced by another one
	noteCreated  = "ddsctl.created"  // when the container was created, as JSON; its Pod may be younger
	noteStart    = "ddsctl.start"    // changes whenever a container of a lasting Pod is stopped or started
	noteImage    = "ddsctl.image"    // the image of a container in a lasting Pod
	notePorts    = "ddsctl.ports"    // the ports that are forwarded to the user's machine, as JSON
	noteHost     = "ddsctl.host"     // only in views: the key of the Pod's first container

	// Prefixes of annotations that end with the name of a container.
	noteMember = "member.ddsctl/" // the annotations of a container in another one's Pod, as JSON
	notePaused = "paused.ddsctl/"
)

// yes is the value of labels whose presence is all that matters.
const yes = "yes"

// gate prevents a Pod from being scheduled until its container is started.
const gate = "ddsctl/start"

// ended describes how a container's last run ended.
type ended struct {
	Code     int       `json:"code"`
	Started  time.Time `json:"started,omitzero"`
	Finished time.Time `json:"finished,omitzero"`
	Image    string    `json:"image,omitempty"` // its ID
}

// objectID identifies a container: the location of its Pod, and which of the containers with that name it is.
type objectID struct{ namespace, name, key string }

func (i objectID) String() string { return i.namespace + "/" + i.name + "/" + i.key }

// parseID parses the ID of a container, or of a network, which has no key.
func parseID(id string) (objectID, error) {
	words := strings.Split(id, "/")
	if len(words) == 2 {
		words = append(words, "")
	}
	if len(words) != 3 || words[0] == "" || words[1] == "" {
		return objectID{}, fmt.Errorf("%q is not an ID of this cluster: %w", id, engine.ErrNotFound)
	}
	return objectID{words[0], words[1], words[2]}, nil
}

func newKey() string {
	var b [4]byte
	_, _ = rand.Read(b[:]) // it never fails
	return hex.EncodeToString(b[:])
}

// short returns a name that is valid as an object's name and as the second part of a label's key. If the original name
// is not, it is shortened and gets a hash.
func short(name string) string {
	if kube.Label(name) == name {
		return name
	}
	const room = 50
	return hashed(name, room)
}

const hashLength = 6

// hashed returns a valid name that consists of at most room characters of a name, a hyphen and the name's hash.
func hashed(name string, room int) string {
	label, sum := kube.Label(name), sha256.Sum256([]byte(name))
	return strings.TrimRight(label[:min(len(label), room)], "-") + "-" + hex.EncodeToString(sum[:])[:hashLength]
}

func core(namespace, kind string, name ...string) string {
	return strings.Join(append([]string{"/api/v1/namespaces", namespace, kind}, name...), "/")
}

func policies(namespace string, name ...string) string {
	return strings.Join(append([]string{"/apis/networking.k8s.io/v1/namespaces", namespace, "networkpolicies"}, name...), "/")
}

func encode(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // strings, numbers and times can always be encoded
	}
	return string(text)
}

// decode decodes an annotation. If it is missing or invalid, decode returns the zero value.
func decode[T any](meta kube.ObjectMeta, note string) (v T) {
	_ = json.Unmarshal([]byte(meta.Annotations[note]), &v)
	return v
}

func engineLabels(meta kube.ObjectMeta) map[string]string {
	return decode[map[string]string](meta, noteLabels)
}

// meta returns the metadata that all objects of a project share.
func meta(project, name string, labels map[string]string) kube.ObjectMeta {
	m := kube.ObjectMeta{Name: short(name), Labels: map[string]string{labelManaged: manager, labelPart: short(project)},
		Annotations: map[string]string{noteName: name}}
	if labels != nil {
		m.Annotations[noteLabels] = encode(labels)
	}
	return m
}
