package traffic

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
)

// arrival is a workload's file with its rows, and what `traffic run` makes of them.
type arrival struct {
	file, rows string
	path       string   // of the target
	want       []string // each request that arrives: its path, its headers that start with X-, and its body
	requests   int      // that the workload sends, if a redirect adds to them
	says       string   // part of a warning
	fails      string   // part of the error
}

// recorder is a server that notes its requests. It answers with the Location in the header To, in which HOST is its own
// address.
type recorder struct {
	mu   sync.Mutex
	seen []string
}

func (s *recorder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var request bytes.Buffer
	request.WriteString(r.RequestURI + " ")
	others := map[string]bool{}
	for name := range r.Header {
		others[name] = !strings.HasPrefix(name, "X-")
	}
	_ = r.Header.WriteSubset(&request, others)
	_, _ = io.Copy(&request, r.Body)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.seen = append(s.seen, strings.TrimSpace(strings.ReplaceAll(request.String(), "\r\n", " ")))
	if r.URL.Path == "/moved" {
		http.Redirect(w, r, "/shop/orders/", http.StatusTemporaryRedirect)
		return
	}
	w.Header().Set("Location", strings.ReplaceAll(r.Header.Get("To"), "HOST", r.Host))
}

// checkArrivals runs each workload over HTTP/1.1 and HTTP/2.
func checkArrivals(t *testing.T, all map[string]arrival) {
	t.Helper()
	for name, a := range all {
		for _, scheme := range []string{"http", "h2c"} {
			t.Run(name+"/"+scheme, func(t *testing.T) { a.check(t, scheme) })
		}
	}
}

func (a arrival) check(t *testing.T, scheme string) {
	var got recorder
	server := httptest.NewUnstartedServer(&got)
	server.Config.Protocols = new(http.Protocols)
	server.Config.Protocols.SetHTTP1(true)
	server.Config.Protocols.SetUnencryptedHTTP2(true)
	server.Start()
	defer server.Close()

	dir := t.TempDir()
	if a.rows != "" {
		a.file = "csv: rows.csv\n" + a.file
		require.NoError(t, os.WriteFile(filepath.Join(dir, "rows.csv"), []byte(a.rows), 0o600))
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "w.yaml"), []byte(a.file), 0o600))
	var stdout, stderr bytes.Buffer
	cmd := newRunCommand(console.New(nil, &stdout, &stderr))
	cmd.SetOut(io.Discard)
	cmd.SetErr(io.Discard)
	cmd.SetArgs([]string{"-f", filepath.Join(dir, "w.yaml"), scheme + "://" + server.Listener.Addr().String() + a.path,
		"--closed", "-c", "1", "--timeout", "1m", "-n", strconv.Itoa(cmp.Or(a.requests, len(a.want), 1))})
	err := cmd.ExecuteContext(t.Context())

	server.Close()
	require.Equal(t, a.want, got.seen, "%v", err)
	if a.fails != "" {
		require.ErrorContains(t, err, a.fails)
		return
	}
	require.NoError(t, err)
	require.Contains(t, stderr.String(), a.says)
	require.Equal(t, a.says != "", strings.Contains(stderr.String(), "warning:"), stderr.String())
}

