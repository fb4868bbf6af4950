package client

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

const (
	nextAddress  = 300 * time.Millisecond // before another address is tried beside the slow one
	maxAddresses = 12
	// othersTimeout is how long the other addresses have after one has failed. Some may not exist in this network, and
	// never answer.
	othersTimeout = 3 * time.Second
)

// reached is the result of trying one address.
type reached struct {
	server  string
	client  *Client
	contact class.Contact
	err     error
}

// Reach connects to the class, at the first of its known addresses that answers. last is the key of the last submission
// that the server acknowledged, or "". The returned member has the addresses and names that the server told; the caller
// saves it.
func (m Member) Reach(ctx context.Context, last string) (Member, *Client, class.Contact, error) {
	ctx, cancel := context.WithCancel(ctx)
	servers := append([]string{m.Server}, m.Others...)
	results := make(chan reached, len(servers))
	var all sync.WaitGroup
	defer func() {
		cancel()
		all.Wait()
		close(results)
		for late := range results { // a second address answered at the same time
			late.client.Close()
		}
	}()
	next, open := 0, 0
	start := func() {
		if next < len(servers) {
			server := servers[next]
			next, open = next+1, open+1
			all.Go(func() { results <- m.try(ctx, server, last) })
		}
	}
	start()
	beat := time.NewTicker(nextAddress)
	defer beat.Stop()
	var first error
	var enough <-chan time.Time
	for open > 0 {
		select {
		case <-enough:
			return m, nil, class.Contact{}, first
		case <-beat.C:
			start()
		case r := <-results:
			var refusal *Refusal
			if r.err == nil || errors.As(r.err, &refusal) {
				if r.err != nil {
					r.client.Close()
					return m, nil, class.Contact{}, r.err
				}
				return m.at(r.server, r.contact), r.client, r.contact, nil
			}
			r.client.Close()
			if first == nil || r.server == m.Server {
				first = r.err
			}
			if enough == nil {
				enough = time.After(othersTimeout)
			}
			open--
			start()
		}
	}
	return m, nil, class.Contact{}, first
}

func (m Member) try(ctx context.Context, server, last string) reached {
	m.Server = server
	c, err := m.Open()
	if err != nil {
		return reached{server: server, client: &Client{http: &http.Client{}}, err: err}
	}
	contact, err := c.Contact(ctx, m.ID, last)
	return reached{server: server, client: c, contact: contact, err: err}
}

// at returns the member with what the server at this address has told.
func (m Member) at(server string, told class.Contact) Member {
	m.Class, m.Name = told.Class, told.Name
	known := append(append(slices.Clone(told.URLs), m.Server), m.Others...)
	m.Server, m.Others = server, nil
	return m.Remember(known...)
}

// Remember adds addresses at which the server may be, too. Without a pinned authority, nothing would prove that another
// address belongs to the same server, and nothing is added.
func (m Member) Remember(addresses ...string) Member {
	m.Others = slices.Clone(m.Others)
	for _, other := range addresses {
		u, err := url.Parse(other)
		if m.Pin != "" && err == nil && u.Host != "" && other == "https://"+u.Host && other != m.Server && !slices.Contains(m.Others, other) && len(m.Others) < maxAddresses {
			m.Others = append(m.Others, other)
		}
	}
	return m
}

// Same reports whether two memberships have the same contents.
func (m Member) Same(other Member) bool {
	return m.Joined == other.Joined && m.Server == other.Server && m.Pin == other.Pin && m.ByHand == other.ByHand && slices.Equal(m.Others, other.Others)
}
