package kubetest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// Node replaces the parts of a cluster that are missing in tests. It assigns Pods to itself like a scheduler, runs
// their first container as a local process like a kubelet, and deletes namespaces like their controller.
type Node struct {
	url  string
	http *http.Client

	mu    sync.Mutex
	lives map[string]*life // by the Pod's UID
	waits sync.WaitGroup
}

// nodeName is the name of the node.
const nodeName = "node-1"

// look is how often a Node checks for work.
const look = 10 * time.Millisecond

// newNode starts a node for the API server at url. The node ends with the test.
func newNode(t testing.TB, url string, client *http.Client) *Node {
	n := &Node{url: url, http: client, lives: map[string]*life{}}
	n.register(t)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			n.round(ctx)
			select {
			case <-ctx.Done():
			case <-time.After(look):
			}
		}
	}()
	t.Cleanup(func() {
		cancel()
		<-done
		n.mu.Lock()
		for _, l := range n.lives {
			l.kill(syscall.SIGKILL)
		}
		n.mu.Unlock()
		n.waits.Wait()
		n.http.CloseIdleConnections()
	})
	return n
}

// register announces the node.
func (n *Node) register(t testing.TB) {
	t.Helper()
	has := object{"cpu": "2", "memory": "4Gi", "pods": "110"}
	status := object{"addresses": []object{{"type": "InternalIP", "address": "127.0.0.1"}}, "capacity": has, "allocatable": has,
		"conditions": []object{{"type": "Ready", "status": "True"}}}
	node := object{"apiVersion": "v1", "kind": "Node", "metadata": object{"name": nodeName}, "status": status}
	if err := n.call(t.Context(), http.MethodPost, "/api/v1/nodes", whole, node, nil); err != nil {
		t.Fatal(err)
	}
}

// life is the running process of a Pod.
type life struct {
	command  *exec.Cmd
	log      log
	started  time.Time
	restarts int
	ended    *int // the exit code, after it has ended
	finished time.Time
	killing  time.Time // when its grace period ends
}

func (l *life) kill(signal syscall.Signal) {
	if l.ended == nil && l.command != nil && l.command.Process != nil {
		signalGroup(l.command.Process.Pid, signal)
	}
}

// log is the output of a process.
type log struct {
	mu    sync.Mutex
	text  bytes.Buffer
	over  bool
	wrote chan struct{}
}

func (l *log) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.tell()
	return l.text.Write(p)
}

func (l *log) tell() {
	if l.wrote != nil {
		close(l.wrote)
		l.wrote = nil
	}
}

func (l *log) end() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.over = true
	l.tell()
}

// from returns the output after an offset, whether more can follow, and a channel that is closed when it does.
func (l *log) from(at int) (text []byte, over bool, more <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.wrote == nil {
		l.wrote = make(chan struct{})
	}
	return bytes.Clone(l.text.Bytes()[at:]), l.over, l.wrote
}

func (n *Node) call(ctx context.Context, method, path, kind string, body, reply any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, method, n.url+path, bytes.NewReader(text))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", kind)
	response, err := n.http.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= http.StatusBadRequest {
		said, _ := io.ReadAll(response.Body)
		return fmt.Errorf("%s %s: %s: %s", method, path, response.Status, said)
	}
	if reply == nil {
		_, err = io.Copy(io.Discard, response.Body)
		return err
	}
	return json.NewDecoder(response.Body).Decode(reply)
}

const (
	whole = "application/json"
	part  = "application/merge-patch+json"
)

// round does all pending work. Failures are retried in the next round.
func (n *Node) round(ctx context.Context) {
	var pods, namespaces struct{ Items []object }
	if n.call(ctx, http.MethodGet, "/api/v1/pods", whole, nil, &pods) != nil || n.call(ctx, http.MethodGet, "/api/v1/namespaces", whole, nil, &namespaces) != nil {
		return
	}
	left := map[string]bool{}
	for _, pod := range pods.Items {
		left[dig(pod, "metadata", "namespace").(string)] = true
		n.tend(ctx, pod)
	}
	for _, namespace := range namespaces.Items {
		name := dig(namespace, "metadata", "name").(string)
		if dig(namespace, "metadata", "deletionTimestamp") == nil || left[name] {
			continue
		}
		for _, kind := range []string{"/api/v1/namespaces/%s/configmaps", "/api/v1/namespaces/%s/secrets", "/api/v1/namespaces/%s/services",
			"/api/v1/namespaces/%s/persistentvolumeclaims", "/apis/networking.k8s.io/v1/namespaces/%s/networkpolicies"} {
			_ = n.call(ctx, http.MethodDelete, fmt.Sprintf(kind, name), whole, object{}, nil)
		}
		namespace["spec"] = object{"finalizers": []string{}}
		_ = n.call(ctx, http.MethodPut, "/api/v1/namespaces/"+name+"/finalize", whole, namespace, nil)
	}
}

