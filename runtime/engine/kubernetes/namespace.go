package kubernetes

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Limits for waiting until a namespace has been deleted.
const (
	goneFor   = 2 * time.Minute
	gonePause = 200 * time.Millisecond
)

// managed selects the objects that ddsctl created.
func managed(more string) url.Values {
	return url.Values{"labelSelector": {labelManaged + "=" + manager + more}}
}

// namespace ensures that a project's namespace exists and returns its name. It returns an error if the existing
// namespace was not created for the project.
func (c *Client) namespace(ctx context.Context, project string) (string, error) {
	wait, cancel := context.WithTimeout(ctx, goneFor)
	defer cancel()
	name := c.namespaceOf(project)
	for {
		var there kube.Namespace
		err := c.call(ctx, http.MethodGet, "/api/v1/namespaces/"+name, nil, nil, &there)
		switch {
		case errors.Is(err, engine.ErrNotFound):
			made := kube.Namespace{APIVersion: "v1", Kind: "Namespace"}
			made.Name, made.Annotations = name, map[string]string{noteName: project}
			made.Labels = map[string]string{labelOwner: c.owner, labelPart: short(project)}
			if err = c.call(ctx, http.MethodPost, "/api/v1/namespaces", nil, made, nil); err == nil {
				return name, nil
			}
			if !errors.Is(err, engine.ErrConflict) {
				return "", fmt.Errorf("create namespace %s: %w", name, err)
			}
		case err != nil:
			return "", fmt.Errorf("namespace %s: %w", name, err)
		case !isFor(there, project):
			return "", taken(name)
		case there.DeletionTimestamp == nil:
			return name, nil
		}
		select {
		case <-wait.Done():
			if ctx.Err() != nil {
				return "", ctx.Err()
			}
			return "", hint.Wrap(fmt.Errorf("namespace %s is being deleted, but still exists after %v", name, goneFor), "run `kubectl get namespace %s -o yaml` to see what is blocking it", name)
		case <-time.After(gonePause):
		}
	}
}

// isOurs reports whether ddsctl has created a namespace.
func isOurs(namespace kube.Namespace) bool { return namespace.Labels[labelOwner] != "" }

// isFor reports whether ddsctl has created a namespace for a project.
func isFor(namespace kube.Namespace, project string) bool {
	return isOurs(namespace) && namespace.Annotations[noteName] == project
}

// Sweep removes the namespace of a project without containers, networks and volumes. An interrupted command may leave one.
func (c *Client) Sweep(ctx context.Context, project string) error {
	return c.sweep(ctx, c.namespaceOf(project))
}

// exists reports whether a list has an object that is not being deleted.
func (c *Client) exists(ctx context.Context, path string, query url.Values) (bool, error) {
	var list struct {
		Items []struct {
			kube.ObjectMeta `json:"metadata"`
		} `json:"items"`
	}
	err := c.call(ctx, http.MethodGet, path, query, nil, &list)
	for _, item := range list.Items {
		if item.DeletionTimestamp == nil {
			return true, nil
		}
	}
	return false, err
}

// sweep deletes a project's namespace when no object is left in it that ddsctl's callers know about. Other objects,
// such as names, are deleted with the namespace.
func (c *Client) sweep(ctx context.Context, namespace string) error {
	for _, list := range []struct{ path, more string }{
		{policies(namespace), "," + labelNetwork + "=" + yes}, {core(namespace, "persistentvolumeclaims"), ""}, {core(namespace, "pods"), ""}, // the shortest list first
	} {
		if found, err := c.exists(ctx, list.path, managed(list.more)); err != nil || found {
			return ignoreAbsent(err)
		}
	}
	var there kube.Namespace
	err := c.call(ctx, http.MethodGet, "/api/v1/namespaces/"+namespace, nil, nil, &there)
	if err != nil || !isOurs(there) || there.DeletionTimestamp != nil {
		return ignoreAbsent(err)
	}
	err = c.call(ctx, http.MethodDelete, "/api/v1/namespaces/"+namespace, nil, deletion(there.UID, nil), nil)
	if errors.Is(err, engine.ErrConflict) { // another process is deleting it too
		return nil
	}
	return ignoreAbsent(err)
}

// ignoreAbsent ignores errors about objects that do not exist.
func ignoreAbsent(err error) error {
	if errors.Is(err, engine.ErrNotFound) {
		return nil
	}
	return err
}

// deletion requests the deletion of exactly one object. grace is in seconds; nil means the object's own grace period.
func deletion(uid string, grace *int64) map[string]any {
	options := map[string]any{"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": map[string]any{"uid": uid}}
	if grace != nil {
		options["gracePeriodSeconds"] = *grace
	}
	return options
}
