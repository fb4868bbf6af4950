// Package kubetest provides a cluster for tests: a small API server in the test process, and a Node that runs Pods as
// local processes.
package kubetest

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// object is an API object of any kind.
type object = map[string]any

// Server is a small stateful API server. It stores objects, selects them by labels and names, patches them, and reports
// changes to Pods. It does not validate objects.
type Server struct {
	*httptest.Server
	node *Node

	mu      sync.Mutex
	version int
	objects map[string]object // by path
	told    []event
	news    chan struct{} // closed and replaced on every change
}

// event is a change of a Pod.
type event struct {
	version int
	kind    string
	path    string
	object  object
}

// NewServer starts a Server with its Node. Both end with the test.
func NewServer(t testing.TB) *Server {
	needProcessGroups(t)
	s := &Server{objects: map[string]object{}, news: make(chan struct{})}
	s.Server = httptest.NewTLSServer(s)
	s.node = newNode(t, s.URL, s.Client())
	t.Cleanup(func() { s.CloseClientConnections(); s.Close() })
	return s
}

// place is what a path refers to.
type place struct {
	kind      string // such as pods
	namespace string
	name      string
	part      string // such as status
}

func (p place) path() string { return p.kind + "/" + p.namespace + "/" + p.name }

// placeOf parses a path: /api/v1/namespaces/NS/KIND/NAME/PART, /api/v1/KIND/NAME, /apis/GROUP/v1/...
func placeOf(path string) place {
	words := strings.Split(strings.Trim(path, "/"), "/")
	words = words[2:]
	if strings.HasPrefix(path, "/apis/") {
		words = words[1:]
	}
	var p place
	if len(words) > 2 && words[0] == "namespaces" && words[2] != "finalize" {
		p.namespace, words = words[1], words[2:]
	}
	words = append(words, "", "")
	p.kind, p.name, p.part = words[0], words[1], words[2]
	return p
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/version" {
		answer(w, http.StatusOK, object{"gitVersion": "v1.37.0", "major": "1", "minor": "37", "platform": "linux/amd64"})
		return
	}
	if strings.HasSuffix(r.URL.Path, "/selfsubjectaccessreviews") {
		answer(w, http.StatusCreated, object{"status": object{"allowed": true}})
		return
	}
	at := placeOf(r.URL.Path)
	switch {
	case at.part == "log":
		s.node.serveLog(w, r, at.namespace, at.name)
		return
	case at.part == "exec":
		serveExec(w, r)
		return
	case r.URL.Query().Get("watch") == "true":
		s.watch(w, r, at)
		return
	}
	var body object
	if r.Method == http.MethodPatch && strings.HasPrefix(r.Header.Get("Content-Type"), "application/json-patch") {
		body = object{}
	} else if r.Body != nil {
		_ = json.NewDecoder(r.Body).Decode(&body) // may be empty
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	code, reply := s.do(r, at, body)
	answer(w, code, reply)
}

func answer(w http.ResponseWriter, code int, reply any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(reply)
}

func refusal(code int, reason, format string, args ...any) (int, object) {
	return code, object{"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": code, "reason": reason, "message": fmt.Sprintf(format, args...)}
}

func (s *Server) do(r *http.Request, at place, body object) (int, object) {
	there := s.objects[at.path()]
	if at.name != "" && there == nil && !applies(r) {
		return refusal(http.StatusNotFound, "NotFound", "%s %q not found", at.kind, at.name)
	}
	if uid := dig(body, "preconditions", "uid"); uid != nil && uid != dig(there, "metadata", "uid") {
		return refusal(http.StatusConflict, "Conflict", "the UID does not match the precondition")
	}
	switch r.Method {
	case http.MethodGet:
		if at.name != "" {
			return http.StatusOK, there
		}
		return http.StatusOK, s.list(r, at)
	case http.MethodPost:
		return s.create(at, body)
	case http.MethodPut: // only used to finish deleting a namespace
		delete(s.objects, at.path())
		return http.StatusOK, there
	case http.MethodPatch:
		return s.change(r, at, there, body)
	default:
		return s.remove(at, there, body)
	}
}

func applies(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Content-Type"), "apply-patch")
}

func (s *Server) create(at place, body object) (int, object) {
	if at.part == "binding" {
		spec := s.objects[at.path()]["spec"].(object)
		spec["nodeName"] = dig(body, "target", "name")
		return http.StatusCreated, s.store(at, "MODIFIED", s.objects[at.path()])
	}
	at.name, _ = dig(body, "metadata", "name").(string)
	if s.objects[at.path()] != nil {
		return refusal(http.StatusConflict, "AlreadyExists", "%s %q already exists", at.kind, at.name)
	}
	if at.namespace != "" {
		namespace := s.objects[place{kind: "namespaces", name: at.namespace}.path()]
		if namespace == nil {
			return refusal(http.StatusNotFound, "NotFound", "namespaces %q not found", at.namespace)
		}
		if dig(namespace, "metadata", "deletionTimestamp") != nil {
			code, reply := refusal(http.StatusForbidden, "Forbidden", "namespace %s is being terminated", at.namespace)
			reply["details"] = object{"causes": []object{{"reason": "NamespaceTerminating"}}}
			return code, reply
		}
	}
	meta := body["metadata"].(object)
	meta["uid"], meta["creationTimestamp"] = fmt.Sprintf("uid-%d", s.version+1), now()
	if at.namespace != "" {
		meta["namespace"] = at.namespace
	}
	if at.kind == "services" && dig(body, "spec", "type") == "NodePort" {
		for i, port := range dig(body, "spec", "ports").([]any) {
			port.(object)["nodePort"] = 30000 + s.version%2000 + i
		}
	}
	return http.StatusCreated, s.store(at, "ADDED", body)
}

