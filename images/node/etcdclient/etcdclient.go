// Package etcdclient is a small etcd client for healthchecks and the checks of labs. It prints what etcdctl prints.
//
//	client, err := etcdclient.Connect([]string{"http://etcd:2379"})
//	err = client.Get(ctx, os.Stdout, "app/", etcdclient.GetOptions{Prefix: true})
//
// README.md describes its interface.
package etcdclient

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/ddsctl/ddsctl/images/node/internal/label"
)

// ErrNoKey means that the key does not exist.
var ErrNoKey = errors.New("no such key")

// dialTimeout limits how long connecting may take.
const dialTimeout = 5 * time.Second

// Client is connected to one cluster. Close it after use.
type Client struct{ etcd *clientv3.Client }

// Connect returns a Client for the members at these addresses. It connects on the first request.
func Connect(endpoints []string) (*Client, error) {
	c, err := clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: dialTimeout, Logger: zap.NewNop()})
	if err != nil {
		return nil, fmt.Errorf("connect to %s: %w", strings.Join(endpoints, ", "), err)
	}
	return &Client{c}, nil
}

// Close closes the connections.
func (c *Client) Close() error { return c.etcd.Close() }

// GetOptions selects the keys to read and what to print.
type GetOptions struct {
	// Prefix reads all keys that start with the given key.
	Prefix bool
	// ValueOnly prints only the values, KeysOnly only the keys.
	ValueOnly, KeysOnly bool
	// Serializable reads the local data of this member, which may be stale, instead of the data that the cluster has
	// agreed on.
	Serializable bool
	// Metric prints each key and the first line of its value as a metric in Prometheus' text format.
	Metric bool
}

// Get prints keys and values, one per line. It returns ErrNoKey if there is no such key.
func (c *Client) Get(ctx context.Context, out io.Writer, key string, o GetOptions) error {
	var options []clientv3.OpOption
	if o.Prefix {
		options = append(options, clientv3.WithPrefix())
	}
	if o.KeysOnly {
		options = append(options, clientv3.WithKeysOnly())
	}
	if o.Serializable {
		options = append(options, clientv3.WithSerializable())
	}
	got, err := c.etcd.Get(ctx, key, options...)
	if err != nil {
		return fmt.Errorf("get %s: %w", key, err)
	}
	if len(got.Kvs) == 0 && !o.Prefix {
		return fmt.Errorf("get %s: %w", key, ErrNoKey)
	}
	for _, kv := range got.Kvs {
		if o.Metric {
			fmt.Fprintf(out, "etcd_value{key=%q,line=%q} 1\n",
				label.FirstLine(string(kv.Key)), label.FirstLine(string(kv.Value)))
			continue
		}
		if !o.ValueOnly {
			fmt.Fprintf(out, "%s\n", kv.Key)
		}
		if !o.KeysOnly {
			fmt.Fprintf(out, "%s\n", kv.Value)
		}
	}
	return nil
}

// Put sets the value of a key.
func (c *Client) Put(ctx context.Context, out io.Writer, key, value string) error {
	if _, err := c.etcd.Put(ctx, key, value); err != nil {
		return fmt.Errorf("put %s: %w", key, err)
	}
	fmt.Fprintln(out, "OK")
	return nil
}

// Delete deletes a key, or with prefix all keys that start with it, and prints the number of deleted keys.
func (c *Client) Delete(ctx context.Context, out io.Writer, key string, prefix bool) error {
	var options []clientv3.OpOption
	if prefix {
		options = append(options, clientv3.WithPrefix())
	}
	gone, err := c.etcd.Delete(ctx, key, options...)
	if err != nil {
		return fmt.Errorf("del %s: %w", key, err)
	}
	fmt.Fprintln(out, gone.Deleted)
	return nil
}

// Watch prints each change of a key, or with prefix of all keys that start with it, as PUT or DELETE with the key and
// the value. It stops when ctx ends or after most changes; 0 means no limit.
func (c *Client) Watch(ctx context.Context, out io.Writer, key string, prefix bool, most int) error {
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel()
	var options []clientv3.OpOption
	if prefix {
		options = append(options, clientv3.WithPrefix())
	}
	seen := 0
	for answer := range c.etcd.Watch(ctx, key, options...) {
		if err := answer.Err(); err != nil {
			return fmt.Errorf("watch %s: %w", key, err)
		}
		for _, e := range answer.Events {
			fmt.Fprintf(out, "%s\n%s\n%s\n", e.Type, e.Kv.Key, e.Kv.Value)
			seen++
			if seen == most {
				return nil
			}
		}
	}
	return nil
}

