package clients

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/gomodule/redigo/redis"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/scenarios/history"
)

// redisStore stores registers as strings, queues as lists and sets as sets. A lock is a string with the name of its
// holder and an expiry, plus a counter for tokens. Both keys of a lock have the same hash tag, so that a proxy or
// cluster stores them on the same server.
type redisStore struct {
	pool   *redis.Pool // with a single connection
	holder string

	unguarded bool
}

func openRedis(target workload.Target, client int, timeout time.Duration) *redisStore {
	options := []redis.DialOption{redis.DialConnectTimeout(timeout), redis.DialReadTimeout(timeout), redis.DialWriteTimeout(timeout),
		redis.DialUsername(target.User), redis.DialPassword(target.Password), redis.DialUseTLS(target.TLS),
		redis.DialTLSConfig(&tls.Config{ServerName: target.Host, MinVersion: tls.VersionTLS12})}
	var only net.Conn
	options = append(options, redis.DialContextFunc(func(ctx context.Context, kind, address string) (net.Conn, error) {
		var err error
		only, err = (&net.Dialer{Timeout: timeout}).DialContext(ctx, kind, address)
		return only, err
	}))
	return &redisStore{holder: fmt.Sprintf("client-%d", client), pool: &redis.Pool{MaxIdle: 1, MaxActive: 1, Wait: true,
		DialContext: func(ctx context.Context) (redis.Conn, error) {
			return redis.DialContext(ctx, "tcp", target.Address(), options...)
		},
		// A command over a connection that the server has closed would have an unknown result.
		TestOnBorrow: func(redis.Conn, time.Time) error {
			if ended, _ := network.Peek(only); ended {
				return net.ErrClosed
			}
			return nil
		},
	}}
}

func (s *redisStore) close() { _ = s.pool.Close() }

func (s *redisStore) do(ctx context.Context, command string, args ...any) (any, error) {
	conn, err := s.pool.GetContext(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { _ = conn.Close() }()
	return redis.DoContext(conn, ctx, command, args...)
}

// eval runs a script.
func (s *redisStore) eval(ctx context.Context, script string, keys []string, args ...any) (int64, error) {
	all := []any{script, len(keys)}
	for _, key := range keys {
		all = append(all, key)
	}
	return redis.Int64(s.do(ctx, "EVAL", append(all, args...)...))
}

// certain marks errors after which the operation certainly did not happen: connection failures, and errors from the
// server itself.
func (s *redisStore) certain(err error) error {
	switch {
	case err == nil, errors.Is(err, redis.ErrNil):
		return nil
	case network.Refused(err), network.Unreachable(err):
		return fmt.Errorf("%w: %w", history.ErrRefused, err)
	}
	return refused(err, "READONLY", "LOADING", "MOVED", "ASK", "CLUSTERDOWN", "WRONGTYPE", "OOM", "NOAUTH", "MISCONF")
}

func (s *redisStore) read(ctx context.Context, key string) (*string, error) {
	v, err := redis.String(s.do(ctx, "GET", key))
	if err != nil {
		return nil, s.certain(err)
	}
	return &v, nil
}

func (s *redisStore) write(ctx context.Context, key, value string) error {
	_, err := s.do(ctx, "SET", key, value)
	return s.certain(err)
}

const casScript = `local is = redis.call('GET', KEYS[1])
if (ARGV[1] == '0' and not is) or (ARGV[1] == '1' and is == ARGV[2]) then redis.call('SET', KEYS[1], ARGV[3]) return 1 end
return 0`

func (s *redisStore) cas(ctx context.Context, key string, expected *string, value string) error {
	known, want := "0", ""
	if expected != nil {
		known, want = "1", *expected
	}
	done, err := s.eval(ctx, casScript, []string{key}, known, want, value)
	if err == nil && done == 0 {
		return errEmpty
	}
	return s.certain(err)
}

const acquireScript = `if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return redis.call('INCR', KEYS[2]) end
return 0`

func lockKeys(key string) []string { return []string{"{" + key + "}", "{" + key + "}:token"} }

func (s *redisStore) acquire(ctx context.Context, key string, ttl time.Duration) (int64, error) {
	token, err := s.eval(ctx, acquireScript, lockKeys(key), s.holder, ttl.Milliseconds())
	if err == nil && token == 0 {
		return 0, errEmpty
	}
	return token, s.certain(err)
}

const releaseScript = `if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
return 0`

func (s *redisStore) release(ctx context.Context, key string) error {
	done, err := s.eval(ctx, releaseScript, lockKeys(key)[:1], s.holder)
	if err == nil && done == 0 {
		return errEmpty
	}
	return s.certain(err)
}

func (s *redisStore) enqueue(ctx context.Context, key, value string) error {
	_, err := s.do(ctx, "LPUSH", key, value)
	return s.certain(err)
}

func (s *redisStore) dequeue(ctx context.Context, key string) (string, error) {
	v, err := redis.String(s.do(ctx, "RPOP", key))
	if errors.Is(err, redis.ErrNil) {
		return "", errEmpty
	}
	return v, s.certain(err)
}

func (s *redisStore) add(ctx context.Context, key string, delta int64) error {
	if s.unguarded {
		n, err := s.sum(ctx, key)
		if err != nil && !errors.Is(err, redis.ErrNil) { // nothing was written
			return fmt.Errorf("%w: %w", history.ErrRefused, err)
		}
		return s.write(ctx, key, strconv.FormatInt(n+delta, 10))
	}
	_, err := s.do(ctx, "INCRBY", key, delta)
	return s.certain(err)
}

func (s *redisStore) sum(ctx context.Context, key string) (int64, error) {
	n, err := redis.Int64(s.do(ctx, "GET", key))
	return n, s.certain(err)
}

func (s *redisStore) insert(ctx context.Context, key, item string) error {
	_, err := s.do(ctx, "SADD", key, item)
	return s.certain(err)
}

func (s *redisStore) items(ctx context.Context, key string) ([]string, error) {
	all, err := redis.Strings(s.do(ctx, "SMEMBERS", key))
	return all, s.certain(err)
}
