package server

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const nginx = "/usr/sbin/nginx"

// nginxConfig has the manual's location. Everything else keeps nginx in the foreground and in its own folder.
const nginxConfig = `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
	access_log access.log;
	client_body_temp_path body;
	proxy_temp_path proxy;
	fastcgi_temp_path fastcgi;
	uwsgi_temp_path uwsgi;
	scgi_temp_path scgi;
	server {
		listen %s;
		location / { proxy_pass %s; }
	}
}
`

// startNginx starts nginx at an address in front of a server, and returns the path of its access log.
func startNginx(t *testing.T, address, server string) string {
	dir := t.TempDir()
	config := filepath.Join(dir, "nginx.conf")
	require.NoError(t, os.WriteFile(config, fmt.Appendf(nil, nginxConfig, address, server), 0o600))
	cmd := exec.CommandContext(t.Context(), nginx, "-p", dir, "-c", config, "-e", "stderr")
	cmd.Stderr = t.Output()
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test has killed it

	require.Eventually(t, func() bool {
		answer, err := http.Get("http://" + address + "/api/class")
		return err == nil && answer.Body.Close() == nil && strings.HasPrefix(answer.Header.Get("Server"), "nginx")
	}, time.Minute, 50*time.Millisecond)
	return filepath.Join(dir, "access.log")
}

func TestTwentyTabsSaveAndStayLiveBehindNginx(t *testing.T) {
	if _, err := os.Stat(nginx); err != nil {
		t.Skip("there is no " + nginx)
	}
	front := unusedURL(t)[0]
	base := "http://class.test:" + front.Port()
	w := week{serveWeek(t, func(o *Options) { o.Certificate, o.URLs = nil, []string{base} }), openBrowser(t)}
	b, log := w.b, startNginx(t, front.Host, w.link.Server)
	b.open(base+"/#token="+w.tokens.Instructor, pageState, "live")
	desk := b.session

	students := []string{zoe, lukasz, firstJan, otherJan}
	var tabs []tab
	for i := range 19 {
		tabs = append(tabs, b.newTab(i >= 9)) // ten stay visible, which is more than a browser has connections
		b.open(base+"/student/"+students[i%len(students)], pageState, "live")
	}

	for i, one := range tabs {
		id, comment := students[i%len(students)], fmt.Sprint("from tab ", i)
		b.session = one.session
		b.call("Page.bringToFront", nil, nil)
		if i >= len(students) {
			b.until(valueOf(strict+"[name=comment]"), fmt.Sprint("from tab ", i-len(students)))
		}
		b.click(rowOf("strict")+"summary", 1)
		b.types(strict+"[name=comment]", comment)
		b.enter()
		b.shows(strict+".outcome", "Saved the comment.")
		require.Equal(t, "0||"+comment, w.stored(id))
	}

	w.join("Newcomer")
	b.session = desk
	b.call("Page.bringToFront", nil, nil)
	b.until(textOf("#students"), "5")
	requests, err := os.ReadFile(log)
	require.NoError(t, err)
	require.Equal(t, len(tabs), strings.Count(string(requests), `/strict HTTP/1.1" 200`))
}
