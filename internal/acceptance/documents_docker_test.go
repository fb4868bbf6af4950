//go:build unix

package acceptance

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"math/big"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/labs/code/compose/composetest"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
)

// documentScripts contains a script NAME.txtar for each document with commands to type. The script sets up what the
// document assumes, and then runs the document's own lines.
const documentScripts = "testdata/documents"

// elsewhere lists the beginnings of lines that do not use ddsctl but build, test or measure it.
var elsewhere = regexp.MustCompile(`^(make|go|BENCH_QUICK=1|bench/\S+)( |$)`)

// linesToType returns the lines of a document that readers are supposed to type.
func linesToType(document string) []string {
	var lines []string
	fenced := false
	for line := range strings.Lines(sampleBlock.ReplaceAllString(document, "    $$ $1")) {
		if strings.HasPrefix(line, "```") {
			fenced = !fenced
		}
		typed, indented := strings.CutPrefix(strings.TrimRight(line, "\n"), "    ")
		typed, prompted := strings.CutPrefix(typed, "$ ")
		if indented && !fenced && (prompted || strings.HasPrefix(typed, "ddsctl ")) && !elsewhere.MatchString(typed) {
			lines = append(lines, strings.TrimSpace(remark.ReplaceAllString(typed, "")))
		}
	}
	return lines
}

// drawn matches lines that the live progress display redraws.
var drawn = regexp.MustCompile(`(?m)^ *[⠀-⣿━─▬] ?.*\r?\n`)

// reader simulates a person who types what a document says.
type reader struct {
	t     *testing.T
	lines []string
	// text is the document, with the output of the commands that have been typed.
	text string
	// typed counts how often each line has been typed.
	typed map[string]int
	// own maps words of the document to the reader's own: an address, a file, a tool.
	own []string
	// serving is the class server that runs in another terminal.
	serving *screen
}

// TestEachDocumentWithCommandsHasAScript needs no engine, so `make test` reports what TestDocuments would.
func TestEachDocumentWithCommandsHasAScript(t *testing.T) {
	for _, name := range documents(t) {
		text, err := os.ReadFile(name)
		require.NoError(t, err)

		title := strings.TrimSuffix(filepath.Base(name), ".md")
		if title != "guide" && linesToType(string(text)) != nil {
			require.FileExists(t, filepath.Join(documentScripts, title+".txtar"), name)
		}
	}
}

// TestDocuments types every command line of the README and of docs/ on a terminal, in order. TestLabs covers the
// guides. With -update, it writes the output of the commands and the pictures into the manual.
func TestDocuments(t *testing.T) {
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	docs, err := filepath.Abs(repository + "docs")
	require.NoError(t, err)
	for _, name := range documents(t) {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		lines := linesToType(string(text))
		if len(lines) == 0 || strings.HasSuffix(name, "guide.md") {
			continue
		}
		title := strings.TrimSuffix(filepath.Base(name), ".md")
		t.Run(title, func(t *testing.T) {
			script := filepath.Join(documentScripts, title+".txtar")
			setup, err := os.ReadFile(script)
			require.NoError(t, err, "each document with commands to type needs a script")
			usesShop := strings.Contains(string(setup)+strings.Join(lines, "\n"), "shop")
			var cluster string
			if strings.Contains(string(text), "--runtime kubernetes") {
				cluster = kubetest.Cluster(t)
			}
			r := &reader{t: t, lines: lines, text: string(text), typed: map[string]int{}}
			r.own = []string{"docker compose up -d", "sh by-hand.sh", "docker compose down", "sh down.sh"}
			if compose := composetest.Command(t.Context()); compose != nil {
				r.own = []string{"docker compose", strings.Join(compose, " ")}
			}
			p := params("")
			p.Dir, p.Files = "", []string{script}
			p.Cmds["type"], p.Cmds["own"], p.Cmds["cluster"] = r.types, r.has, etcdCluster
			p.Cmds["omit"], p.Cmds["screen"], p.Cmds["stop-server"] = r.omits, r.captures, r.stopsServing
			addStudent(&p, binary)
			p.Condition = func(name string) (bool, error) { return name == "update" && *update, nil }
			p.Setup = func(env *testscript.Env) error {
				env.Setenv("DOCKER_HOST", client.Address())
				env.Setenv("DDSCTL_NODE_BINARY", binary)
				env.Setenv("KUBECONFIG", cluster)
				env.Setenv("DOCS", docs)
				env.Setenv("HOME", env.WorkDir)
				env.Setenv("XDG_STATE_HOME", filepath.Join(env.WorkDir, "state"))
				env.Setenv("XDG_DATA_HOME", filepath.Join(env.WorkDir, "data"))
				env.Setenv("TERM", "xterm-256color")
				env.Setenv("PAGER", "") // nobody presses its keys
				env.Setenv("LC_ALL", "C.UTF-8")
				env.Defer(func() { // readers remove their own things themselves
					defer leftNothing(t, client, labOf(title))
					if !usesShop {
						return
					}
					down := exec.Command("sh", filepath.Join(documentScripts, "shop", "down.sh"))
					down.Env = append(os.Environ(), "DOCKER_HOST="+client.Address())
					if out, err := down.CombinedOutput(); err != nil {
						t.Errorf("%v: %s", err, out)
					}
					leftNothing(t, client, "shop")
				})
				return provideFiles(env.WorkDir, r.text)
			}
			// A script ends together with the test that it belongs to.
			if t.Run("script", func(t *testing.T) { runScripts(t, p) }) {
				require.Empty(t, r.lines, "the script does not type these lines")
			}
			if *update && !t.Failed() {
				require.NoError(t, os.WriteFile(name, []byte(r.text), 0o644))
			}
		})
	}
}

