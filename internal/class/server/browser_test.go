package server

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

const chromium = "/usr/bin/chromium"

// browser is a headless Chromium, controlled through a pair of pipes: DevTools messages as JSON, each followed by a
// zero byte.
type browser struct {
	t       *testing.T
	out     *os.File
	session string
	changed chan struct{} // a message has arrived

	mu       sync.Mutex
	next     int
	answers  map[int]message
	problems []string // errors in the browser's console
	dialogs  []string // the types of those that pages have opened
	agrees   bool     // the answer to confirm()
}

type message struct {
	ID        int             `json:"id,omitempty"`
	Method    string          `json:"method,omitempty"`
	SessionID string          `json:"sessionId,omitempty"`
	Params    json.RawMessage `json:"params,omitempty"`
	Result    json.RawMessage `json:"result,omitempty"`
	Error     json.RawMessage `json:"error,omitempty"`
}

func openBrowser(t *testing.T) *browser {
	t.Helper()
	if _, err := os.Stat(chromium); err != nil {
		t.Skip("there is no " + chromium)
	}
	toRead, toWrite, err := os.Pipe()
	require.NoError(t, err)
	fromRead, fromWrite, err := os.Pipe()
	require.NoError(t, err)
	// The sandbox needs a user other than root. The server has its own certificate, which other tests cover.
	cmd := exec.Command(chromium, "--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--ignore-certificate-errors",
		"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic",
		"--host-resolver-rules=MAP class.test 127.0.0.1", "--user-data-dir="+t.TempDir(),
		"--process-per-site", "--remote-debugging-pipe", "about:blank")
	cmd.Env = privateFolders(t)
	cmd.ExtraFiles = []*os.File{toRead, fromWrite}
	// Its child processes write to the profile, so they must end before that is removed. They inherit this pipe, and
	// Wait returns when the last one has closed it.
	cmd.Stderr = io.Discard
	cmd.WaitDelay = time.Minute
	stoppable.Group(cmd)
	require.NoError(t, cmd.Start())
	require.NoError(t, toRead.Close())
	require.NoError(t, fromWrite.Close())
	b := &browser{t: t, out: toWrite, answers: map[int]message{}, changed: make(chan struct{}, 1)}
	read := make(chan struct{})
	go func() {
		defer close(read)
		b.read(bufio.NewReader(fromRead))
	}()
	t.Cleanup(func() {
		_ = toWrite.Close()
		_ = stoppable.Signal(cmd, syscall.SIGKILL)
		_ = cmd.Wait()
		_ = fromRead.Close()
		<-read
	})
	b.newTab(false)
	return b
}

// tab is a page of the browser.
type tab struct{ target, session string }

// newTab opens a tab, which receives the next commands. One in a window of its own stays visible.
func (b *browser) newTab(hasOwnWindow bool) tab {
	b.session = ""
	var target struct{ TargetID string }
	options := map[string]any{"url": "about:blank"}
	if hasOwnWindow {
		options["newWindow"] = true
	}
	b.call("Target.createTarget", options, &target)
	var attached struct{ SessionID string }
	b.call("Target.attachToTarget", map[string]any{"targetId": target.TargetID, "flatten": true}, &attached)
	b.session = attached.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log", "Network"} {
		b.call(domain+".enable", nil, nil)
	}
	return tab{target.TargetID, b.session}
}

// closeTab closes a tab, and goes back to the one with a session.
func (b *browser) closeTab(old tab, session string) {
	b.session = ""
	b.call("Target.closeTarget", map[string]any{"targetId": old.target}, nil)
	b.session = session
	b.call("Page.bringToFront", nil, nil)
}

// answerDialog lets a page be left, and answers a question as b.agrees does. The caller holds b.mu.
func (b *browser) answerDialog(opening message) {
	var dialog struct{ Type string }
	_ = json.Unmarshal(opening.Params, &dialog) // an empty type fails the test that expects another
	b.dialogs = append(b.dialogs, dialog.Type)
	b.next++
	const answer = `{"id":%d,"sessionId":%q,"method":"Page.handleJavaScriptDialog","params":{"accept":%t}}` + "\x00"
	_, _ = fmt.Fprintf(b.out, answer, b.next, opening.SessionID, b.agrees || dialog.Type == "beforeunload")
}