func TestTextArrivesAsItIsWritten(t *testing.T) {
	checkArrivals(t, map[string]arrival{
		"numbers in headers": {file: `steps: [{path: /, headers: {X-Zip: 01234, X-Api-Version: 1.10}}]`,
			want: []string{"/ X-Api-Version: 1.10 X-Zip: 01234"}},
		"other scalars": {
			file: `mix: [{headers: {X-A: 0x1F, X-B: 1_000, X-C: +1, X-D: 1e3, X-E: True, X-F: null, X-G: .inf, ` +
				`X-H: 12345678901234567890123, X-I: !!str 007, X-J: 2026-01-02, X-K: 1:30}, body: 1.50}]`,
			want: []string{"/ X-A: 0x1F X-B: 1_000 X-C: +1 X-D: 1e3 X-E: True X-F: null X-G: .inf " +
				"X-H: 12345678901234567890123 X-I: 007 X-J: 2026-01-02 X-K: 1:30 1.50"}},
		"aliases": {file: "steps:\n- {headers: &h {X-A: &n 010}}\n- {headers: {<<: *h, X-B: *n}}",
			want: []string{"/ X-A: 010", "/ X-A: 010 X-B: 010"}},
		"prefix": {file: `{keys: {prefix: 00, count: 1}, mix: [{path: "/{key}"}]}`, want: []string{"/000"}},
		"prefix in JSON": {file: `{keys: {prefix: 'a"\', count: 1}, mix: [{body: '["{key}"]'}]}`,
			want: []string{`/ ["a\"\\0"]`}},
		"escapes in the target": {file: `keys: {count: 1}`, path: "/a%2Fb/%7Bkey%7D/{number}/é",
			want: []string{"/a%2Fb/%7Bkey%7D/0/%C3%A9"}},
		"escapes in a path": {file: `mix: [{path: "/a%2Fb|c"}]`, want: []string{"/a%2Fb|c"}},
		"loose forms": {file: "seed: '4'\nmax_in_flight: 10.0\nsetup:\nmix:\n- body: \"a\\x01b\"\n" +
			"  headers:\n    X-A:\n---\nother: document", want: []string{"/ X-A:  a\x01b"}},
		"binary":     {file: `mix: [{body: !!binary AP8=}]`, want: []string{"/ \x00\xff"}},
		"JSON":       {file: `{"mix": [{"body": "\ud83d\ude00 \/", "path": null}]}`, want: []string{"/ 😀 /"}},
		"empty file": {want: []string{"/"}},
		"wrong key":  {file: `mix: [{pth: /}]`, fails: `did you mean "path"`},
		"wrong type": {file: `seed: many`, fails: "must be a whole number"},
	})
}

func TestRowsAreReadAsPeopleSaveThem(t *testing.T) {
	const file = `steps: [{path: "/u", body: '{"name":"{name}"}'}]`
	gives := func(rows string, names ...string) arrival {
		a := arrival{file: file, rows: rows}
		for _, name := range names {
			a.want = append(a.want, `/u {"name":"`+name+`"}`)
		}
		return a
	}
	total := gives("name;n\nada;1\nTotal;1\n;\n", "ada", "Total")
	total.says = "line 3 of rows.csv looks like a total"
	checkArrivals(t, map[string]arrival{
		"total":                     total,
		"total among the rows":      gives("name;n\nTotal;1\nada;1\n", "Total", "ada"),
		"100,000 rows, above 1 MiB": gives("name,password\n"+strings.Repeat("ada,0123456789abc\n", 100_000), "ada"),
		"CSV UTF-8":                 gives("\ufeffname\r\nJosé\r\n", "José"),
		"UTF-16":                    gives("\xff\xfen\x00a\x00m\x00e\x00\t\x00b\x00\n\x00\xe9\x00\t\x001\x00", "é"),
		"empty rows":                gives("name,city\r\nada,London\r\n,\r\n", "ada", "ada"),
		"semicolons":                gives("name;city\r\nada;London\r\n", "ada"),
		"commas in semicolons":      gives("name;Address (street, zip, city)\nLovelace, Ada;x\n", "Lovelace, Ada"),
		"one column":                gives("name\na;b|c\n", "a;b|c"),
		"old Mac":                   gives("sep=|\rid|name\r1|ada\r2|bob", "ada", "bob"),
		"unused heading":            gives("name,E-mail\nada,ada@example.org\n", "ada"),
		"unused taken headings":     gives(",key,x,x,name,\n1,2,3,4,ada\n", "ada"),
		"title":                     gives("Users\nof May;\n\nid;name\n1;ada\n", "ada"),
		"spaces":                    gives("id, name\n1, \"Lovelace, Ada\"\n2, bob\n", "Lovelace, Ada", "bob"),
		"cells as written":          gives("id,name\n1, 007 \n2,'=1\n3,\" \"\"a\"\"\"\n", " 007 ", "'=1", ` \"a\"`),
		"number kept as text":       gives("name\n=\"007\"\n", "007"),
		"any heading": {rows: "First name,E-mail,Prénom,Имя\na b,c,d,e\n",
			file: `mix: [{path: "/{First name}/{E_mail}", body: '["{e-mail}", "{Prénom}", "{Имя}", "{column_4}"]'}]`,
			want: []string{`/a%20b/c ["c", "d", "e", "e"]`}},
		"placeholder in other case": {file: "keys: {count: 1}\nmix: [{path: '/{key}'}]", rows: "Key\nada\n",
			want: []string{"/key:0"}, says: "{key} is not a column of rows.csv: write {Key}"},
		"declared as data": {file: "send_all_rows: true\nmix: [{path: '/{name}'}]", rows: "name,n\na,2\nb,5\nTotal,7\n",
			want: []string{"/a", "/b", "/Total"}},
		"placeholder and column": {file: "keys: {count: 1}\nmix: [{path: '/{key}/{Key}'}]", rows: "Key\nada\n",
			want: []string{"/key:0/ada"}},

		"other case":      {file: file, rows: "Name\nada\n", fails: "did you mean {Name}?"},
		"no headings":     {file: file, rows: "ada@example.org,x\nbob,y\n", fails: "first line must name the columns"},
		"too many cells":  {file: file, rows: "name\nada\n\n1,5\n", fails: "more cells in line 4"},
		"too few cells":   {file: file, rows: "name,b\nada,1\nTotal\n", fails: "only 1 of 2 cells in line 3"},
		"open quote":      {file: file, rows: "name\n\"ada\nbob\n", fails: "a quote in line 2"},
		"workbook":        {file: file, rows: "PK\x03\x04", fails: "is a workbook (.xlsx): save it as CSV"},
		"Windows-1252":    {file: file, rows: "name\r\nJos\xe9\r\n", fails: "rows.csv is not UTF-8, but perhaps"},
		"UTF-16, no mark": {file: file, rows: "n\x00a\x00m\x00e\x00", fails: "without a byte order mark"},
		"Shift JIS":       {file: file, rows: "name\n\x8e\x52\x93\x63\x81\x40\n", fails: "is not UTF-8"},
		"units": {file: `mix: [{path: "/q?w={w}&p={p}"}]`, rows: "name,w,p\n,kg,EUR\nfig,2,1.50\npear,7,2.25\n",
			fails: "line 2 has text among the numbers of {w}"},
		"sum":           {file: file, rows: "name,n\nada,2\nbob,5\nTotal,7\n", fails: "line 4 has the sum of {n}"},
		"taken heading": {file: `mix: [{path: "/{key}"}]`, rows: "key\n1\n", fails: "rename the column"},
	})
}

