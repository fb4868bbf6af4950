// A BuildKit frontend for `# syntax=`. Its image is the build context, with a label that contains the file "note".
package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"log"
	"net"
	"os"
	"runtime"

	gateway "github.com/moby/buildkit/frontend/gateway/pb"
	"github.com/moby/buildkit/solver/pb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

func main() {
	ctx := context.Background()
	here, there := net.Pipe() // BuildKit is on standard input and output
	go func() { _, _ = os.Stdin.WriteTo(there) }()
	go func() { _, _ = os.Stdout.ReadFrom(there) }()
	bridge := gateway.NewLLBBridgeClient(must(grpc.NewClient("passthrough:buildkit", grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(context.Context, string) (net.Conn, error) { return here, nil }))))

	source := must((&pb.Op{Op: &pb.Op_Source{Source: &pb.SourceOp{Identifier: "local://context"}}}).MarshalVT())
	last := must((&pb.Op{Inputs: []*pb.Input{{Digest: fmt.Sprintf("sha256:%x", sha256.Sum256(source))}}}).MarshalVT())
	result := must(bridge.Solve(ctx, &gateway.SolveRequest{Definition: &pb.Definition{Def: [][]byte{source, last}},
		AllowResultReturn: true, AllowResultArrayRef: true})).GetResult()
	note := must(bridge.ReadFile(ctx, &gateway.ReadFileRequest{Ref: result.GetRef().GetId(), FilePath: "note"})).GetData()
	const config = `{"os":"linux","architecture":%q,"rootfs":{"type":"layers"},"config":{"Labels":{"mark":%q}}}`
	result.Metadata = map[string][]byte{"containerimage.config": fmt.Appendf(nil, config, runtime.GOARCH, note)}
	must(bridge.Return(ctx, &gateway.ReturnRequest{Result: result}))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
