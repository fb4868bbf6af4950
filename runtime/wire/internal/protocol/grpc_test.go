package protocol

import (
	"context"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
)

// recorder keeps what a client sends and receives.
type recorder struct {
	net.Conn
	mu      sync.Mutex
	packets []packet
}

func (r *recorder) add(p packet) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.packets = append(r.packets, p)
}

func (r *recorder) recorded() []packet {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.packets)
}

func (r *recorder) Write(b []byte) (int, error) {
	r.add(client(string(b)))
	return r.Conn.Write(b)
}

func (r *recorder) Read(b []byte) (int, error) {
	n, err := r.Conn.Read(b)
	if n > 0 {
		r.add(server(string(b[:n])))
	}
	return n, err
}

func TestARealGRPCConnection(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	service := grpc.NewServer()
	healthpb.RegisterHealthServer(service, health.NewServer())
	go service.Serve(listener)
	defer service.Stop()
	var r recorder
	r.Conn, err = net.Dial("tcp", listener.Addr().String())
	require.NoError(t, err)
	conn, err := grpc.NewClient("passthrough:///server", grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(context.Context, string) (net.Conn, error) { return &r, nil }))
	require.NoError(t, err)
	defer conn.Close()
	checker := healthpb.NewHealthClient(conn)
	ctx := metadata.AppendToOutgoingContext(t.Context(), "token", secret)
	succeedAndFail := func(ctx context.Context) {
		_, err := checker.Check(ctx, &healthpb.HealthCheckRequest{})
		require.NoError(t, err)
		_, err = checker.Check(ctx, &healthpb.HealthCheckRequest{Service: secret})
		require.Error(t, err)
	}
	const check, watch = "grpc.health.v1.Health/Check", "grpc.health.v1.Health/Watch"

	succeedAndFail(ctx)
	stream, err := checker.Watch(ctx, &healthpb.HealthCheckRequest{})
	require.NoError(t, err)
	_, err = stream.Recv()
	require.NoError(t, err)
	opening := r.recorded()
	require.True(t, claims(http2Protocol, opening[0]))
	require.Equal(t, []string{
		"> " + check + " (grpc)", "< " + check + ": OK", "> " + check + " (grpc)", "< " + check + ": NOT_FOUND",
		"> " + watch + " (grpc) blocking",
	}, transcribe(t, http2Protocol, opening))

	// Each deadline is a new entry of the header table, so the client soon has to send the method's name again.
	const rounds = 200
	for i := range rounds {
		ctx, cancel := context.WithTimeout(ctx, time.Duration(1+i)*time.Minute)
		succeedAndFail(ctx)
		cancel()
	}
	later := r.recorded()[len(opening):]
	later = later[slices.IndexFunc(later, func(p packet) bool { return p.fromClient && claims(http2Protocol, p) }):]
	lines := transcribe(t, http2Protocol, later)
	require.Len(t, lines, 4*rounds)
	name := unknownOperation
	require.Contains(t, lines[0], name)
	for i, call := range slices.Collect(slices.Chunk(lines, 2)) {
		if call[0] == "> "+check+" (grpc)" {
			name = check
		}
		require.Equal(t, []string{"> " + name + " (grpc)", "< " + name + []string{": answered", ": not OK"}[i%2]}, call)
	}
	require.Equal(t, check, name)
}