// takeDialogs returns the types of the dialogs since the last call, and sets the answer to further questions.
func (b *browser) takeDialogs(agrees bool) (types []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	types, b.dialogs, b.agrees = b.dialogs, nil, agrees
	return types
}

// privateFolders returns an environment in which Chromium leaves nothing in the user's home or temporary folder.
func privateFolders(t *testing.T) []string {
	folder, err := os.MkdirTemp("", "browser") //nolint:usetesting // the path of a socket must be short
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(folder)) })

	env := os.Environ()
	for _, name := range []string{"HOME", "TMPDIR", "XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"} {
		env = append(env, name+"="+folder)
	}
	return env
}

func (b *browser) read(r *bufio.Reader) {
	withoutContent := map[string]bool{} // by the ID of a request
	for {
		text, err := r.ReadBytes(0)
		if err != nil {
			return
		}
		var m message
		if json.Unmarshal(text[:len(text)-1], &m) != nil {
			continue
		}
		var request struct {
			RequestID string
			Response  struct{ Status int }
		}
		_ = json.Unmarshal(m.Params, &request) // most messages are about no request
		b.mu.Lock()
		switch {
		case m.ID != 0:
			b.answers[m.ID] = m
		case m.Method == "Page.javascriptDialogOpening":
			b.answerDialog(m)
		case strings.Contains(string(m.Params), "ERR_NETWORK_CHANGED"), strings.Contains(string(m.Params), "ERR_SOCKET_NOT_CONNECTED"):
			// If another test creates or removes a network on this machine, Chromium drops all connections. The page
			// then reconnects.
		case strings.Contains(string(m.Params), `"type":"Document","errorText":"net::ERR_ABORTED"`):
			// In that case, open may also abort a page to load it again.
		case m.Method == "Network.responseReceived" && request.Response.Status == http.StatusNoContent:
			withoutContent[request.RequestID] = true
		case m.Method == "Network.loadingFailed" && withoutContent[request.RequestID]:
			// Chromium reports a response without content as aborted.
		case m.Method == "Runtime.exceptionThrown", m.Method == "Log.entryAdded", m.Method == "Network.loadingFailed":
			b.problems = append(b.problems, m.Method+" "+string(m.Params))
		case m.Method == "Runtime.consoleAPICalled":
			b.problems = append(b.problems, string(m.Params))
		case m.Method == "Network.requestWillBeSent":
			var sent struct{ Request struct{ URL string } }
			if json.Unmarshal(m.Params, &sent) == nil && !strings.Contains(sent.Request.URL, "://127.0.0.1:") && !strings.HasPrefix(sent.Request.URL, "about:") &&
				!strings.HasPrefix(sent.Request.URL, "data:") { // Chromium's own page for a dropped connection has pictures
				b.problems = append(b.problems, "asks elsewhere: "+sent.Request.URL)
			}
		}
		b.mu.Unlock()
		select {
		case b.changed <- struct{}{}:
		default:
		}
	}
}

func (b *browser) call(method string, params, into any) {
	b.t.Helper()
	answer := b.ask(method, params)
	require.Empty(b.t, string(answer.Error), method)
	if into != nil {
		require.NoError(b.t, json.Unmarshal(answer.Result, into))
	}
}

// ask sends a command to the browser and returns the answer, which may be an error.
func (b *browser) ask(method string, params any) message {
	b.t.Helper()
	if params == nil {
		params = struct{}{}
	}
	text, err := json.Marshal(params)
	require.NoError(b.t, err)
	b.mu.Lock()
	b.next++
	id := b.next
	b.mu.Unlock()
	m, err := json.Marshal(message{ID: id, Method: method, SessionID: b.session, Params: text})
	require.NoError(b.t, err)
	_, err = b.out.Write(append(m, 0))
	require.NoError(b.t, err)
	patience := time.After(time.Minute)
	for {
		b.mu.Lock()
		answer, there := b.answers[id]
		b.mu.Unlock()
		if there {
			return answer
		}
		select {
		case <-b.changed:
		case <-patience:
			b.t.Fatalf("the browser does not answer %s", method)
		}
	}
}