// tend does the next step for one Pod.
func (n *Node) tend(ctx context.Context, pod object) {
	uid, _ := dig(pod, "metadata", "uid").(string)
	path := fmt.Sprintf("/api/v1/namespaces/%s/pods/%s", dig(pod, "metadata", "namespace"), dig(pod, "metadata", "name"))
	if gates, _ := dig(pod, "spec", "schedulingGates").([]any); len(gates) > 0 {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.lives[uid]
	leaving := dig(pod, "metadata", "deletionTimestamp") != nil
	switch {
	case dig(pod, "spec", "nodeName") == nil:
		target := object{"metadata": object{"name": dig(pod, "metadata", "name")}, "target": object{"kind": "Node", "name": nodeName}}
		_ = n.call(ctx, http.MethodPost, path+"/binding", whole, target, nil)
	case l == nil && leaving:
		_ = n.call(ctx, http.MethodDelete, path, whole, object{"gracePeriodSeconds": 0}, nil)
	case l == nil && lacksImage(pod):
		_ = n.call(ctx, http.MethodPatch, path+"/status", part, neverPulled(pod), nil)
	case l == nil:
		l = &life{}
		n.lives[uid] = l
		n.start(l, pod)
		_ = n.call(ctx, http.MethodPatch, path+"/status", part, statusOf(pod, l), nil)
	case leaving && l.ended != nil:
		_ = n.call(ctx, http.MethodPatch, path+"/status", part, statusOf(pod, l), nil)
		_ = n.call(ctx, http.MethodDelete, path, whole, object{"gracePeriodSeconds": 0}, nil)
	case leaving && l.killing.IsZero():
		grace, _ := dig(pod, "metadata", "deletionGracePeriodSeconds").(float64)
		l.killing = time.Now().Add(time.Duration(grace) * time.Second)
		l.kill(syscall.SIGTERM)
	case leaving && time.Now().After(l.killing):
		l.kill(syscall.SIGKILL)
	case l.ended != nil && dig(pod, "spec", "restartPolicy") == "Always":
		l.restarts++
		n.start(l, pod)
		_ = n.call(ctx, http.MethodPatch, path+"/status", part, statusOf(pod, l), nil)
	case l.ended != nil && !told(pod):
		_ = n.call(ctx, http.MethodPatch, path+"/status", part, statusOf(pod, l), nil)
	}
}

// AbsentImage is an image that a Node does not have. It gets the image if a Pod lets it pull.
const AbsentImage = "ddsctl/absent"

func lacksImage(pod object) bool {
	container := dig(pod, "spec", "containers").([]any)[0].(object)
	return container["image"] == AbsentImage && container["imagePullPolicy"] == "Never"
}

// neverPulled returns the status that a kubelet reports for a Pod that lacks its image.
func neverPulled(pod object) object {
	container := dig(pod, "spec", "containers").([]any)[0].(object)
	waiting := object{"reason": "ErrImageNeverPull",
		"message": fmt.Sprintf("Container image %q is not present with pull policy of Never", AbsentImage)}
	status := object{"name": container["name"], "state": object{"waiting": waiting}}
	return object{"status": object{"phase": "Pending", "containerStatuses": []object{status}}}
}

// told reports whether a Pod's status already contains its end.
func told(pod object) bool {
	phase := dig(pod, "status", "phase")
	return phase == "Succeeded" || phase == "Failed"
}

// start starts a Pod's process.
func (n *Node) start(l *life, pod object) {
	container := dig(pod, "spec", "containers").([]any)[0].(object)
	var words []string
	if strings.Contains(fmt.Sprint(container["image"]), "ddsctl/") {
		words = []string{"sh", "-c", "exec sleep infinity"} // the image's program is not available here
	}
	for _, key := range []string{"command", "args"} {
		list, _ := container[key].([]any)
		for _, word := range list {
			words = append(words, strings.ReplaceAll(word.(string), "$$", "$"))
		}
	}
	l.command, l.started, l.ended = exec.Command(words[0], words[1:]...), time.Now(), nil
	l.command.Env = os.Environ()
	variables, _ := container["env"].([]any)
	for _, v := range variables {
		l.command.Env = append(l.command.Env, fmt.Sprintf("%s=%v", dig(v, "name"), dig(v, "value")))
	}
	l.command.SysProcAttr = ownGroup()
	l.command.Stdout, l.command.Stderr = &l.log, &l.log
	command := l.command
	if err := command.Start(); err != nil {
		code := 127
		l.ended, l.finished = &code, time.Now()
		return
	}
	n.waits.Go(func() {
		code := exitCode(command.Wait())
		n.mu.Lock()
		defer n.mu.Unlock()
		l.ended, l.finished = &code, time.Now()
		l.log.end()
	})
}

// signalled is added to the number of a signal to get the exit code of a process that the signal ended.
const signalled = 128

func exitCode(err error) int {
	var exit *exec.ExitError
	if err == nil {
		return 0
	}
	if !errors.As(err, &exit) {
		return 1
	}
	if status, ok := exit.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return signalled + int(status.Signal())
	}
	return exit.ExitCode()
}

// statusOf returns the status that a kubelet reports for a Pod.
func statusOf(pod object, l *life) object {
	container := dig(pod, "spec", "containers").([]any)[0].(object)
	phase, state := "Running", object{"running": object{"startedAt": stamp(l.started)}}
	if l.ended != nil {
		phase = "Succeeded"
		if *l.ended != 0 {
			phase = "Failed"
		}
		state = object{"running": nil, "terminated": object{"exitCode": *l.ended, "startedAt": stamp(l.started), "finishedAt": stamp(l.finished)}}
	}
	return object{"status": object{"phase": phase, "podIP": "127.0.0.1", "startTime": stamp(l.started), "containerStatuses": []object{{"name": container["name"],
		"state": state, "ready": l.ended == nil, "restartCount": l.restarts, "resources": object{}, "image": container["image"], "imageID": fmt.Sprint(container["image"], "@sha256:0")}}}}
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }
