package protocol

import (
	"bufio"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"go.etcd.io/etcd/server/v3/embed"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

var (
	read      = workload.Operation{Operation: workload.Read}
	write     = workload.Operation{Operation: workload.Write}
	remove    = workload.Operation{Operation: workload.Delete}
	increment = workload.Operation{Operation: workload.Increment}
	ping      = workload.Operation{Operation: workload.Ping}
)

// store tests the whole life of a key in a key-value store.
func (c *client) store(counts bool) {
	c.t.Helper()
	t := c.t
	require.Equal(t, FoundMiss, c.must(read, "a", "").Found)
	require.Equal(t, FoundUnknown, c.must(write, "a", "value").Found)
	require.Equal(t, FoundHit, c.must(read, "a", "").Found)
	c.must(write, "large", strings.Repeat("v", 100_000))
	require.Equal(t, FoundHit, c.must(read, "large", "").Found)
	c.must(write, "empty", "")
	require.Equal(t, FoundHit, c.must(read, "empty", "").Found)
	if counts {
		c.must(write, "n", "41")
		c.must(increment, "n", "")
		_, err := c.do(increment, "a", "")
		require.Equal(t, KindServer, KindOf(err))
		require.False(t, Broken(err))
		c.must(ping, "", "")
	}
	c.must(remove, "a", "")
	require.Equal(t, FoundMiss, c.must(read, "a", "").Found)
}

func TestRedisItself(t *testing.T) {
	address := local(t, "redis-server", "--port", "$PORT", "--bind", "$HOST", "--save", "", "--requirepass", "secret", "--databases", "4")
	c := opened(t, "redis://:secret@"+address+"/3")
	c.store(true)
	require.Equal(t, FoundMiss, c.must(workload.Operation{Operation: "command", Command: []string{"HGET", "h:{key}", "f{number}"}}, "k", "").Found)
	c.must(workload.Operation{Operation: "command", Command: []string{"HSET", "h:{key}", "f{number}", "{value}"}}, "k", "v v")
	require.Equal(t, FoundHit, c.must(workload.Operation{Operation: "command", Command: []string{"HGET", "h:{key}", "f7"}}, "k", "").Found)
	c.must(workload.Operation{Operation: "command", Command: []string{"HELLO", "3"}}, "", "")
	c.must(workload.Operation{Operation: "command", Command: []string{"HGETALL", "h:{key}"}}, "k", "")
	require.Equal(t, FoundMiss, c.must(workload.Operation{Operation: "command", Command: []string{"GET", "none"}}, "", "").Found)
	_, err := c.do(workload.Operation{Operation: "command", Command: []string{"NONSENSE"}}, "", "")
	require.ErrorContains(t, err, "NONSENSE")

	_, err = made(t, "redis://:wrong@"+address).protocol.Open(t.Context())
	require.Equal(t, KindServer, KindOf(err))
	_, err = made(t, "redis://:secret@"+address+"/9").protocol.Open(t.Context())
	require.Equal(t, KindServer, KindOf(err), "there are four databases")
}

func TestMemcachedItself(t *testing.T) {
	for spoken, other := range map[string]string{"ascii": "", "binary": "?protocol=binary"} {
		t.Run(spoken, func(t *testing.T) {
			c := opened(t, "memcache://"+local(t, "memcached", "-l", "$HOST", "-p", "$PORT", "-U", "0", "-u", "nobody", "-B", spoken)+other)
			c.store(true)
			require.Equal(t, FoundMiss, c.must(increment, "none", "").Found)
			require.Equal(t, FoundMiss, c.must(remove, "none", "").Found)
			_, err := c.do(write, "big", strings.Repeat("x", 2<<20))
			require.Equal(t, KindServer, KindOf(err), "the default limit of an item is 1 MiB: %v", err)
			require.ErrorContains(t, err, "large")
		})
	}
}

func TestMemcachedWithAPassword(t *testing.T) {
	file := filepath.Join(t.TempDir(), "users")
	require.NoError(t, os.WriteFile(file, []byte("shop:secret\n"), 0o644))
	address := local(t, "memcached", "-l", "$HOST", "-p", "$PORT", "-U", "0", "-u", "root", "-Y", file)
	opened(t, "memcache://shop:secret@"+address).store(true)
	_, err := made(t, "memcache://shop:wrong@"+address).protocol.Open(t.Context())
	require.Equal(t, KindServer, KindOf(err), "%v", err)
}

// binaryMemcached accepts any user with the password secret, and stores items. Like memcached -B binary, it waits for a
// whole header, and closes the connection if that is not one of the binary protocol.
func binaryMemcached(conn net.Conn) {
	items, known := map[string]string{}, false
	for header := make([]byte, binaryHeader); ; {
		if _, err := io.ReadFull(conn, header); err != nil || header[0] != binaryRequest {
			return
		}
		body := make([]byte, binary.BigEndian.Uint32(header[8:]))
		if _, err := io.ReadFull(conn, body); err != nil {
			return
		}
		extras := int(header[4])
		key, value := string(body[extras:extras+int(header[3])]), string(body[extras+int(header[3]):])
		status, text := byte(0), ""
		switch item, found := items[key]; {
		case header[1] == binarySASL:
			known = key == "PLAIN" && strings.HasSuffix(value, "\x00secret")
		case header[1] == binaryCommands[workload.Write]:
			items[key] = value
		case header[1] == binaryCommands[workload.Read] && found:
			text = "\x00\x00\x00\x00" + item
		default:
			status, text = binaryNotFound, "Not found"
		}
		if !known {
			status, text = 0x20, "Auth failure."
		}
		answer := append([]byte{binaryResponse, header[1], 0, 0, 0, 0, 0, status}, make([]byte, 16)...)
		binary.BigEndian.PutUint32(answer[8:], uint32(len(text)))
		if _, err := conn.Write(append(answer, text...)); err != nil {
			return
		}
	}
}

func TestMemcachedBinaryProtocol(t *testing.T) {
	address := listen(t, binaryMemcached)
	c := opened(t, "memcache://shop:secret@"+address+"?protocol=binary")
	require.Equal(t, FoundMiss, c.must(read, "a", "").Found)
	c.must(write, "a", "value")
	require.Equal(t, FoundHit, c.must(read, "a", "").Found)

	_, err := made(t, "memcache://shop:wrong@"+address+"?protocol=binary").protocol.Open(t.Context())
	require.Equal(t, KindServer, KindOf(err), "%v", err)
	require.ErrorContains(t, err, "Auth failure.")

	for _, key := range []string{"short", "longer than the header"} { // the server waits, or closes the connection
		_, err = opened(t, "memcache://"+address, within(100*time.Millisecond)).do(read, key, "")
		require.ErrorContains(t, err, "add ?protocol=binary to the URL")
		require.True(t, Broken(err))
	}
	_, err = opened(t, "memcache://"+listen(t, answers("END\r\n"))+"?protocol=binary", within(100*time.Millisecond)).do(read, "k", "")
	require.Equal(t, KindTimeout, KindOf(err), "an answer that is shorter than a header")
	_, err = opened(t, "memcache://"+listen(t, answers("CLIENT_ERROR bad command line format\r\n"))+"?protocol=binary").do(read, "k", "")
	require.Equal(t, KindProtocol, KindOf(err))

	target, err := workload.ParseTarget("memcache://" + address + "?protocol=udp")
	require.NoError(t, err)
	_, err = newMemcached(Config{Target: target})
	require.ErrorContains(t, err, "use text or binary")
}

func TestARedisDatabaseIsANumber(t *testing.T) {
	target, err := workload.ParseTarget("redis://a/shop")
	require.NoError(t, err)
	_, err = newRedis(Config{Target: target})
	require.ErrorContains(t, err, "number of a database")
}

// answers responds to any requests with fixed texts: one for each read that returns data.
func answers(texts ...string) func(net.Conn) {
	return func(conn net.Conn) {
		buffer := make([]byte, 4096)
		for _, text := range texts {
			if _, err := conn.Read(buffer); err != nil {
				return
			}
			if _, err := io.WriteString(conn, text); err != nil {
				return
			}
		}
		_, _ = io.Copy(io.Discard, conn)
	}
}

func TestRedisAnswersEndWhereTheyShould(t *testing.T) {
	for name, test := range map[string]struct {
		answer string
		found  Found
		kind   string
	}{
		"string":          {"$3\r\nabc\r\n", FoundHit, ""},
		"null":            {"$-1\r\n", FoundMiss, ""},
		"null of RESP3":   {"_\r\n", FoundMiss, ""},
		"null array":      {"*-1\r\n", FoundMiss, ""},
		"nested":          {"*2\r\n*1\r\n$1\r\na\r\n%1\r\n+k\r\n,1.5\r\n", FoundHit, ""},
		"error in array":  {"*2\r\n-ERR inner\r\n:1\r\n", FoundHit, ""},
		"push first":      {">2\r\n+invalidate\r\n+k\r\n$1\r\na\r\n", FoundHit, ""},
		"attribute first": {"|1\r\n+ttl\r\n:3\r\n$1\r\na\r\n", FoundHit, ""},
		"error":           {"-LOADING Redis is loading\r\n", FoundUnknown, KindServer},
		"long error":      {"!9\r\nSYNTAX no\r\n", FoundUnknown, KindServer},
		"not redis":       {"HTTP/1.1 400 Bad Request\r\n\r\n", FoundUnknown, KindProtocol},
		"bad length":      {"$x\r\n", FoundUnknown, KindProtocol},
		"huge length":     {"$99999999999\r\n", FoundUnknown, KindProtocol},
		"huge array":      {"*999999999\r\n", FoundUnknown, KindProtocol},
		"bottomless":      {strings.Repeat("*1\r\n", 50), FoundUnknown, KindProtocol},
		"too long":        {"$1\r\nabc\r\n", FoundUnknown, KindProtocol},
		"two answers":     {"+OK\r\n+OK\r\n", FoundUnknown, KindProtocol},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := opened(t, "redis://"+listen(t, answers(test.answer)))
			answer, err := c.do(read, "k", "")
			if test.kind == "" {
				require.NoError(t, err)
				require.Equal(t, test.found, answer.Found)
				return
			}
			require.Error(t, err)
			require.Equal(t, test.kind, KindOf(err), "%v", err)
			require.Equal(t, test.kind == KindProtocol, Broken(err))
		})
	}
}

