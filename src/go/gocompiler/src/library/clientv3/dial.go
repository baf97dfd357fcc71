package clientv3

import (
	"context"

	"google.golang.org/grpc/grpclog"
)

func SetLogger(l grpclog.LoggerV2) { grpclog.SetLoggerV2(l) }

// waitForConnection implements grpc.WithBlock, which the client of etcd 3.7 ignores.
func (c *Client) waitForConnection(ctx context.Context) error {
	blocks := false
	for _, option := range c.cfg.DialOptions { // until 3.7
		_, waits := option.(interface{ WaitsForConnection() }) // until 3.7
		blocks = blocks || waits                               // until 3.7
	} // until 3.7
	if !blocks {
		return nil
	}
	if c.cfg.DialTimeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.cfg.DialTimeout)
		defer cancel()
	}
	// Any response shows that a member is listening, even an error.
	responded := make(chan struct{}, len(c.endpoints))
	for _, endpoint := range c.endpoints {
		go func() {
			if _, err := c.Status(ctx, endpoint); err != context.DeadlineExceeded {
				responded <- struct{}{}
			}
		}()
	}
	select {
	case <-responded:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
