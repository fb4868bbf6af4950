package wire

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
)

// The methods of a wire helper. Their arguments and results are those of the Client's methods.
const (
	MethodConfigure    = "wire.configure"
	MethodInject       = "wire.inject"
	MethodHeal         = "wire.heal"
	MethodList         = "wire.list"
	MethodRead         = "wire.read"
	MethodCounters     = "wire.counters"
	MethodCapabilities = "wire.capabilities"
	MethodPut          = "journal.put"
	MethodDelete       = "journal.delete"
	MethodExtend       = "journal.extend"
	MethodRecords      = "journal.list"
)

// HealAsk is the argument of MethodHeal.
type HealAsk struct {
	IDs []string `json:"ids,omitempty"`
	All bool     `json:"all,omitempty"`
}

// ExtendAsk is the argument of MethodExtend: the faults with these IDs are to expire For from now.
type ExtendAsk struct {
	IDs []string      `json:"ids"`
	For time.Duration `json:"for_ns"`
}

// CountersAsk is the argument of MethodCounters.
type CountersAsk struct {
	Interval time.Duration `json:"interval_ns,omitempty"`
}

// Caller contains the methods of control.Client that Client needs.
type Caller interface {
	Call(ctx context.Context, method string, args, reply any) error
	Stream(ctx context.Context, method string, args any) iter.Seq2[json.RawMessage, error]
}

// Client calls a lab's wire helper. It is safe for concurrent use.
type Client struct{ to Caller }

// NewClient returns a client that uses a connection, usually a *control.Client. The caller still has to close the
// connection.
func NewClient(to Caller) *Client { return &Client{to: to} }

// Configure tells the helper the lab's nodes and networks. Call it at the start and after every change: an `up`,
// scaling, a restart that changed an address. Active faults are then applied to the new addresses.
func (c *Client) Configure(ctx context.Context, t Topology) error {
	if err := t.Validate(); err != nil {
		return err
	}
	return c.to.Call(ctx, MethodConfigure, t, nil)
}

// Inject applies a fault. When it returns, the fault is active in the kernel. Its effect on traffic is in
// State.Verified of a later List, after there has been traffic.
func (c *Client) Inject(ctx context.Context, f Fault) (State, error) {
	var state State
	if err := f.Validate(); err != nil {
		return state, err
	}
	err := c.to.Call(ctx, MethodInject, f, &state)
	if _, refused := errors.AsType[*control.Error](err); refused {
		err = cmp.Or(errors.Unwrap(err), err) // the method's name means nothing to the user
	}
	return state, err
}

// Heal undoes the link faults with these IDs and returns them. It skips those that are not active (any more).
func (c *Client) Heal(ctx context.Context, ids ...string) ([]State, error) {
	return c.heal(ctx, HealAsk{IDs: ids})
}

// HealAll undoes all link faults.
func (c *Client) HealAll(ctx context.Context) ([]State, error) {
	return c.heal(ctx, HealAsk{All: true})
}

func (c *Client) heal(ctx context.Context, ask HealAsk) ([]State, error) {
	var healed []State
	err := c.to.Call(ctx, MethodHeal, ask, &healed)
	return healed, err
}

// List returns the active link faults, oldest first, with their measured effects.
func (c *Client) List(ctx context.Context) ([]State, error) {
	var states []State
	err := c.to.Call(ctx, MethodList, nil, &states)
	return states, err
}

// Read returns the counters once.
func (c *Client) Read(ctx context.Context) (Counters, error) {
	var counters Counters
	err := c.to.Call(ctx, MethodRead, nil, &counters)
	return counters, err
}

// Counters yields the counters immediately and then at every interval until the loop ends. An interval of 0 means a
// second, and the minimum is 50 ms.
func (c *Client) Counters(ctx context.Context, interval time.Duration) iter.Seq2[Counters, error] {
	return func(yield func(Counters, error) bool) {
		for item, err := range c.to.Stream(ctx, MethodCounters, CountersAsk{Interval: interval}) {
			var counters Counters
			if err == nil {
				if err = json.Unmarshal(item, &counters); err != nil {
					err = fmt.Errorf("counters: %w", err)
				}
			}
			if !yield(counters, err) || err != nil {
				return
			}
		}
	}
}

// Capabilities returns the mechanisms that the helper can use, and why others are unavailable.
func (c *Client) Capabilities(ctx context.Context) (Capabilities, error) {
	var capabilities Capabilities
	err := c.to.Call(ctx, MethodCapabilities, nil, &capabilities)
	return capabilities, err
}

// Put adds a record of a node fault to the lab's journal, or replaces the one with the same ID, and returns the stored
// record. The record is on the volume when Put returns, so call it before applying the fault.
func (c *Client) Put(ctx context.Context, r Record) (Record, error) {
	var put Record
	err := c.to.Call(ctx, MethodPut, r, &put)
	return put, err
}

// Delete removes the record of a node fault after it was undone. It returns nil if the record does not exist.
func (c *Client) Delete(ctx context.Context, id string) error {
	return c.to.Call(ctx, MethodDelete, id, nil)
}

// Extend moves the expiry of link and node faults. It skips those that are not active, or do not expire.
func (c *Client) Extend(ctx context.Context, ask ExtendAsk) error {
	return c.to.Call(ctx, MethodExtend, ask, nil)
}

// Records returns the journal, oldest record first: all link and node faults that are active or about to be.
func (c *Client) Records(ctx context.Context) ([]Record, error) {
	var records []Record
	err := c.to.Call(ctx, MethodRecords, nil, &records)
	return records, err
}