func TestACellNeverChangesTheStructureOfJSON(t *testing.T) {
	const bare = `steps: [{path: /, body: '{"q": {q}}'}]`
	const quote = "q\n\"a\"\", \"\"b\"\n"
	checkArrivals(t, map[string]arrival{
		"values": {file: bare, rows: "q\n-1.5\ntrue\n\"[1,2]\"\n",
			want: []string{`/ {"q": -1.5}`, `/ {"q": true}`, `/ {"q": [1,2]}`}},
		"decimal comma": {file: bare, rows: "q\n\"1,5\"\n007\n", fails: "no JSON value in line 2 for {q}"},
		"leading zeros": {file: bare, rows: "q\n1\n007\n", fails: "line 3 for {q}, which steps[0].body has"},
		"another field": {file: bare, rows: "q\n\"1, \"\"admin\"\": true\"\n", fails: "no JSON value in line 2"},
		"empty cell":    {file: bare, rows: "q,b\n,1\n", fails: "no JSON value in line 2"},
		"parts of a number": {file: `mix: [{body: '[{a}.{b}, {a}00]'}]`, rows: "a,b\n1,05\n",
			want: []string{"/ [1.05, 100]"}},
		"wrong part": {file: `mix: [{body: '[{a}.{b}]'}]`, rows: "a;b\n1;0,5\n", fails: "line 2 for {a}.{b}"},
		"JSON Lines": {file: `mix: [{body: '["{q}"] ["{q}"]'}]`, rows: quote,
			want: []string{`/ ["a\", \"b"] ["a\", \"b"]`}},
		"declared JSON": {file: `mix: [{headers: {Content-Type: application/json}, body: '"{q}"'}]`, rows: quote,
			want: []string{`/ "a\", \"b"`}},
		"comma too many": {file: `mix: [{body: '{"a": "{q}",}'}]`, rows: quote, want: []string{`/ {"a": "a\", \"b",}`}},
		"no-break space": {file: "mix: [{body: '[{\u00a0\"a\": \"{q}\"}]'}]", rows: quote,
			want: []string{"/ [{\u00a0" + `"a": "a\", \"b"}]`}},
		"array with a comment": {file: `mix: [{body: '["a", [1], {q}] // b'}]`, rows: "q\n\"1,5\"\n",
			fails: "no JSON value in line 2"},
		"fields from a cell": {file: `mix: [{body: '{"a": ["{q}"], {more}}'}]`, rows: "q;more\n\\;\"\"\"b\"\": 1\"\n",
			want: []string{`/ {"a": ["\\"], "b": 1}`}},
		"not JSON": {file: `mix: [{body: '[log] "{q}"'}]`, rows: quote, want: []string{`/ [log] "a", "b"`}},
		"whole body": {file: `mix: [{headers: {Content-Type: application/json}, body: '{q}'}]`, rows: quote,
			want: []string{`/ a", "b`}},
		"captured number": {file: `steps: [{headers: {To: "7"}, capture: {q: header.Location}}, {body: '[{q}]'}]`,
			want: []string{"/", "/ [7]"}},
		"captured text": {file: `steps: [{headers: {To: "1,2"}, capture: {q: header.Location}}, {body: '[{q}]'}]`,
			want: []string{"/", "/"}, fails: "cannot capture {q}: it is not a JSON value"},
	})
}

