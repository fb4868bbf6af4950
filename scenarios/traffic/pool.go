package traffic

import (
	"sync"

	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// smallPool is the largest number of connections that requests open one by one. With more, nearly every request
// of a slow workload would pay for a handshake.
const smallPool = 16

// pool keeps a large number of connections open in an open loop, as an application's pool does. It waits for a
// sign that the server keeps connections, because one that does not would block on each unused one.
type pool struct {
	fill chan struct{} // closed when connections are to be opened in advance
	once sync.Once
}

// observe takes the result of a request on a connection.
func (p *pool) observe(conn protocol.Conn, err error) {
	if err != nil && (protocol.Broken(err) || protocol.KindOf(err) == protocol.KindTimeout) {
		return
	}
	if c, ok := conn.(interface{ KeptAlive() bool }); !ok || c.KeptAlive() {
		p.once.Do(func() { close(p.fill) })
	}
}
