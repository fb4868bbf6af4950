package host

import (
	"context"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/client"
)

// serving serves a class until the returned function is called.
func serving(t *testing.T, c Config) (links Links, stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	started, ended := make(chan Links, 1), make(chan error, 1)
	go func() { ended <- Serve(ctx, c, func(l Links) { started <- l }) }()
	select {
	case links = <-started:
	case err := <-ended:
		cancel()
		require.NoError(t, err)
	}
	return links, func() {
		cancel()
		require.NoError(t, <-ended)
	}
}

func free(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, l.Close())
	return l.Addr().String()
}

func TestStudentsFollowTheClassToTheNextAddressByThemselves(t *testing.T) {
	today, nextWeek := free(t), free(t)
	c := Config{Data: t.TempDir(), Name: "Autumn", Listen: today, URL: "https://" + nextWeek, Errors: t.Output()}
	links, stop := serving(t, c)
	link, err := client.ParseLink(links.Join)
	require.NoError(t, err)
	link.Server = "https://" + today
	web, err := client.New(link, "")
	require.NoError(t, err)
	joined, err := web.Join(t.Context(), link.Token, "Ada")
	require.NoError(t, err)
	web.Close()
	ada := client.Member{Joined: joined, Server: link.Server, Pin: link.Pin}
	ada, web, _, err = ada.Reach(t.Context(), "")
	require.NoError(t, err)
	web.Close()
	require.Equal(t, "https://"+today, ada.Server)
	stop()

	c.Listen, c.URL = nextWeek, ""
	_, stop = serving(t, c)
	defer stop()
	ada, web, _, err = ada.Reach(t.Context(), "")
	require.NoError(t, err)
	defer web.Close()
	require.Equal(t, "https://"+nextWeek, ada.Server)
	row, err := web.Student(t.Context(), ada.ID)
	require.NoError(t, err)
	require.Equal(t, "Ada", row.Name)
}
