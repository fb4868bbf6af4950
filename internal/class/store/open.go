package store

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
	"go.etcd.io/etcd/client/pkg/v3/types"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/etcdutl/v3/snapshot"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3client"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
)

const (
	memberName = "class"
	// The embedded member has no peers and does not listen. etcd still requires an address, which is never dialled.
	memberURL      = "http://localhost:0"
	quota          = 8 << 30 // bytes: the maximum that etcd's documentation recommends
	startTimeout   = 30 * time.Second
	connectTimeout = 10 * time.Second
	compactAfter   = "1h" // history that is never read
	// etcd keeps the end of its log in memory for other members, and reads it again at each start. An entry can have a
	// megabyte of submissions, so with the defaults, that is a whole import.
	keptEntries = 10
	// etcd also shortens its log after every 100 entries. If that happens while it replays the log at a start, the
	// first election can miss entries and crash, so a start must replay fewer.
	replayedEntries = 50
)

// Embedded opens the class in a folder, which it creates if necessary. Only one process can use the folder at a time.
// etcd listens on no port, because it is called within the process.
func Embedded(ctx context.Context, dir string) (*Store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("create the data folder: %w", err)
	}
	if err := fitIntoMemory(filepath.Join(dir, "etcd", "member", "snap", "db")); err != nil {
		return nil, err
	}
	guard, err := hold(dir)
	if err != nil {
		return nil, err
	}
	if err := fitOntoDisk(dir); err != nil {
		return nil, errors.Join(err, guard.Unlock())
	}
	if err := forget(ctx, dir); err != nil {
		return nil, errors.Join(err, guard.Unlock())
	}
	s, err := start(ctx, dir, guard.Unlock)
	if err != nil {
		return nil, err
	}
	s.removed = func() error { return atomicfile.Put(filepath.Join(dir, forgetMark), 0o600, nil) }
	if err := s.backUpForMigration(ctx, dir); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s.migrated(ctx)
}

// start starts etcd in a folder that this process has locked. It calls unlock at the end, or if it fails.
func start(ctx context.Context, dir string, unlock func() error) (*Store, error) {
	log, err := os.OpenFile(filepath.Join(dir, "etcd.log"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open etcd's log: %w", err), unlock())
	}
	release := func() error { return errors.Join(log.Close(), unlock()) }
	config := embed.NewConfig()
	config.Name, config.Dir = memberName, filepath.Join(dir, "etcd")
	config.ListenPeerUrls, config.ListenClientUrls = nil, nil
	address, err := url.Parse(memberURL)
	if err != nil {
		return nil, errors.Join(err, release())
	}
	config.AdvertisePeerUrls, config.AdvertiseClientUrls = []url.URL{*address}, []url.URL{*address}
	config.InitialCluster = config.InitialClusterFromName(memberName)
	config.TickMs, config.ElectionMs = 10, 50 // each start waits for an election, although there are no other members
	config.SnapshotCatchUpEntries, config.SnapshotCount = keptEntries, replayedEntries
	config.QuotaBackendBytes = quota
	if _, limited := addressSpaceLeft(); limited {
		config.QuotaBackendBytes = noQuota
	}
	config.AutoCompactionMode, config.AutoCompactionRetention = embed.CompactorModePeriodic, compactAfter
	config.EnableGRPCGateway = false
	config.MaxTxnOps, config.MaxRequestBytes = 4*class.MaxListed, 16<<20 // a whole roster is one transaction
	config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger(log).WithOptions(reportFatal(dir)...))
	server, err := embed.StartEtcd(config)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start etcd in %s: %w", config.Dir, err), release())
	}
	shut := func() error {
		server.Close()
		return release()
	}
	ready := time.NewTimer(startTimeout)
	defer ready.Stop()
	select {
	case <-server.Server.ReadyNotify():
	case err = <-server.Err():
	case <-ctx.Done():
		err = ctx.Err()
	case <-ready.C:
		err = fmt.Errorf("it was not ready after %v", startTimeout)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start etcd in %s: %w", config.Dir, err), shut())
	}
	client := v3client.New(server.Server)
	s := newStore(client, "", func() error {
		_ = client.Close() // without a connection, Close returns that its context has ended
		return shut()
	})
	s.together, s.defragment = class.MaxListed, server.Server.Backend().Defrag
	return s, nil
}

