package crashlog_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
)

var (
	served = strings.Repeat("GET /cart 200\n", 30)

	crashes = map[string]struct {
		log  string
		want []string
	}{
		"Python": {
			served + "Traceback (most recent call last):\n" +
				strings.Repeat("  File \"/app/main.py\", line 9, in load\n    load()\n    ~~~~^^\n", 8) +
				"  File \"/app/main.py\", line 4, in port\n    return env['PORT']\nKeyError: 'PORT'\n" +
				strings.Repeat("closing a connection\n", 12),
			[]string{`  File "/app/main.py", line 4, in port`, "    return env['PORT']", "KeyError: 'PORT'"},
		},
		"Node.js": {
			served + "/app/main.js:3\n  cart.add(1);\n       ^\n\nTypeError: cart.add is not a function\n" +
				"    at Object.<anonymous> (/app/main.js:3:8)\n" +
				strings.Repeat("    at Module._load (node:internal/modules/cjs/loader:1104:12)\n", 9) +
				"\nNode.js v20.19.2\n",
			[]string{"/app/main.js:3", "  cart.add(1);", "       ^", "TypeError: cart.add is not a function",
				"    at Object.<anonymous> (/app/main.js:3:8)", "    ... 9 more lines"},
		},
		"Go": {
			served + "panic: assignment to entry in nil map\n\ngoroutine 1 [running]:\n" +
				"main.(*Cart).Add(...)\n\t/app/main.go:12\n" +
				strings.Repeat("main.serve({0x1, 0x2})\n\t/app/main.go:30 +0x2c\n", 6) +
				strings.Repeat("\ngoroutine 7 [select]:\nmain.onError()\n\t/app/main.go:50 +0x1\n", 40),
			[]string{"panic: assignment to entry in nil map", "goroutine 1 [running]:", "main.(*Cart).Add(...)",
				"    /app/main.go:12"},
		},
		"Java": {
			served + "Exception in thread \"main\" java.lang.IllegalStateException: no store\n" +
				strings.Repeat("\tat Main.start(Main.java:20)\n", 30) +
				"Caused by: java.net.ConnectException: Connection refused\n" +
				strings.Repeat("\tat java.base/sun.nio.ch.Net.connect(Net.java:579)\n", 8) +
				"\tat Store.open(Store.java:7)\n\t... 30 more\n",
			[]string{`Exception in thread "main" java.lang.IllegalStateException: no store`,
				"Caused by: java.net.ConnectException: Connection refused", "    at Store.open(Store.java:7)"},
		},
		"nginx": {
			served + "nginx: [emerg] unknown directive \"lisen\" in /etc/nginx/nginx.conf:4\n" +
				strings.Repeat("[notice] 1#1: worker exits\n", 15),
			[]string{`nginx: [emerg] unknown directive "lisen" in /etc/nginx/nginx.conf:4`},
		},
		"a cause, and then its consequence": {
			served + "[ERROR] unknown variable 'prot=1'\n[Note] stopping\n[ERROR] Aborting\n" +
				strings.Repeat("[Note] shutting down a plugin\n", 20),
			[]string{"[ERROR] unknown variable 'prot=1'", "[ERROR] Aborting"},
		},
		"an old error does not hide the last words": {
			"ERROR one request failed\n" + served + "cannot read the configuration\n",
			[]string{"...", "cannot read the configuration"},
		},
		"no error": {served + "the end\n", []string{"GET /cart 200", "the end"}},
	}
)

func TestTheExcerptHasTheError(t *testing.T) {
	for name, crash := range crashes {
		t.Run(name, func(t *testing.T) {
			lines := crashlog.Excerpt(crash.log, 10)
			require.Subset(t, lines, crash.want, strings.Join(lines, "\n"))
		})
	}
}

func TestAShortLogIsKeptWhole(t *testing.T) {
	require.Equal(t, []string{"one", "", "  two"}, crashlog.Excerpt("one\r\n\r\n  two\r\n\r\n", 3))
	require.Empty(t, crashlog.Excerpt("\n", 3))
}

func TestWithRoomForOneLineItIsTheError(t *testing.T) {
	require.Equal(t, []string{"KeyError: 'PORT'"}, crashlog.Excerpt(crashes["Python"].log, 1))
	require.Equal(t, []string{"panic: assignment to entry in nil map"}, crashlog.Excerpt(crashes["Go"].log, 1))
}

func TestAnyMixtureOfLinesFitsTheLimit(t *testing.T) {
	var known []string
	for _, name := range []string{"Python", "Node.js", "Go", "Java"} {
		known = append(known, strings.Split(strings.TrimPrefix(crashes[name].log, served), "\n")...)
	}
	property.Check(t, func(t *rapid.T) {
		log := strings.Join(rapid.SliceOf(rapid.SampledFrom(known)).Draw(t, "lines"), "\n")
		limit := rapid.IntRange(0, 12).Draw(t, "limit")
		require.LessOrEqual(t, len(crashlog.Excerpt(log, limit)), limit)
	})
}
