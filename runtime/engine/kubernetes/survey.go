package kubernetes

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/kube"
)

// needed lists the permissions that labs need: a verb and a resource, with its group unless it belongs to the core API.
var needed = []string{
	"create namespaces", "delete namespaces", "list namespaces", "create pods", "delete pods", "patch pods", "watch pods", "get pods/log", "get pods/exec", "create pods/exec",
	"get pods/portforward", "create pods/portforward",
	"patch pods/resize", "patch services", "patch configmaps", "patch secrets", "create persistentvolumeclaims", "create networkpolicies.networking.k8s.io",
}

// Forbidden returns the permissions that labs need and this user does not have in all namespaces.
func (c *Client) Forbidden(ctx context.Context) ([]string, error) {
	var forbidden []string
	for _, ask := range needed {
		verb, what, _ := strings.Cut(ask, " ")
		what, group, _ := strings.Cut(what, ".")
		what, part, _ := strings.Cut(what, "/")
		review := map[string]any{"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": map[string]any{
			"resourceAttributes": map[string]string{"verb": verb, "resource": what, "subresource": part, "group": group}}}
		var answer struct {
			Status struct {
				Allowed bool `json:"allowed"`
			} `json:"status"`
		}
		if err := c.call(ctx, http.MethodPost, "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", nil, review, &answer); err != nil {
			return nil, fmt.Errorf("query the permissions: %w", err)
		}
		if !answer.Status.Allowed {
			forbidden = append(forbidden, ask)
		}
	}
	return forbidden, nil
}

// defaultClass marks the storage class of claims that do not name one.
const defaultClass = "storageclass.kubernetes.io/is-default-class"

// Storage returns the name of the default storage class, or "" if there is none.
func (c *Client) Storage(ctx context.Context) (string, error) {
	var list struct {
		Items []struct {
			kube.ObjectMeta `json:"metadata"`
		} `json:"items"`
	}
	if err := c.call(ctx, http.MethodGet, "/apis/storage.k8s.io/v1/storageclasses", nil, nil, &list); err != nil {
		return "", fmt.Errorf("list storage classes: %w", err)
	}
	for _, class := range list.Items {
		if class.Annotations[defaultClass] == "true" {
			return class.Name, nil
		}
	}
	return "", nil
}
