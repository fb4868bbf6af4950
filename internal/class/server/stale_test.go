package server

import (
	"fmt"
	"math/rand/v2"
	"net"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// etcdMember is a member of a cluster that notices quickly if it has no leader.
type etcdMember struct {
	*embed.Etcd
	stop func() // may be called twice
}

// serveCluster serves a class that is stored in a new etcd cluster.
func serveCluster(t *testing.T, size int) (*room, []etcdMember) {
	configs := make([]*embed.Config, size)
	var peers, endpoints []string
	for i := range configs {
		c := embed.NewConfig()
		c.Name, c.Dir, c.UnsafeNoFsync = fmt.Sprint("m", i), t.TempDir(), true
		c.ListenClientUrls, c.ListenPeerUrls = unusedURL(t), unusedURL(t)
		c.AdvertiseClientUrls, c.AdvertisePeerUrls = c.ListenClientUrls, c.ListenPeerUrls
		c.TickMs, c.ElectionMs = 50, 500
		c.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
		configs[i] = c
		peers, endpoints = append(peers, c.Name+"="+c.ListenPeerUrls[0].String()), append(endpoints, c.ListenClientUrls[0].Host)
	}
	var members []etcdMember
	for _, c := range configs {
		c.InitialCluster = strings.Join(peers, ",")
		started, err := embed.StartEtcd(c)
		require.NoError(t, err)
		m := etcdMember{started, sync.OnceFunc(started.Close)}
		t.Cleanup(m.stop)
		members = append(members, m)
	}
	for _, m := range members {
		<-m.Server.ReadyNotify()
	}
	kept, err := store.External(t.Context(), store.Cluster{Endpoints: endpoints})
	require.NoError(t, err)
	return serveStore(t, kept, nil), members
}

// unusedURL returns a port below the range for outgoing connections, so that none of them takes it in the meantime.
func unusedURL(t *testing.T) []url.URL {
	for range 100 {
		if l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", 10_000+rand.IntN(20_000))); err == nil {
			require.NoError(t, l.Close())
			return []url.URL{{Scheme: "http", Host: l.Addr().String()}}
		}
	}
	t.Fatal("no port is free")
	return nil
}

// isolate cuts a member off from the others, but not from its clients.
func isolate(m etcdMember, all []etcdMember) (heal func()) {
	each := func(do func(from, to etcdMember)) {
		for _, other := range all {
			if other.Etcd != m.Etcd {
				do(m, other)
				do(other, m)
			}
		}
	}
	each(func(from, to etcdMember) { from.Server.CutPeer(to.Server.MemberID()) })
	return func() { each(func(from, to etcdMember) { from.Server.MendPeer(to.Server.MemberID()) }) }
}

// shows waits until a page has a text, with or without the warning that it is old.
func (r *room) shows(path, text string, warning bool) {
	r.t.Helper()
	web := r.browser()
	require.Eventually(r.t, func() bool {
		_, page := r.try(web, r.tokens.Instructor, request{"GET", path, ""})
		return strings.Contains(page, text) && strings.Contains(page, "may be out of date") == warning
	}, time.Minute, 20*time.Millisecond, "%s with %q, warning: %v", path, text, warning)
}

func TestPagesWarnWhileTheClusterHasNoQuorum(t *testing.T) {
	t.Parallel()
	r, members := serveCluster(t, 2)
	pages := []string{"/", "/projector", "/student/" + r.join("Ada").ID}
	r.shows("/", "Ada", false)
	heal := isolate(members[0], members)
	for _, page := range pages {
		r.shows(page, "Systems", true)
	}
	heal()
	for _, page := range pages {
		r.shows(page, "Systems", false)
	}
}

func TestTheBoardWarnsIfNoMemberCanBeReached(t *testing.T) {
	t.Parallel()
	r, members := serveCluster(t, 1)
	r.join("Ada")
	r.shows("/", "Ada", false)
	members[0].stop()
	r.shows("/", "Ada", true)
}

func TestTheBoardLeavesAMemberThatIsCutOff(t *testing.T) {
	t.Parallel()
	r, members := serveCluster(t, 3)
	for i, m := range members { // one of them has the watch
		heal := isolate(m, members)
		other := members[(i+1)%len(members)]
		require.Eventually(t, func() bool {
			leader := other.Server.Leader()
			return m.Server.Leader() == 0 && leader != 0 && leader != m.Server.MemberID()
		}, time.Minute, 10*time.Millisecond)

		elsewhere, err := store.External(t.Context(), store.Cluster{Endpoints: []string{other.Clients[0].Addr().String()}})
		require.NoError(t, err)
		name := fmt.Sprint("Student ", i)
		require.NoError(t, elsewhere.Join(t.Context(), class.Student{ID: secret.ID(), Name: name, Secret: secret.Hash("x")}))
		require.NoError(t, elsewhere.Close())
		r.shows("/", name, false)

		heal()
		require.Eventually(t, func() bool { return m.Server.Leader() != 0 }, time.Minute, 10*time.Millisecond)
	}
}