// value evaluates an expression in the page.
func (b *browser) value(expression string) string {
	b.t.Helper()
	var out struct {
		Result struct {
			Value any
		}
		ExceptionDetails json.RawMessage
	}
	answer := b.ask("Runtime.evaluate", map[string]any{"expression": expression, "returnByValue": true})
	if len(answer.Error) > 0 || json.Unmarshal(answer.Result, &out) != nil || len(out.ExceptionDetails) > 0 {
		return "" // the browser is navigating to another page
	}
	return fmt.Sprint(out.Result.Value)
}

// open loads a page until an expression has a value there. It loads the page again if that fails, because Chromium
// drops its connections when other tests change the networks of this machine.
func (b *browser) open(url, expression, want string) {
	b.t.Helper()
	for range 5 {
		b.call("Page.navigate", map[string]any{"url": "about:blank"}, nil)
		b.call("Page.navigate", map[string]any{"url": url}, nil)
		for end := time.Now().Add(15 * time.Second); time.Now().Before(end); {
			if b.value(expression) == want {
				return
			}
			select {
			case <-b.changed:
			case <-time.After(50 * time.Millisecond):
			}
		}
	}
	b.t.Fatalf("%s never became %q at %s; seen: %v; page: %s", expression, want, url, b.seen(), b.value("document.documentElement.outerHTML"))
}

// until waits until an expression has a value in the page.
func (b *browser) until(expression, want string) {
	b.t.Helper()
	for end := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		got := b.value(expression)
		if got == want {
			return
		}
		if time.Now().After(end) {
			b.t.Fatalf("%s is %q, and should become %q; the page has: %.1500s", expression, got, want,
				b.value("document.body.innerText"))
		}
	}
}

func (b *browser) seen() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return append([]string{}, b.problems...)
}

func TestThePageInABrowserIsLiveAndSilent(t *testing.T) {
	r := serve(t, nil)
	ada := r.join("Ada <img src=x onerror=alert(1)>")
	b := openBrowser(t)
	link := client.Link{Server: r.link.Server, Token: r.tokens.Instructor, Pin: r.link.Pin}
	b.open(link.String("/"), `document.querySelector("#state")?.dataset.live`, "yes")

	b.until(`document.querySelector("h1")?.textContent`, "Systems <b>101</b>")
	b.until(`document.querySelector("#roster tbody th")?.textContent`, "Ada <img src=x onerror=alert(1)>")
	require.Equal(t, r.link.Server+"/", b.value("location.href"), "the token is gone from the address")
	require.NotContains(t, b.value("document.cookie"), "class", "scripts do not see the ticket")

	// Changes appear without a reload.
	b.value(`window.stays = "yes"`)
	_, err := ada.Submit(t.Context(), ada.ID, work(t, 5))
	require.NoError(t, err)
	grace := r.join("Grace")
	b.until(`document.querySelector("#students").textContent`, "2")
	b.until(`document.querySelector("#submissions").textContent`, "1")
	b.until(`document.querySelector("tr[data-student='`+ada.ID+`'] .lab progress")?.value`, "1")
	b.until(`document.querySelector("#hardest tbody th")?.textContent`, "share")
	// The selected sort order survives updates.
	b.value(`document.querySelector("#roster [data-column=points] button").click()`)
	b.until(`document.querySelector("#roster tbody th").textContent.slice(0, 3)`, "Ada")
	better := work(t, 5)
	better.Exercises["eject"] = better.Exercises["share"]
	better.Evidence = nil
	_, err = grace.Submit(t.Context(), grace.ID, better)
	require.NoError(t, err)
	b.until(`document.querySelector("#roster tbody th").textContent`, "Grace")
	require.Equal(t, "yes", b.value("window.stays"), "the page was never loaded anew")
	require.Empty(t, b.seen(), "nothing is in the console, and nothing was asked of others")

	// The content security policy blocks what the page must not do.
	b.value(`{ const s = document.createElement("script"); s.textContent = "window.inline = 'ran'"; document.head.append(s); }`)
	require.NotEqual(t, "ran", b.value("window.inline"))
	require.Eventually(t, func() bool { return strings.Contains(strings.Join(b.seen(), " "), "Content Security Policy") }, time.Minute, 50*time.Millisecond,
		"a script in the text is refused, and this test would have seen a problem")
}
