package kubernetes

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// This file decides which namespace a project's name refers to. Each owner has a namespace for each project, and never
// sees those of other owners.

// namespaceOf returns the namespace PROJECT--OWNER, which may not exist yet. No owner name has two hyphens in a row, so
// no two owners share a namespace.
func (c *Client) namespaceOf(project string) string {
	const maxLength = 63
	suffix, name := "--"+c.owner, short(project)
	if room := maxLength - len(suffix); len(name) > room {
		name = hashed(project, room-len("-")-hashLength)
	}

	return name + suffix
}

// namespaces returns the names of the owner's namespaces that are not being deleted, by project.
func (c *Client) namespaces(ctx context.Context) (map[string]string, error) {
	if c.owner == "" {
		return nil, errors.New("find the labs in a cluster: no owner name")
	}

	var list struct {
		Items []kube.Namespace `json:"items"`
	}
	selector := url.Values{"labelSelector": {labelOwner + "=" + c.owner}}
	if err := c.call(ctx, http.MethodGet, "/api/v1/namespaces", selector, nil, &list); err != nil {
		return nil, fmt.Errorf("list namespaces: %w", err)
	}

	names := map[string]string{}
	for _, n := range list.Items {
		if n.DeletionTimestamp == nil {
			names[n.Annotations[noteName]] = n.Name
		}
	}

	return names, nil
}

// taken returns the error for a namespace that has the name that a project needs, but was created for something else.
func taken(namespace string) error {
	return hint.Wrap(fmt.Errorf("namespace %s already exists: %w", namespace, engine.ErrForeign),
		"use another name for the lab: --name OTHER")
}