func TestMemcachedAnswersEndWhereTheyShould(t *testing.T) {
	for name, test := range map[string]struct {
		op     workload.Operation
		answer string
		kind   string
	}{
		"value with cas": {read, "VALUE k 0 2 77\r\nab\r\nEND\r\n", ""},
		"not stored":     {write, "NOT_STORED\r\n", KindServer},
		"out of memory":  {write, "SERVER_ERROR out of memory storing object\r\n", KindServer},
		"other word":     {write, "DELETED\r\n", KindProtocol},
		"bad length":     {read, "VALUE k 0 x\r\n", KindProtocol},
		"two values":     {read, "VALUE k 0 1\r\na\r\nVALUE k 0 1\r\na\r\nEND\r\n", KindProtocol},
		"too long":       {read, "VALUE k 0 1\r\nabc\r\nEND\r\n", KindProtocol},
		"no number":      {increment, "many\r\n", KindProtocol},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := opened(t, "memcache://"+listen(t, answers(test.answer)))
			_, err := c.do(test.op, "k", "v")
			if test.kind == "" {
				require.NoError(t, err)
				return
			}
			require.Error(t, err)
			require.Equal(t, test.kind, KindOf(err), "%v", err)
		})
	}
}

func TestTCPEchoAndConnect(t *testing.T) {
	address := listen(t, func(conn net.Conn) { _, _ = io.Copy(conn, conn) })
	c := opened(t, "tcp://"+address)
	c.must(workload.Operation{Operation: workload.Connect}, "", "")
	echo := workload.Operation{Operation: workload.Echo}
	c.must(echo, "", "")
	for _, size := range []int{1, inputBuffer, 3*inputBuffer + 5} {
		c.must(echo, "", strings.Repeat("ab", size))
	}
	c = opened(t, "tcp://"+listen(t, func(conn net.Conn) {
		in := bufio.NewReader(conn)
		if _, err := in.ReadByte(); err == nil {
			_, _ = conn.Write([]byte{'?'})
		}
	}))
	_, err := c.do(echo, "", "x")
	require.Equal(t, KindProtocol, KindOf(err))
}

