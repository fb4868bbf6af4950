package reader

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// redis reads INFO (https://redis.io/docs/latest/commands/info/).
type redis struct{}

func (redis) DefaultPort() uint16 { return 6379 }

func (redis) Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error) {
	request := "*1\r\n$4\r\nINFO\r\n"
	if target.Password != "" {
		request = fmt.Sprintf("*2\r\n$4\r\nAUTH\r\n$%d\r\n%s\r\n", len(target.Password), target.Password) + request
	}
	return converse(ctx, dial, target.Address, request, func(r io.Reader) (component.Reading, error) {
		br := bufio.NewReader(r)
		if target.Password != "" {
			if line, err := br.ReadString('\n'); err != nil || !strings.HasPrefix(line, "+OK") {
				return component.Reading{}, fmt.Errorf("redis refused AUTH: %s", strings.TrimSpace(line))
			}
		}
		return parseRedisInfo(br)
	})
}

// parseRedisInfo parses the response to INFO, a RESP bulk string with NAME:VALUE lines.
func parseRedisInfo(br *bufio.Reader) (component.Reading, error) {
	head, err := br.ReadString('\n')
	if err != nil {
		return component.Reading{}, fmt.Errorf("redis INFO: %w", err)
	}
	head = strings.TrimSpace(head)
	size, err := strconv.Atoi(strings.TrimPrefix(head, "$"))
	if !strings.HasPrefix(head, "$") || err != nil || size < 0 || size > maxAnswer {
		return component.Reading{}, fmt.Errorf("redis INFO: unexpected response %.80q", head)
	}
	r := component.Reading{Gauges: map[string]float64{}, Counters: map[string]float64{}}
	info := map[string]string{}
	var keys float64
	scanner := bufio.NewScanner(io.LimitReader(br, int64(size)))
	for scanner.Scan() {
		name, value, ok := strings.Cut(strings.TrimSpace(scanner.Text()), ":")
		if !ok {
			continue
		}
		info[name] = value
		// Keyspace lines: db0:keys=312,expires=0,avg_ttl=0
		if strings.HasPrefix(name, "db") {
			if first, _, _ := strings.Cut(value, ","); strings.HasPrefix(first, "keys=") {
				if n, err := strconv.ParseFloat(first[len("keys="):], 64); err == nil {
					keys += n
				}
			}
		}
	}
	if err := scanner.Err(); err != nil {
		return component.Reading{}, fmt.Errorf("redis INFO: %w", err)
	}
	if info["redis_version"] == "" {
		return component.Reading{}, fmt.Errorf("redis INFO: no redis_version in the response")
	}
	r.Gauges["keys"] = keys
	take := func(into map[string]float64, as, name string) {
		if n, err := strconv.ParseFloat(info[name], 64); err == nil {
			into[as] = n
		}
	}
	take(r.Gauges, "connected_clients", "connected_clients")
	take(r.Gauges, "blocked_clients", "blocked_clients")
	take(r.Gauges, "used_memory_bytes", "used_memory")
	take(r.Gauges, "uptime_seconds", "uptime_in_seconds")
	take(r.Gauges, "replicas", "connected_slaves")
	take(r.Counters, "commands", "total_commands_processed")
	take(r.Counters, "hits", "keyspace_hits")
	take(r.Counters, "misses", "keyspace_misses")
	take(r.Counters, "evictions", "evicted_keys")
	take(r.Counters, "expirations", "expired_keys")
	take(r.Counters, "connections", "total_connections_received")
	if info["role"] == "slave" || info["master_repl_offset"] != "0" { // it stays 0 without replication
		take(r.Gauges, "master_repl_offset", "master_repl_offset")
	}
	if info["role"] == "slave" {
		r.Role = "replica"
		if info["master_link_status"] == "up" {
			r.Gauges["master_link_up"] = 1
		} else {
			r.Gauges["master_link_up"] = 0
		}
	}
	return r, nil
}
