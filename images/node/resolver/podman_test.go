package resolver

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAFaultMatchesANameInPodmansDomain(t *testing.T) {
	assert.True(t, Fault{Name: "redis-?"}.matches("redis-1.dns.podman."))
	assert.True(t, Fault{Name: "*.podman"}.matches("redis-1.dns.podman."))
	assert.False(t, Fault{Name: "redis-?"}.matches("redis-1.example."))
}

func TestANodeOnPodmanFindsItsNameAmongItsAliases(t *testing.T) {
	aliases := []string{"my-lab-map-worker-12.", "map-worker.", "14a4b39e3e28."}
	assert.Equal(t, "map-worker-12", short("my-lab-map-worker-12.", aliases...))
	assert.Equal(t, "database", short("database.", "db."))
}
