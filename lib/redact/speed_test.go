package redact_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/shirou/gopsutil/v4/process"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/redact"
)

func randomText(random *rand.ChaCha8, size int) string {
	data := make([]byte, size)
	_, _ = random.Read(data) // it never fails
	return base64.RawURLEncoding.EncodeToString(data)
}

// jwts returns tokens whose first 100 bytes are equal.
func jwts(count int) (tokens []string) {
	random, part := rand.NewChaCha8([32]byte{1}), base64.RawURLEncoding.EncodeToString
	for i := range count {
		claims := fmt.Appendf(nil, `{"iss": "https://login.shop.example", "sub": "%d"}`, 100_000+i)
		tokens = append(tokens, part([]byte(`{"alg":"HS256","typ":"JWT"}`))+"."+part(claims)+"."+randomText(random, 32))
	}
	return tokens
}

// randomKeys returns tokens that begin differently, which makes the largest index.
func randomKeys(count int) (tokens []string) {
	random := rand.NewChaCha8([32]byte{2})
	for range count {
		tokens = append(tokens, randomText(random, 32))
	}
	return tokens
}

// logOf returns lines of JSON, each with a token, an escaped URL and nested JSON.
func logOf(tb testing.TB, tokens []string) (lines []string) {
	tb.Helper()
	body := "[" + strings.Repeat(`{"id": 7, "name": "red shoes & socks"}, `, 10) + "{}]"
	for i := range 1000 {
		var line strings.Builder
		encoder := json.NewEncoder(&line)
		encoder.SetEscapeHTML(false)
		require.NoError(tb, encoder.Encode(map[string]string{
			"time": fmt.Sprintf("2027-01-09T03:00:%02d+01:00", i%60), "url": "/search?q=red%20shoes", "body": body,
			"authorization": "Bearer " + tokens[i*7919%len(tokens)],
		}))
		lines = append(lines, line.String())
	}
	return lines
}

// cpuSeconds returns the CPU time of this process, which other programs on the machine do not lengthen.
func cpuSeconds(tb testing.TB) float64 {
	tb.Helper()
	times, err := (&process.Process{Pid: int32(os.Getpid())}).Times()
	require.NoError(tb, err)
	return times.User + times.System
}

func TestEachOfManyTokensIsHiddenAndNoOther(t *testing.T) {
	for _, tokens := range [][]string{jwts(10_100), randomKeys(10_100)} {
		f := knowing(tokens[:10_000]...)
		for _, token := range tokens[:10_000] {
			require.Equal(t, "got xxxxx from", f.Values("got "+token+" from"))
		}
		for _, token := range tokens[10_000:] {
			require.Equal(t, "got "+token+" from", f.Values("got "+token+" from"))
		}
	}
}

func TestTheCostOfALineDoesNotGrowWithTheNumberOfTokens(t *testing.T) {
	costOf := func(tokens []string) float64 {
		f, lines := knowing(tokens...), logOf(t, tokens)
		f.Text("builds the index")

		const longEnough = 0.3 // the system counts CPU time in hundredths of a second
		count, began := 0, cpuSeconds(t)
		for ; cpuSeconds(t)-began < longEnough; count += 100 {
			for i := range 100 {
				f.Text(lines[(count+i)%len(lines)])
			}
		}
		return (cpuSeconds(t) - began) / float64(count)
	}

	require.Less(t, costOf(jwts(10_000)), 4*costOf(jwts(10)))
}

// BenchmarkText filters a log. With a passphrase, the filter must also read each + as a space.
func BenchmarkText(b *testing.B) {
	for _, c := range []struct {
		name           string
		tokens, others []string
	}{
		{"10 JWTs", jwts(10), nil},
		{"10000 JWTs", jwts(10_000), nil},
		{"10000 random keys", randomKeys(10_000), nil},
		{"10000 JWTs and a passphrase", jwts(10_000), []string{"correct horse battery"}},
	} {
		b.Run(c.name, func(b *testing.B) {
			f, lines := redact.Join(knowing(c.tokens...), knowing(c.others...)), logOf(b, c.tokens)
			require.Contains(b, f.Values(lines[0]), `"Bearer xxxxx"`)

			size, began := 0, cpuSeconds(b)
			for i := 0; b.Loop(); i++ {
				size += len(lines[i%len(lines)])
				f.Text(lines[i%len(lines)])
			}
			b.ReportMetric(float64(size)/1e6/(cpuSeconds(b)-began), "MB/cpu-s")
		})
	}
}

// BenchmarkFirstText includes learning the secrets and building their index.
func BenchmarkFirstText(b *testing.B) {
	for name, tokens := range map[string][]string{"10000 JWTs": jwts(10_000), "10000 random keys": randomKeys(10_000)} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			began := cpuSeconds(b)
			for b.Loop() {
				require.Equal(b, redact.Mask, knowing(tokens...).Text(tokens[0]))
			}
			b.ReportMetric((cpuSeconds(b)-began)*1e3/float64(b.N), "cpu-ms/op")
		})
	}
}