func TestBracesOfOtherLanguagesAreKept(t *testing.T) {
	body := func(text, want, says string) arrival {
		file := "mix: [{body: '" + text + "'}]"
		return arrival{file: file, rows: "user\nada\n", want: []string{"/ " + want}, says: says}
	}
	const field = "{user} is sent as it is where it selects a field of GraphQL"
	checkArrivals(t, map[string]arrival{
		"template": body(`{"u":"{{user}}"}`, `{"u":"{{user}}"}`, "{{user}} is sent as it is: write {user}"),
		"template in path and header": {file: `mix: [{path: "/{{key}}/{{other}}", headers: {X-A: "{{key}}"}}]`,
			want: []string{"/{{key}}/{{other}} X-A: {{key}}"}, says: "{{key}} is sent as it is"},
		"GraphQL in JSON": body(`{"query":"{order(by:\"x{user}\"){user}}","variables":{"u":"a{user}"}}`,
			`{"query":"{order(by:\"xada\"){user}}","variables":{"u":"aada"}}`, field),
		"GraphQL alone":     body(`query Q { order {user} }`, `query Q { order {user} }`, field),
		"field from a cell": body(`{"query":"{ order {\n {user} } }"}`, `{"query":"{ order {\n ada } }"}`, ""),
		"search":            body(`{"query":"{user} by {user}"}`, `{"query":"ada by ada"}`, ""),
		"nested JSON":       body(`{"a":{"b":"{user}"}}`, `{"a":{"b":"ada"}}`, ""),
		"whole query": {file: `mix: [{path: /graphql, body: '{"query":"{user}"}'}]`, rows: "user\nada\n",
			want: []string{`/graphql {"query":"ada"}`}, says: "write { user } for the field"},
	})
}

func TestACapturedLocationIsFollowedOnlyOnTheSameTarget(t *testing.T) {
	steps := func(first, path string) string {
		return `steps: [{` + first + `, capture: {loc: header.Location}}, {path: "` + path + `"}]`
	}
	follows := func(location, want string) arrival {
		file := steps(`path: /shop/login, headers: {To: "`+location+`"}`, "{loc}")
		return arrival{file: file, want: []string{"/shop/login", want}}
	}
	var strayed recorder
	other := httptest.NewServer(&strayed)
	defer other.Close()
	refuses := func(location string) arrival {
		a := follows(location, "/shop/login")
		a.fails = "cannot capture {loc}: it leads to another server"
		return a
	}
	checkArrivals(t, map[string]arrival{
		"path":         follows("/orders/7", "/orders/7"),
		"query":        follows("/a%2Fb?x=1&y=a b#top", "/a%2Fb?x=1&y=a%20b"),
		"relative":     follows("orders/7", "/shop/orders/7"),
		"absolute":     follows("http://HOST/orders/7", "/orders/7"),
		"other port":   refuses(other.URL + "/orders/7"),
		"no scheme":    refuses(strings.TrimPrefix(other.URL, "http:") + "/orders/7"),
		"other scheme": refuses("https://HOST/orders/7"),
		"own Host header": {file: steps(`headers: {Host: shop.test, To: "http://HOST/7"}`, "{loc}/items"),
			want: []string{"/", "/7/items"}},
		"after a redirect": {file: "follow_redirects: 1\n" + steps(`path: /moved, headers: {To: "7"}`, "{loc}"),
			requests: 2, want: []string{"/moved", "/shop/orders/", "/shop/orders/7"}},
		"as a segment": {file: steps(`headers: {To: /orders/7}`, "/{loc}"), want: []string{"/", "/%2Forders%2F7"},
			says: `write path: "{loc}" to follow it`},
		"not captured": {file: `mix: [{path: "{key}"}]`, fails: "must start with /"},
	})
	require.Empty(t, strayed.seen)
}
