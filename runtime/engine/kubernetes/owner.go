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
// sees those of other owners. Earlier versions recorded no owner. Everybody sees their namespaces, but an owner's
// project hides the one with the same name.
//
// A namespace with an owner has labelOwner instead of labelManaged, which hides it from those earlier versions.

// home is the namespace of a project. It may not exist yet.
type home struct {
	namespace string
	ownerless bool
}

// ownHome returns the namespace PROJECT--OWNER. No owner name has two hyphens in a row, so no two owners share one.
func (c *Client) ownHome(project string) home {
	const maxLength = 63
	suffix, name := "--"+c.owner, short(project)
	if room := maxLength - len(suffix); len(name) > room {
		name = hashed(project, room-len("-")-hashLength)
	}

	return home{namespace: name + suffix}
}

// homes returns the existing namespaces that the client sees, by project.
func (c *Client) homes(ctx context.Context) (map[string]home, error) {
	if c.owner == "" {
		return nil, errors.New("find the labs in a cluster: no owner name")
	}
	own, err := c.namespaces(ctx, url.Values{"labelSelector": {labelOwner + "=" + c.owner}})
	if err != nil {
		return nil, err
	}
	ownerless, err := c.namespaces(ctx, managed(""))
	if err != nil {
		return nil, err
	}

	homes := map[string]home{}
	for project, namespace := range own {
		c.owned.Store(project, true)
		homes[project] = home{namespace: namespace}
	}
	for project, namespace := range ownerless {
		if _, isHidden := c.owned.Load(project); !isHidden {
			homes[project] = home{namespace: namespace, ownerless: true}
		}
	}

	return homes, nil
}

// namespaces returns the names of the selected namespaces that are not being deleted, by project.
func (c *Client) namespaces(ctx context.Context, selector url.Values) (map[string]string, error) {
	var list struct {
		Items []kube.Namespace `json:"items"`
	}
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

// homeOf returns the namespace that a project's name refers to. Once that is the owner's, it stays so for this client.
// Otherwise, a command that has removed the owner's project would go on with an ownerless one of the same name.
func (c *Client) homeOf(ctx context.Context, project string) (home, error) {
	own := c.ownHome(project)
	if _, isOwned := c.owned.Load(project); isOwned {
		return own, nil
	}

	homes, err := c.homes(ctx)
	if found, exists := homes[project]; exists || err != nil {
		return found, err
	}
	for _, other := range homes {
		if other.namespace == own.namespace {
			return home{}, taken(own.namespace)
		}
	}

	c.owned.Store(project, true)
	return own, nil
}

// ownFirst returns the namespaces of some homes, with the ownerless ones at the end.
func ownFirst(homes map[string]home) []string {
	var own, ownerless []string
	for _, h := range homes {
		if h.ownerless {
			ownerless = append(ownerless, h.namespace)
		} else {
			own = append(own, h.namespace)
		}
	}

	return append(own, ownerless...)
}

// taken returns the error for a namespace that has the name of a project's home, but was created for something else.
func taken(namespace string) error {
	return hint.Wrap(fmt.Errorf("namespace %s already exists: %w", namespace, engine.ErrForeign),
		"use another name for the lab: --name OTHER")
}