func statement(text string) workload.Operation {
	return workload.Operation{Operation: workload.Statement, Statement: text}
}

// database tests the rows of a table in an SQL database at url. sleep is a statement that takes five seconds.
func database(t *testing.T, url, binary, sleep string) {
	c := opened(t, url, within(20*time.Second))
	c.must(statement("CREATE TABLE t (k VARCHAR(50) PRIMARY KEY, n BIGINT, v "+binary+")"), "", "")
	c.must(ping, "", "")
	find := statement("SELECT * FROM t WHERE k = {key}")
	require.Equal(t, FoundMiss, c.must(find, "it's", "").Found)
	insert := statement("INSERT INTO t VALUES ({key}, {number}, {value})")
	c.must(insert, "it's", "a 'value'")
	require.Equal(t, FoundHit, c.must(find, "it's", "").Found)
	require.Equal(t, FoundHit, c.must(statement("SELECT v FROM t WHERE n = {number}"), "", "").Found)
	_, err := c.do(insert, "it's", "again")
	require.Equal(t, KindServer, KindOf(err))
	require.False(t, Broken(err))
	_, err = c.do(statement("SELEKT 1"), "", "")
	require.Equal(t, KindServer, KindOf(err))
	require.Equal(t, FoundUnknown, c.must(statement("SELECT 1"), "", "").Found)

	c = opened(t, url, within(200*time.Millisecond))
	_, err = c.do(statement(sleep), "", "")
	require.Equal(t, KindTimeout, KindOf(err), "%v", err)
	require.True(t, Broken(err))

	c = opened(t, url, within(20*time.Second))
	ended := make(chan error)
	go func() {
		_, err := c.do(statement(sleep), "", "")
		ended <- err
	}()
	<-time.After(50 * time.Millisecond) // whether or not the statement has started, it must not block the connection
	require.NoError(t, c.conn.Close())
	require.Error(t, <-ended)
}

