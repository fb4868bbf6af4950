package host

import (
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

func TestTheLinksInTheFileWorkWhenTheyAreCopied(t *testing.T) {
	data := t.TempDir()
	kept, err := store.Embedded(t.Context(), data)
	require.NoError(t, err)
	defer kept.Close()
	pin := secret.Token()
	options := server.Options{URLs: []string{"https://192.0.2.1:8443"}, Pin: pin}
	c := Config{Data: data, Name: "Autumn"}
	first, err := c.links(t.Context(), kept, &options)
	require.NoError(t, err)
	require.True(t, first.New)
	text, err := os.ReadFile(LinksFile(data))
	require.NoError(t, err)
	require.NotContains(t, string(text), `\u`)
	_, copied, _ := strings.Cut(string(text), `"join": "`)
	copied, _, _ = strings.Cut(copied, `"`)
	link, err := client.ParseLink(copied)
	require.NoError(t, err)
	require.Equal(t, pin, link.Pin)
	require.NoError(t, link.Whole())
	whole, err := secret.Unseal(first.Short[len("192.0.2.1:8443/"):], options.Box)
	require.NoError(t, err)
	require.Equal(t, first.Join, string(whole))

	// The next week, with another address and a links file of an older version.
	old := Links{Server: first.Server}
	for from, to := range map[string]*string{first.Join: &old.Join, first.Instructor: &old.Instructor} {
		*to = strings.TrimSuffix(strings.ReplaceAll(from, "%26", "&"), "&^_")
	}
	released, err := json.Marshal(old)
	require.NoError(t, err)
	require.Contains(t, string(released), `\u0026ca=`)
	require.NoError(t, os.WriteFile(LinksFile(data), released, 0o600))
	options.URLs = []string{"https://192.0.2.2:8443"}
	second, err := Config{Data: data}.links(t.Context(), kept, &options)
	require.NoError(t, err)
	require.False(t, second.New)
	require.Equal(t, strings.ReplaceAll(first.Join, "192.0.2.1", "192.0.2.2"), second.Join)

	// New tokens keep the name, unless there is a new one.
	_, err = Config{Data: data, NewTokens: true}.links(t.Context(), kept, &options)
	require.NoError(t, err)
	named, _, err := kept.Class(t.Context())
	require.NoError(t, err)
	require.Equal(t, "Autumn", named.Name)
}

func TestStudentsAreToldEveryAddressThatIsNotTheirOwnMachine(t *testing.T) {
	everywhere, err := net.Listen("tcp", ":0")
	require.NoError(t, err)
	defer everywhere.Close()
	var options server.Options
	require.NoError(t, Config{Data: t.TempDir(), URL: "https://class.example.org"}.identity(everywhere, &options))
	require.Equal(t, "https://class.example.org", options.URLs[0])
	require.Greater(t, len(options.URLs), 1, "at least the name of this machine")
	for _, address := range options.URLs {
		require.NotRegexp(t, `127\.0\.0\.1|localhost|\[::1\]`, address)
	}
	require.NotEmpty(t, options.Pin)

	here, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer here.Close()
	_, port, err := net.SplitHostPort(here.Addr().String())
	require.NoError(t, err)
	options = server.Options{}
	require.NoError(t, Config{Data: t.TempDir()}.identity(here, &options))
	require.Equal(t, []string{"https://127.0.0.1:" + port, "https://localhost:" + port}, options.URLs)
	options = server.Options{}
	require.NoError(t, Config{Data: t.TempDir(), Plain: true}.identity(here, &options))
	require.Equal(t, []string{"http://127.0.0.1:" + port}, options.URLs)
}

func TestTheAuditLogForgetsAStudent(t *testing.T) {
	path := filepath.Join(t.TempDir(), "audit.jsonl")
	log, err := openAudit(path)
	require.NoError(t, err)
	defer log.Close()
	id, other := secret.ID(), secret.ID()
	write := func(entries ...server.Entry) {
		for _, e := range entries {
			line, err := json.Marshal(e)
			require.NoError(t, err)
			_, err = log.Write(append(line, '\n'))
			require.NoError(t, err)
		}
	}
	write(
		server.Entry{Time: time.Unix(1, 0).UTC(), Action: "join", Actor: id, About: id, Address: "192.0.2.1", Detail: "José García"},
		server.Entry{Action: "join", Actor: "nobody", Address: "192.0.2.2", Detail: "JOSÉ GARCÍA", Outcome: "refused"},
		server.Entry{Action: "submit", Actor: id, About: id, Address: "192.0.2.1", Detail: "sharded-redis"},
		server.Entry{Action: "mark", Actor: "instructor", About: id, Detail: "quiz/bits: Mr García was ill"},
		server.Entry{Action: "join", Actor: other, About: other, Address: "192.0.2.3", Detail: "Ada"},
	)
	require.NoError(t, log.Forget(id, "José García"))
	write(server.Entry{Action: "stop", Actor: "nobody"})
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	require.NotRegexp(t, `(?i)garc|192\.0\.2\.[12]`, string(text))
	require.Equal(t, 2, strings.Count(string(text), `"actor":"`+id+`"`), "what happened stays in the log")
	require.Contains(t, string(text), `"address":"192.0.2.3","outcome":"","about":"`+other+`","detail":"Ada"`)
	require.Contains(t, string(text), `"action":"stop"`)
	info, err := os.Stat(path)
	require.NoError(t, err)
	if runtime.GOOS != "windows" { // it has no Unix file modes
		require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	}
}

func TestAServerWithoutTLSListensOnLoopbackUnlessItIsToldOtherwise(t *testing.T) {
	require.Equal(t, "127.0.0.1:8443", Config{Plain: true}.listenAddress())
	require.Equal(t, "127.0.0.1:8443", Config{Plain: true, URL: "https://class.example.org"}.listenAddress())
	require.Equal(t, ":9000", Config{Plain: true, Listen: ":9000"}.listenAddress())
	require.Equal(t, ":8443", Config{}.listenAddress())
}
