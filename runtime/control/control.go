// Package control carries calls between ddsctl on the host and a helper inside a lab, over any byte stream.
//
// The stream is the standard input and output of a `docker exec` that runs `ddsctl node dial` in the helper. That
// process connects it to the helper's unix socket, so a lab never publishes a control port. A helper can serve many
// clients at once. A short command saves that process, and shares the wire's own standard streams: see DialShared.
//
// The helper's side:
//
//	listener, err := control.Listen(control.DefaultSocket)
//	err = control.Serve(ctx, listener, control.Handlers{
//		"wire.inject":   control.Func(agent.inject),    // func(ctx, A) (R, error)
//		"wire.counters": control.Stream(agent.counters), // func(ctx, A, emit func(any) error) error
//	})
//
// The host's side:
//
//	client := control.Dial(ctx, stream)
//	defer client.Close()
//	err := client.Call(ctx, "wire.inject", fault, &state)
//	for item, err := range client.Stream(ctx, "wire.counters", ask) { ... }
//
// Messages are JSON, one per line, with at most MaxMessage bytes. Each side first sends a hello with the version of the
// protocol. The client numbers its calls. Calls run concurrently and end early when their context is done. Streams have
// flow control: the sender pauses after Window unread items, so a slow reader of one stream never delays another call.
package control

// DefaultSocket is the path of a helper's socket. /run is a tmpfs in the helper.
const DefaultSocket = "/run/ddsctl/control.sock"

// Protocol is the name of the protocol in the hello message.
const Protocol = "ddsctl-control"

// Version is the version of the protocol. Two sides with different versions refuse to talk. A helper refuses unknown
// methods and arguments by itself, so increase it only if ddsctl would misread a running helper: for example, if it
// comes to rely on a new field of a reply.
const Version = 1

// MaxMessage is the maximum size of a message in bytes, including the newline. Sending a larger message returns an
// error; receiving one ends the connection.
const MaxMessage = 16 << 20

// Window is the maximum number of items of a stream that may be in transit or unread.
const Window = 64

// maxCalls is the maximum number of open calls and streams per connection.
const maxCalls = 256