func TestMySQLItself(t *testing.T) {
	dir := t.TempDir()
	certificate, key, trusted := certified(t, dir)
	address := local(t, "mariadbd", "--no-defaults", "--datadir="+dir, "--port=$PORT", "--bind-address=$HOST", "--skip-grant-tables", "--skip-networking=0",
		"--socket="+dir+"/s", "--pid-file="+dir+"/p", "--user=root", "--innodb-buffer-pool-size=16M", "--innodb-log-file-size=4M", "--skip-log-bin", "--ssl-cert="+certificate, "--ssl-key="+key)
	opened(t, "mysql://root@"+address, within(20*time.Second)).must(statement("CREATE DATABASE shop"), "", "")
	database(t, "mysql://root@"+address+"/shop", "BLOB", "SELECT SLEEP(5)")
	encrypted(t, "mysql://root@"+address+"/shop", "SELECT 1 FROM information_schema.SESSION_STATUS WHERE VARIABLE_NAME = 'SSL_CIPHER' AND VARIABLE_VALUE <> '' AND {number} = 7",
		trusted, map[string]bool{"?tls=true": false, "?tls=skip-verify": true, "?tls=preferred": true, "?ssl-mode=VERIFY_CA": false})
}

func TestPostgresItself(t *testing.T) {
	found, err := filepath.Glob("/usr/lib/postgresql/*/bin") // Debian does not add them to the PATH
	require.NoError(t, err)
	if len(found) == 0 {
		t.Skip("PostgreSQL is not installed here")
	}
	dir := t.TempDir()
	certificate, key, trusted := certified(t, dir)
	secret := filepath.Join(dir, "secret")
	require.NoError(t, os.WriteFile(secret, []byte("it's secret"), 0o644))
	as := func(program string, args ...string) []string {
		return append([]string{filepath.Join(found[0], program)}, args...)
	}
	if os.Getuid() == 0 { // it refuses to run as root
		nobody, err := user.Lookup("nobody")
		require.NoError(t, err)
		uid, err := strconv.Atoi(nobody.Uid)
		require.NoError(t, err)
		for _, path := range []string{dir, certificate, key} {
			require.NoError(t, os.Chown(path, uid, -1))
		}
		require.NoError(t, os.Chmod(filepath.Dir(dir), 0o711))
		unprivileged := as
		as = func(program string, args ...string) []string {
			return append([]string{"setpriv", "--reuid=nobody", "--clear-groups", "--"}, unprivileged(program, args...)...)
		}
	}
	data := filepath.Join(dir, "data")
	initial := as("initdb", "--pgdata="+data, "--username=shop", "--auth=scram-sha-256", "--pwfile="+secret, "--no-sync", "--no-locale")
	said, err := exec.CommandContext(t.Context(), initial[0], initial[1:]...).CombinedOutput()
	require.NoError(t, err, "%s", said)
	server := as("postgres", "-D", data, "-h", "$HOST", "-p", "$PORT", "-k", dir, "-F", "-c", "ssl=on", "-c", "ssl_cert_file="+certificate, "-c", "ssl_key_file="+key)
	server = append(server, "-c", "dynamic_shared_memory_type=mmap") // a killed server would leave files in /dev/shm
	address := local(t, server[0], server[1:]...)

	url := "postgres://shop:it%27s%20secret@" + address
	t.Setenv("PGUSER", "somebody-else") // only the target's values are used
	require.Eventually(t, func() bool { // it listens before it is ready
		conn, err := made(t, url+"/template1").protocol.Open(t.Context())
		if err == nil {
			require.NoError(t, conn.Close())
		}
		return err == nil
	}, 20*time.Second, 20*time.Millisecond)
	opened(t, url+"/template1").must(statement("CREATE DATABASE shop"), "", "")
	database(t, url+"/shop", "BYTEA", "SELECT pg_sleep(5)")
	encrypted(t, url+"/shop", "SELECT 1 FROM pg_stat_ssl WHERE pid = pg_backend_pid() AND ssl AND {number} = 7", trusted,
		map[string]bool{"?sslmode=require": true, "?sslmode=prefer": true, "?sslmode=verify-ca": false, "?sslmode=verify-full": false})

	for name, wrong := range map[string]string{"password": "postgres://shop:guessed@" + address + "/shop", "database": url + "/none"} {
		_, err = made(t, wrong).protocol.Open(t.Context())
		require.Equal(t, KindServer, KindOf(err), "%s: %v", name, err)
	}
	c := opened(t, url+"/shop")
	_, err = c.do(statement("SELECT pg_terminate_backend(pg_backend_pid())"), "", "")
	require.Equal(t, KindServer, KindOf(err), "%v", err)
	require.True(t, Broken(err), "the server has ended the connection")
}

