package node

import (
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

const (
	// keepAlive determines how quickly a broken connection to etcd is detected.
	keepAlive = 2 * time.Second
	// reconnectInterval is the longest time between two attempts to reconnect to etcd. By default, gRPC backs off up to
	// two minutes, so the longer etcd was down, the later clients would notice its return.
	reconnectInterval = 500 * time.Millisecond
)

// followEtcd connects to an etcd that may go away at any time, and reconnects quickly when it returns.
func followEtcd(endpoints []string) (*clientv3.Client, error) {
	often := backoff.Config{BaseDelay: reconnectInterval, Multiplier: 1, Jitter: 0.1, MaxDelay: reconnectInterval}
	client, err := clientv3.New(clientv3.Config{
		Endpoints: endpoints, Logger: zap.NewNop(),
		DialKeepAliveTime: keepAlive, DialKeepAliveTimeout: keepAlive, PermitWithoutStream: true,
		DialOptions: []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{Backoff: often, MinConnectTimeout: keepAlive})},
	})
	if err != nil {
		return nil, fmt.Errorf("connect to etcd: %w", err)
	}
	return client, nil
}