func now() string { return time.Now().UTC().Format(time.RFC3339) }

// store stores a copy of an object, so that readers of a previous response do not see later changes.
func (s *Server) store(at place, kind string, o object) object {
	s.version++
	o["metadata"].(object)["resourceVersion"] = strconv.Itoa(s.version)
	text, _ := json.Marshal(o)
	var kept, told object
	_ = json.Unmarshal(text, &kept)
	_ = json.Unmarshal(text, &told)
	s.objects[at.path()] = kept
	if kind == "DELETED" {
		delete(s.objects, at.path())
	}
	if at.kind == "pods" {
		s.told = append(s.told, event{s.version, kind, at.path(), told})
		close(s.news)
		s.news = make(chan struct{})
	}
	return told
}

func (s *Server) change(r *http.Request, at place, there, body object) (int, object) {
	switch kind := r.Header.Get("Content-Type"); {
	case there == nil:
		return s.create(place{kind: at.kind, namespace: at.namespace}, body)
	case strings.HasPrefix(kind, "application/json-patch"): // ddsctl only uses this one to open a gate
		delete(there["spec"].(object), "schedulingGates")
	case at.part == "resize":
		container := dig(there, "spec", "containers").([]any)[0].(object)
		merge(container, object{"resources": dig(body, "spec", "containers").([]any)[0].(object)["resources"]})
	default:
		if uid := dig(body, "metadata", "uid"); uid != nil && uid != dig(there, "metadata", "uid") {
			return refusal(http.StatusConflict, "Conflict", "another object has its name")
		}
		merge(there, body)
	}
	return http.StatusOK, s.store(at, "MODIFIED", there)
}

// merge implements RFC 7396.
func merge(into, change object) {
	for key, value := range change {
		inner, nested := value.(object)
		old, had := into[key].(object)
		switch {
		case value == nil:
			delete(into, key)
		case nested && had:
			merge(old, inner)
		case nested:
			into[key] = object{}
			merge(into[key].(object), inner)
		default:
			into[key] = value
		}
	}
}

func (s *Server) remove(at place, there, body object) (int, object) {
	if at.name == "" { // all objects of a namespace
		maps.DeleteFunc(s.objects, func(path string, _ object) bool { return strings.HasPrefix(path, at.kind+"/"+at.namespace+"/") })
		return http.StatusOK, object{}
	}
	grace, given := body["gracePeriodSeconds"].(float64)
	running := at.kind == "pods" && dig(there, "spec", "nodeName") != nil && (!given || grace > 0)
	if running || at.kind == "namespaces" {
		meta := there["metadata"].(object)
		if meta["deletionTimestamp"] == nil {
			meta["deletionTimestamp"], meta["deletionGracePeriodSeconds"] = now(), grace
		}
		return http.StatusOK, s.store(at, "MODIFIED", there)
	}
	return http.StatusOK, s.store(at, "DELETED", there)
}

func (s *Server) list(r *http.Request, at place) object {
	items := []object{}
	for _, path := range slices.Sorted(maps.Keys(s.objects)) {
		if o := s.objects[path]; matches(r, at, path, o) {
			items = append(items, o)
		}
	}
	return object{"metadata": object{"resourceVersion": strconv.Itoa(s.version)}, "items": items}
}

// matches reports whether a list or watch request includes an object.
func matches(r *http.Request, at place, path string, o object) bool {
	words := strings.SplitN(path, "/", 3)
	if words[0] != at.kind || at.namespace != "" && words[1] != at.namespace {
		return false
	}
	if name, ok := strings.CutPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name="); ok && words[2] != name {
		return false
	}
	labels, _ := dig(o, "metadata", "labels").(object)
	for want := range strings.SplitSeq(r.URL.Query().Get("labelSelector"), ",") {
		key, value, valued := strings.Cut(want, "=")
		if got, has := labels[key]; key != "" && (!has || valued && got != value) {
			return false
		}
	}
	return true
}

func (s *Server) watch(w http.ResponseWriter, r *http.Request, at place) {
	since, _ := strconv.Atoi(r.URL.Query().Get("resourceVersion"))
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusOK)
	w.(http.Flusher).Flush()
	encoder := json.NewEncoder(w)
	s.mu.Lock()
	if since == 0 {
		for path, o := range s.objects {
			if matches(r, at, path, o) {
				_ = encoder.Encode(object{"type": "ADDED", "object": o})
			}
		}
		since = s.version
	}
	for {
		var due []event
		for _, e := range s.told {
			if e.version > since && matches(r, at, e.path, e.object) {
				due = append(due, e)
			}
		}
		since = s.version
		news := s.news
		s.mu.Unlock()
		for _, e := range due {
			if encoder.Encode(object{"type": e.kind, "object": e.object}) != nil {
				return
			}
		}
		w.(http.Flusher).Flush()
		select {
		case <-news:
		case <-r.Context().Done():
			return
		}
		s.mu.Lock()
	}
}

// dig returns a nested value of an object, or nil if it does not exist.
func dig(from any, keys ...string) any {
	for _, key := range keys {
		o, ok := from.(object)
		if !ok {
			return nil
		}
		from = o[key]
	}
	return from
}