// etcdMember starts an etcd server in this process.
func etcdMember(t *testing.T) string {
	t.Helper()
	config := embed.NewConfig()
	config.Dir = t.TempDir()
	config.LogLevel = "panic"
	config.LogOutputs = []string{"/dev/null"}
	at := func() url.URL { return url.URL{Scheme: "http", Host: free(t)} }
	own, peer := at(), at()
	config.ListenClientUrls, config.AdvertiseClientUrls = []url.URL{own}, []url.URL{own}
	config.ListenPeerUrls, config.AdvertisePeerUrls = []url.URL{peer}, []url.URL{peer}
	config.InitialCluster = config.InitialClusterFromName(config.Name)
	server, err := embed.StartEtcd(config)
	require.NoError(t, err)
	t.Cleanup(server.Close)
	<-server.Server.ReadyNotify()
	return own.Host
}

func TestEtcdItself(t *testing.T) {
	c := opened(t, "etcd://"+etcdMember(t))
	c.store(false)
	c.must(write, "s", "v")
	require.Equal(t, FoundHit, c.must(workload.Operation{Operation: workload.Read, Serializable: true}, "s", "").Found)
	_, err := c.do(write, "", "a key is needed")
	require.Equal(t, KindServer, KindOf(err), "%v", err)
	require.False(t, Broken(err))

	var running sync.WaitGroup
	for i := range 20 { // requests share the connection
		running.Go(func() {
			compiled, _ := c.protocol.Compile(write)
			if err := c.conn.Do(t.Context(), &Request{Op: compiled, Key: []byte(strconv.Itoa(i)), Now: time.Now()}, &Answer{}); err != nil {
				t.Error(err)
			}
		})
	}
	running.Wait()
	_, err = made(t, "etcd://user:wrong@"+strings.TrimPrefix(c.conn.(*etcdConn).config.Target.Address(), "")).protocol.Open(t.Context())
	require.Equal(t, KindServer, KindOf(err), "authentication is not enabled: %v", err)
}