// ErrInUse means that another process has opened a data folder.
var ErrInUse = errors.New("another class server is using")

// hold locks a data folder for this process.
func hold(dir string) (*flock.Flock, error) {
	guard := flock.New(filepath.Join(dir, "lock"))
	switch held, err := guard.TryLock(); {
	case err != nil:
		return nil, fmt.Errorf("lock the data folder: %w", err)
	case !held:
		return nil, hint.Wrap(fmt.Errorf("%w %s", ErrInUse, dir), "stop it, or choose another folder with --data")
	}
	return guard, nil
}

// logger returns a logger that writes etcd's errors to a file.
func logger(file *os.File) *zap.Logger {
	out := zapcore.Lock(file)
	core := zapcore.NewCore(zapcore.NewJSONEncoder(zap.NewProductionEncoderConfig()), out, zapcore.ErrorLevel)
	const burst = 100 // of equal errors in one second; after that, it keeps one in so many
	return zap.New(zapcore.NewSamplerWithOptions(core, time.Second, burst, burst),
		zap.ErrorOutput(out), zap.AddCaller(), zap.AddStacktrace(zapcore.ErrorLevel))
}

// Cluster describes how to connect to an etcd cluster.
type Cluster struct {
	Endpoints []string
	// TLS is nil for plain connections.
	TLS            *tls.Config
	User, Password string
	// Prefix is the prefix of every key. Default: DefaultPrefix.
	Prefix string
}

// External opens the class in an etcd cluster. It keeps working if members fail, as long as a majority is left.
func External(ctx context.Context, c Cluster) (*Store, error) {
	if c.Prefix != "" && (c.Prefix[0] != '/' || c.Prefix[len(c.Prefix)-1] == '/') {
		return nil, fmt.Errorf("the prefix %q must start with / and must not end with /", c.Prefix)
	}
	client, err := clientv3.New(clientv3.Config{
		Endpoints: c.Endpoints, TLS: c.TLS, Username: c.User, Password: c.Password, DialTimeout: connectTimeout,
		DialKeepAliveTime: 5 * time.Second, DialKeepAliveTimeout: 3 * time.Second, Logger: zap.NewNop(),
	})
	if err != nil {
		return nil, fmt.Errorf("reach etcd at %v: %w", c.Endpoints, err)
	}
	s := newStore(client, c.Prefix, client.Close)
	connecting, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	if _, _, err := s.Class(connecting); err != nil {
		return nil, errors.Join(hint.Wrap(fmt.Errorf("reach etcd at %v: %w", c.Endpoints, err), "check the members with etcdctl endpoint status --endpoints ..."), s.Close())
	}
	return s.migrated(ctx)
}

// Restore creates a data folder from a copy of the database. It returns an error if the folder already contains a class
// or the copy is damaged. Like any class, it is migrated when it is opened.
func Restore(dir, file string) error {
	if err := fitIntoMemory(file); err != nil {
		return err
	}
	target := filepath.Join(dir, "etcd")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("create the data folder: %w", err)
	}
	guard, err := hold(dir)
	if err != nil {
		return err
	}
	defer func() { _ = guard.Unlock() }()
	if _, err := os.Stat(target); err == nil {
		return hint.Wrap(fmt.Errorf("%s already contains a class", dir), "choose an empty folder with --data, or move that one away")
	}
	if err := fitOntoDisk(dir); err != nil {
		return err
	}
	return restore(target, file)
}

// restore creates a folder for etcd from a copy of the database.
func restore(target, file string) error {
	peers, err := types.NewURLs([]string{memberURL})
	if err != nil {
		return err
	}
	log := zap.NewNop().WithOptions(reportFatal(filepath.Dir(target))...)
	err = snapshot.NewV3(log).Restore(snapshot.RestoreConfig{
		SnapshotPath: file, Name: memberName, OutputDataDir: target,
		PeerURLs: peers.StringSlice(), InitialCluster: memberName + "=" + memberURL, InitialClusterToken: "etcd-cluster",
	})
	if err != nil {
		_ = os.RemoveAll(target) // it did not exist before
		return fmt.Errorf("restore %s: %w", file, err)
	}
	return nil
}