// labOf returns the lab that a document starts.
func labOf(title string) string {
	switch title {
	case "write-a-lab":
		return exampleName
	case "explore-calls":
		return "tickets-tutorial"
	}
	return "sharded-redis"
}

// shownFile matches a file that a document shows, with its name after the language of the block.
var shownFile = regexp.MustCompile("(?s)```\\w+ ([\\w.-]+)\n(.*?)```")

// provideFiles gives the reader the example project, and the files that the document shows.
func provideFiles(home, document string) error {
	shop := filepath.Join(home, "shop")
	err := errors.Join(os.CopyFS(shop, os.DirFS(exampleProject)),
		os.CopyFS(shop, os.DirFS(filepath.Join(documentScripts, "shop"))))
	for _, file := range shownFile.FindAllStringSubmatch(document, -1) {
		err = errors.Join(err, os.WriteFile(filepath.Join(home, file[1]), []byte(file[2]), 0o644))
	}
	return err
}

// compare checks the sample that the document shows for a line, if there is one, and replaces it with the output.
func (r *reader) compare(ts *testscript.TestScript, line, output string) {
	output = strings.ReplaceAll(padding.ReplaceAllString(output, ""), ts.Getenv("HOME"), "~")
	text, err := withSample(r.text, line, r.typed[line], output)
	ts.Check(err)
	r.text = text
	r.typed[line]++
}

// readerColumns is the width of the reader's terminal.
const readerColumns = 140

var (
	padding  = regexp.MustCompile(`(?m) +$`)
	exitLine = regexp.MustCompile(`exit code \d+\s*$`)
)

// etcdCluster is the script command `cluster`: it starts an etcd cluster with one member that requires the client
// certificate me.pem, and sets MEMBERS to its address.
func etcdCluster(ts *testscript.TestScript, _ bool, _ []string) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	ts.Check(err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	ts.Check(err)
	// A single self-signed certificate serves as authority, server certificate and client certificate.
	template := &x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "everybody"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), BasicConstraintsValid: true, IsCA: true,
		KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	ts.Check(err)
	for name, block := range map[string]*pem.Block{"ca.pem": {Type: "CERTIFICATE", Bytes: certificate}, "me.pem": {Type: "CERTIFICATE", Bytes: certificate},
		"me-key.pem": {Type: "PRIVATE KEY", Bytes: private}} {
		ts.Check(os.WriteFile(ts.MkAbs(name), pem.EncodeToMemory(block), 0o600))
	}
	config := embed.NewConfig()
	config.Dir = ts.MkAbs("etcd")
	config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
	config.ClientTLSInfo = transport.TLSInfo{CertFile: ts.MkAbs("me.pem"), KeyFile: ts.MkAbs("me-key.pem"), TrustedCAFile: ts.MkAbs("ca.pem"), ClientCertAuth: true}
	free := func(scheme string) []url.URL {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		ts.Check(err)
		defer l.Close()
		return []url.URL{{Scheme: scheme, Host: l.Addr().String()}}
	}
	config.ListenClientUrls, config.ListenPeerUrls = free("https"), free("http")
	config.AdvertiseClientUrls, config.AdvertisePeerUrls = config.ListenClientUrls, config.ListenPeerUrls
	config.InitialCluster = config.InitialClusterFromName(config.Name)
	server, err := embed.StartEtcd(config)
	ts.Check(err)
	ts.Defer(server.Close)
	<-server.Server.ReadyNotify()
	ts.Setenv("MEMBERS", config.ListenClientUrls[0].String())
}

// has is the script command `own WORDS MINE`.
func (r *reader) has(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: own WORDS MINE")
	}
	r.own = append(r.own, args...)
}