func TestKafkaRecordsAreAppendedAndTaken(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(3), kfake.SeedTopics(2, "orders"))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	address := cluster.ListenAddrs()[0]
	c := opened(t, "kafka://"+address+"/orders")
	for i := range 20 {
		for _, acks := range []string{"all", "leader", "none"} {
			c.must(workload.Operation{Operation: workload.Produce, Acks: acks}, fmt.Sprint("key:", i), "value")
		}
	}
	consume := workload.Operation{Operation: workload.Consume}
	require.Equal(t, FoundHit, c.must(consume, "", "").Found)
	require.Eventually(t, func() bool { return c.must(consume, "", "").Found == FoundMiss }, 20*time.Second, time.Millisecond)

	reader, err := kgo.NewClient(kgo.SeedBrokers(address), kgo.ConsumeTopics("orders"), kgo.ConsumeStartOffset(kgo.NewOffset().AtStart()))
	require.NoError(t, err)
	t.Cleanup(reader.Close)
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	count := 0
	for count < 60 && ctx.Err() == nil {
		reader.PollFetches(ctx).EachRecord(func(r *kgo.Record) {
			count++
			require.Equal(t, "value", string(r.Value))
		})
	}
	require.Equal(t, 60, count)
}

func TestTheBodyOfAKafkaRecordHasItsPlaceholdersFilled(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "orders"))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	address := cluster.ListenAddrs()[0]
	reader, err := kgo.NewClient(kgo.SeedBrokers(address), kgo.ConsumeTopics("orders"))
	require.NoError(t, err)
	t.Cleanup(reader.Close)

	order := workload.Operation{Operation: workload.Produce, Body: `{"key":"{key}","item":"lamp"}`}
	opened(t, "kafka://"+address+"/orders").must(order, `the "first"`, "value")

	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	records := reader.PollRecords(ctx, 1).Records()
	require.Len(t, records, 1)
	require.JSONEq(t, `{"key":"the \"first\"","item":"lamp"}`, string(records[0].Value))
}

func TestAKafkaClusterThatVanishesCostsErrorsWithinTheTimeout(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "orders"))
	require.NoError(t, err)
	c := opened(t, "kafka://"+cluster.ListenAddrs()[0]+"/orders", within(300*time.Millisecond))
	produce := workload.Operation{Operation: workload.Produce, Acks: "all"}
	require.NoError(t, despiteLoad(func() error {
		_, err := c.do(produce, "k", "v")
		return err
	}))
	cluster.Close()
	for range 3 {
		began := time.Now()
		_, err = c.do(produce, "k", "v")
		require.Error(t, err)
		require.Less(t, time.Since(began), 5*time.Second)
	}
	require.Equal(t, KindRefused, KindOf(err), "%v", err)
}
