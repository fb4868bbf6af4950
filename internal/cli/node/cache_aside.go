package node

import (
	"context"
	"errors"
	"time"

	"github.com/bradfitz/gomemcache/memcache"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/cacheaside"
	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

// cacheConnections is the number of idle connections to the cache that are kept open.
const cacheConnections = 64

// cacheAsideOptions are the flags of the service with a cache.
type cacheAsideOptions struct {
	listen, cache string
	cacheTimeout  time.Duration
	cacheaside.Options
}

func newCacheAsideCommand(con *console.Console) *cobra.Command {
	var o cacheAsideOptions
	cmd := &cobra.Command{
		Use:   "cache-aside",
		Short: "Serve pages through a memcached cache",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeCacheAside(cmd.Context(), con, o) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.listen, "listen", ":8080", "address to listen on")
	flags.StringVar(&o.cache, "cache", "memcached:11211", "address of memcached, or of a proxy in front of several")
	flags.DurationVar(&o.cacheTimeout, "cache-timeout", 250*time.Millisecond, "timeout for the cache")
	flags.StringVar(&o.Store, "store", "http://store:8080", "URL of the store")
	flags.IntVar(&o.Size, "size", 1000, "page size in bytes")
	return cmd
}

func nodeCacheAside(ctx context.Context, con *console.Console, o cacheAsideOptions) error {
	cache := memcache.New(o.cache)
	cache.Timeout, cache.MaxIdleConns = o.cacheTimeout, cacheConnections
	o.Cache, o.Log = cache, logger(con)
	listener, err := listenOn(ctx, o.listen)
	if err != nil {
		return err
	}
	err = serving.HTTP(ctx, listener, cacheaside.New(o.Options).Handler(), serving.Options{})
	return errors.Join(err, cache.Close())
}
