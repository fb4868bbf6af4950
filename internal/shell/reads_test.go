package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALineOnlyReadsIfEachOfItsCommandsIsKnownTo(t *testing.T) {
	for line, want := range map[string]bool{
		"curl --silent --insecure https://127.0.0.1:20200/hello":         true,
		"for i in $(seq 3); do curl -s 'http://a/b?c' | grep -i x; done": true,
		"ddsctl lab show deadlines gateway.yaml":                         true,
		"curl -s --data '{}' http://a/":                                  false,
		"curl -s '-X' POST http://a/":                                    false,
		"curl $options http://a/":                                        false,
		"curl -s http://a/ > nginx.conf":                                 false,
		"curl -s http://a/; sleep 3":                                     false,
		"echo $(ddsctl fault inject kill web)":                           false,
		"ddsctl lab exec cache varnishadm ban 'req.url ~ .' | head -n 1": false,
		"curl 'unfinished":                                               false,
	} {
		assert.Equal(t, want, OnlyReads(line), line)
	}
}
