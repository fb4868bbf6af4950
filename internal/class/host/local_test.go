package host

import (
	"bytes"
	"io"
	"net/http"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

func TestAClassIsTheSameWithAndWithoutItsServer(t *testing.T) {
	data := t.TempDir()
	_, err := Open(t.Context(), Config{Data: data})
	require.ErrorIs(t, err, ErrNoClass)
	local, err := Open(t.Context(), Config{Data: data, Name: "Autumn"})
	require.NoError(t, err)
	_, err = local.Import(t.Context(), class.RosterRequest{Students: []class.Listed{{Name: "Ada"}}})
	require.NoError(t, err)
	local.Close()

	links, stop := serving(t, Config{Data: data, Listen: free(t)})
	_, err = Open(t.Context(), Config{Data: data})
	require.ErrorIs(t, err, ErrServed)
	link, err := client.ParseLink(links.Join)
	require.NoError(t, err, "the first start creates the tokens")
	web, err := client.New(link, "")
	require.NoError(t, err)
	joined, err := web.Join(t.Context(), link.Token, "Grace")
	require.NoError(t, err)
	require.Equal(t, "Autumn", joined.Class)
	student, err := client.New(link, joined.ID+"."+joined.Secret)
	require.NoError(t, err)
	_, err = student.Overview(t.Context())
	require.ErrorContains(t, err, "only the instructor")
	err = student.SubmitFor(t.Context(), joined.ID, class.Submission{Key: "k"}, time.Now())
	require.ErrorContains(t, err, "only the instructor", "students do not choose the time")
	student.Close()
	web.Close()
	stop()

	local, err = Open(t.Context(), Config{Data: data})
	require.NoError(t, err)
	marks, err := local.Export(t.Context())
	require.NoError(t, err)
	require.Len(t, marks.Students, 2)
	all, err := local.Links(t.Context())
	require.NoError(t, err)
	require.Equal(t, links.Join, all.Join)
	local.Close()

	require.NoError(t, os.WriteFile(Config{Data: data}.clusterMark(), nil, 0o600))
	_, err = Open(t.Context(), Config{Data: data})
	require.ErrorIs(t, err, ErrServed, "the class has moved into a cluster")
}

func TestTheShortLinkLeadsABrowserToTheSteps(t *testing.T) {
	var said bytes.Buffer
	links, stop := serving(t, Config{Data: t.TempDir(), Listen: free(t), Errors: &said})
	link, err := client.ParseLink(links.Join)
	require.NoError(t, err)
	transport := &http.Transport{TLSClientConfig: secret.PinnedTLS("127.0.0.1", link.Pin)}
	open := func(typed string) (status int, address, page string) {
		answer, err := (&http.Client{Transport: transport}).Get("http://" + typed)
		require.NoError(t, err)
		defer answer.Body.Close()
		text, err := io.ReadAll(answer.Body)
		require.NoError(t, err)
		return answer.StatusCode, answer.Request.URL.String(), string(text)
	}
	status, address, _ := open(strings.ToLower(links.Short))
	require.Equal(t, http.StatusOK, status)
	reached, err := client.ParseLink(address)
	require.NoError(t, err)
	require.Equal(t, link, reached)

	address, _, _ = strings.Cut(links.Short, "/")
	status, _, text := open(address + "/00000-00000")
	require.Equal(t, http.StatusNotFound, status)
	require.Contains(t, text, "This is not the code of this class")
	require.NotContains(t, text, link.Token)
	transport.CloseIdleConnections()
	stop()
	require.Contains(t, said.String(), "browsers will warn that the connection is not private")
	require.Contains(t, said.String(), "offering ddsctl-"+runtime.GOOS+"-"+runtime.GOARCH)
}

// A command without a server sends its requests back to back, on one connection.
func TestNoRequestToAnOpenDataFolderFails(t *testing.T) {
	local, err := Open(t.Context(), Config{Data: t.TempDir(), Name: "Autumn"})
	require.NoError(t, err)
	defer local.Close()
	for sent := range 5_000 {
		_, err := local.Assignments(t.Context())
		require.NoError(t, err, "request %d", sent)
	}
}