// Members prints the members of the cluster.
func (c *Client) Members(ctx context.Context, out io.Writer) error {
	list, err := c.etcd.MemberList(ctx)
	if err != nil {
		return fmt.Errorf("member list: %w", err)
	}
	table := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	fmt.Fprintln(table, "ID\tNAME\tPEERS\tCLIENTS\tLEARNER")
	for _, m := range list.Members {
		fmt.Fprintf(table, "%x\t%s\t%s\t%s\t%t\n", m.ID, m.Name, strings.Join(m.PeerURLs, ","), strings.Join(m.ClientURLs, ","), m.IsLearner)
	}
	return table.Flush()
}

// Status prints the state of each member that was passed to Connect. Members that do not respond are printed too, and
// cause an error at the end.
func (c *Client) Status(ctx context.Context, out io.Writer) error {
	table := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	fmt.Fprintln(table, "ENDPOINT\tID\tVERSION\tLEADER\tTERM\tINDEX\tDATABASE")
	var problems []error
	for _, endpoint := range c.etcd.Endpoints() {
		one, cancel := context.WithTimeout(ctx, dialTimeout/2)
		s, err := c.etcd.Status(one, endpoint)
		cancel()
		if err != nil {
			fmt.Fprintf(table, "%s\t-\t-\t-\t-\t-\t-\n", endpoint)
			problems = append(problems, fmt.Errorf("%s: %w", endpoint, err))
			continue
		}
		fmt.Fprintf(table, "%s\t%x\t%s\t%t\t%d\t%d\t%d B\n", endpoint, s.Header.MemberId, s.Version, s.Leader == s.Header.MemberId, s.RaftTerm, s.RaftIndex, s.DbSize)
	}
	return errors.Join(append([]error{table.Flush()}, problems...)...)
}

// MoveLeader transfers leadership to the member with that name, waits until it is the leader, and prints the previous
// leader. It is not an error if the member is the leader already.
func (c *Client) MoveLeader(ctx context.Context, out io.Writer, name string) error {
	to, err := c.member(ctx, name)
	if err != nil {
		return err
	}
	for {
		leads, at, err := c.leader(ctx)
		switch {
		case err != nil:
			return err
		case leads == to:
			fmt.Fprintf(out, "%s leads\n", name)
			return nil
		}
		// Only the leader can transfer leadership.
		direct, err := Connect([]string{at})
		if err != nil {
			return err
		}
		_, err = direct.etcd.MoveLeader(ctx, to)
		if err = errors.Join(err, direct.Close()); err == nil {
			fmt.Fprintf(out, "Leadership transferred from %x to %x\n", leads, to)
			return nil
		}
		pause := time.NewTimer(movePause) // the leader may have changed in the meantime, or the new one lags behind
		select {
		case <-pause.C:
		case <-ctx.Done():
			pause.Stop()
			return fmt.Errorf("move the leader to %s: %w", name, err)
		}
	}
}

// movePause is the pause before the transfer is retried.
const movePause = 200 * time.Millisecond

func (c *Client) member(ctx context.Context, name string) (uint64, error) {
	list, err := c.etcd.MemberList(ctx)
	if err != nil {
		return 0, fmt.Errorf("member list: %w", err)
	}
	var names []string
	for _, m := range list.Members {
		if m.Name == name || fmt.Sprintf("%x", m.ID) == name {
			return m.ID, nil
		}
		names = append(names, m.Name)
	}
	return 0, fmt.Errorf("no member is named %s; the members are %s", name, strings.Join(names, ", "))
}

// leader returns the leader and its client address.
func (c *Client) leader(ctx context.Context) (id uint64, at string, err error) {
	list, err := c.etcd.MemberList(ctx)
	if err != nil {
		return 0, "", fmt.Errorf("member list: %w", err)
	}
	for _, m := range list.Members {
		if len(m.ClientURLs) == 0 {
			continue
		}
		one, cancel := context.WithTimeout(ctx, dialTimeout/2)
		s, err := c.etcd.Status(one, m.ClientURLs[0])
		cancel()
		if err == nil && s.Leader == m.ID {
			return m.ID, m.ClientURLs[0], nil
		}
	}
	return 0, "", errors.New("the cluster has no leader")
}
