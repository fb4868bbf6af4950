package client

import (
	"context"
	"net/http"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Merge makes the record duplicate a part of the student kept. Both are IDs.
func (c *Client) Merge(ctx context.Context, duplicate, kept string) error {
	return c.get(ctx, http.MethodPut, student(duplicate)+"/merged", class.MergeRequest{Into: kept}, nil)
}

// Separate takes the merge of a record back.
func (c *Client) Separate(ctx context.Context, duplicate string) error {
	return c.get(ctx, http.MethodDelete, student(duplicate)+"/merged", nil, nil)
}

// Drop leaves a student out of the roster and the exports, and keeps the work.
func (c *Client) Drop(ctx context.Context, id string) error {
	return c.get(ctx, http.MethodPut, student(id)+"/dropped", nil, nil)
}

// Readmit brings a dropped student back.
func (c *Client) Readmit(ctx context.Context, id string) error {
	return c.get(ctx, http.MethodDelete, student(id)+"/dropped", nil, nil)
}
