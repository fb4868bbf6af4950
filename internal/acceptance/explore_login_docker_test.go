//go:build linux

package acceptance

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
)

// checkDefaultTLS follows the advice of a sweep that cannot read the link to the database.
func (s runningApp) checkDefaultTLS() {
	blind := s.sweep("--target", s.target())
	require.Contains(s.t, blind.messages, "links whose requests cannot be read: web → db:3306 (tls")
	require.Contains(s.t, blind.messages, "ssl_disabled=True")
	require.Contains(s.t, blind.messages, "Nothing was found out")

	s.run("lab", "down", s.name, "-v")
	require.NoError(s.t, os.WriteFile(filepath.Join(s.folder, ".env"), []byte("PLAIN=1\n"), 0o600))
	s.up()
	findings := s.sweep("--target", s.target(), "--only", "lose-response INSERT").Findings
	require.Len(s.t, findings, 1)
	require.Contains(s.t, findings[0].Text, "does not work again")
	s.checkFindingByHand(findings[0])
	require.Equal(s.t, http.StatusInternalServerError, s.visit().status, "after the fault")
}

// checkWriteBehindLogin sweeps the form with which WordPress adds a tag. That takes two statements, and no transaction.
func (s runningApp) checkWriteBehindLogin() {
	const second = "INSERT wp_term_taxonomy"
	s.run("traffic", "start", s.name, "-f", filepath.Join(s.folder, "editor.yaml"))
	result := s.sweep("--only", "error INSERT")
	require.NotContains(s.t, result.messages, "wp-login.php")
	at := slices.IndexFunc(result.Outcomes, func(try appTry) bool { return try.Call.Name == second })
	require.NotEqual(s.t, -1, at, "%+v", result.Outcomes)
	require.True(s.t, slices.ContainsFunc(result.Findings, func(try appTry) bool {
		return try.Call.Name == second && strings.HasSuffix(try.Text, "made twice: wordpress → db INSERT wp_terms")
	}), "%+v", result.Findings)
	s.run("traffic", "stop", s.name)

	post := s.logIn()
	require.Contains(s.t, post("first"), "first")
	require.Equal(s.t, [2]int{1, 1}, s.rowsOfTag("first"))
	s.run("fault", "inject", "request", "wordpress->db", "--lab", s.name, "--action", "error", "--operation", second)
	require.Contains(s.t, post("second"), "Could not insert term taxonomy")
	require.Equal(s.t, [2]int{1, 0}, s.rowsOfTag("second"), "half of the tag is stored")
}

// logIn logs in to WordPress without ddsctl's traffic client. It returns a function that adds a tag, and returns the
// response.
func (s runningApp) logIn() func(tag string) string {
	jar, err := cookiejar.New(nil)
	require.NoError(s.t, err)
	browser, site := http.Client{Jar: jar, Timeout: 2 * time.Minute}, "http://"+s.publishedAddress()
	post := func(path string, form url.Values) string {
		response, err := browser.PostForm(site+path, form)
		require.NoError(s.t, err)
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		require.NoError(s.t, err)
		return string(body)
	}
	page := post("/wp-login.php", url.Values{
		"log": {"admin"}, "pwd": {"secret"}, "redirect_to": {site + "/wp-admin/edit-tags.php?taxonomy=post_tag"},
	})
	nonce := regexp.MustCompile(`name="_wpnonce_add-tag" value="(\w+)"`).FindStringSubmatch(page)
	require.NotNil(s.t, nonce, page)
	return func(tag string) string {
		return post("/wp-admin/admin-ajax.php", url.Values{
			"action": {"add-tag"}, "screen": {"edit-post_tag"}, "taxonomy": {"post_tag"}, "tag-name": {tag},
			"_wpnonce_add-tag": {nonce[1]},
		})
	}
}

// rowsOfTag returns how many rows a tag has in each of its two tables.
func (s runningApp) rowsOfTag(tag string) (rows [2]int) {
	for i, from := range []string{"wp_terms", "wp_terms JOIN wp_term_taxonomy USING (term_id)"} {
		query := "SELECT count(*) FROM " + from + " WHERE name = '" + tag + "'"
		out, _ := s.run("lab", "exec", s.name, "db", "--",
			"mariadb", "-uwordpress", "-psecret", "wordpress", "-Ne", query)
		n, err := strconv.Atoi(strings.TrimSpace(out))
		require.NoError(s.t, err, out)
		rows[i] = n
	}
	return rows
}