// omits is the script command `omit`: it leaves out the next line, which is so slow that only `make examples` types it.
func (r *reader) omits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) > 0 || len(r.lines) == 0 {
		ts.Fatalf("usage: omit, before a line of the document")
	}
	r.lines = r.lines[1:]
}

// types is the script command `type [UP-TO]`: it types the next lines of the document, up to and including the one that
// starts with UP-TO.
func (r *reader) types(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) > 1 {
		ts.Fatalf("usage: type [UP-TO]")
	}
	last := len(r.lines) - 1
	if len(args) == 1 {
		last = slices.IndexFunc(r.lines, func(line string) bool { return strings.HasPrefix(line, args[0]) })
		if last < 0 {
			ts.Fatalf("no remaining line of the document starts with %q", args[0])
		}
	}
	lines := r.lines[:last+1]
	r.lines = r.lines[last+1:]
	for _, written := range lines {
		ts.Logf("$ %s", written)
		line := strings.NewReplacer(r.own...).Replace(written)
		if name, value, is := strings.Cut(strings.TrimPrefix(line, "export "), "="); is && strings.HasPrefix(line, "export ") {
			ts.Setenv(name, value)
			continue
		}
		r.compare(ts, written, r.enter(ts, line))
	}
}

// stopsServing is the script command `stop-server`: it ends the class server, if there is one.
func (r *reader) stopsServing(*testscript.TestScript, bool, []string) {
	if r.serving != nil {
		r.serving.press(ctrlC)
		r.serving.end()
		r.serving = nil
	}
}

// graded matches the lines that may end with a negative verdict: readers can be wrong, and so can a simulation on a
// busy machine.
var graded = regexp.MustCompile(
	`^ddsctl (exercise (answer|check)|incident --seed|(design|implement) .* --once|scenario run tests/no-)| --against `)

// asReader gives a command the folder of the script, and all variables that the script has set.
func asReader(ts *testscript.TestScript, cmd *exec.Cmd) *exec.Cmd {
	ts.Check(ts.Exec("sh", "-c", "env -0 >.environment"))
	cmd.Dir = ts.MkAbs(".")
	cmd.Env = strings.FieldsFunc(ts.ReadFile(".environment"), func(r rune) bool { return r == 0 })
	return cmd
}

// enter types a line, and returns its output. Commands that run until the user stops them are stopped, and a class
// is served in another terminal until the next one starts.
func (r *reader) enter(ts *testscript.TestScript, line string) (output string) {
	if strings.HasPrefix(line, "ddsctl class serve") {
		r.stopsServing(ts, false, nil)
	}
	cmd := exec.Command("bash", "-euo", "pipefail", "-c", `trap 'echo "exit code $?"' EXIT`+"\n"+line)
	s := onTerminal(r.t, asReader(ts, cmd), 40, readerColumns)
	shows := func(pattern string, most time.Duration) {
		if !s.shows(pattern, most) {
			ts.Fatalf("%q did not appear:\n%s", pattern, ansi.Strip(s.all()))
		}
	}
	dash := strings.HasPrefix(line, "ddsctl dash") && !strings.Contains(line, "--snapshot")
	switch {
	case strings.HasPrefix(line, "ddsctl class serve"):
		shows(`serving the class at(?s:.*)are (stored )?in|the links of this class were created on another machine`, time.Minute)
		r.serving = s
		if link := regexp.MustCompile(`https://\S+/join#\S+`).FindString(ansi.Strip(s.all())); link != "" {
			ts.Setenv("LINK", link)
		}
		return ""
	case dash:
		shows(`╭ ?[a-z]`, time.Minute) // the box of a node; the panels and the try list are there before any data
		s.press("q")
	case strings.HasPrefix(line, "ddsctl learn"):
		shows(`Enter: continue`, 10*time.Minute) // the lab starts first
		output = s.frame(40, readerColumns)
		s.press("q\r")
	case strings.HasPrefix(line, "ddsctl lecture"):
		shows(`The lab is ready`, 10*time.Minute)
		s.press("qq")
	case strings.HasPrefix(line, "ddsctl incident --seed"):
		shows(`q: quit`, 10*time.Minute)
		output = s.frame(40, readerColumns)
		s.press("q\r")
	}
	shows(`exit code \d+`, 10*time.Minute)
	code := s.end()
	if !dash {
		ts.Logf("%s", drawn.ReplaceAllString(ansi.Strip(s.all()), ""))
	}
	if code != exit.Done && (code != exit.Unmet || !graded.MatchString(line)) {
		ts.Fatalf("exit code %d:\n%s", code, ansi.Strip(s.all()))
	}
	if output == "" && !dash {
		output = exitLine.ReplaceAllString(s.frame(500, readerColumns), "")
	}
	return output
}
