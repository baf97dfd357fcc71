// Package concurrency: sessions, locks, elections and transactional memory, all made of keys,
// leases and watches.
package concurrency

import (
	"context"
	"fmt"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	v3 "go.etcd.io/etcd/client/v3"
)

const defaultSessionTTL = 60

type sessionOptions struct {
	ttl     int
	leaseID v3.LeaseID
	ctx     context.Context
}

type SessionOption func(*sessionOptions)

func WithTTL(ttl int) SessionOption {
	return func(so *sessionOptions) {
		if ttl > 0 {
			so.ttl = ttl
		}
	}
}

func WithLease(leaseID v3.LeaseID) SessionOption {
	return func(so *sessionOptions) { so.leaseID = leaseID }
}

func WithContext(ctx context.Context) SessionOption {
	return func(so *sessionOptions) { so.ctx = ctx }
}

// Session keeps a lease alive for a client.
type Session struct {
	client *v3.Client
	opts   *sessionOptions
	id     v3.LeaseID
	ctx    context.Context
	cancel context.CancelFunc
	donec  <-chan struct{}
}

func NewSession(client *v3.Client, opts ...SessionOption) (*Session, error) {
	ops := &sessionOptions{ttl: defaultSessionTTL, ctx: client.Ctx()}
	for _, opt := range opts {
		opt(ops)
	}
	id := ops.leaseID
	if id == v3.NoLease {
		resp, err := client.Grant(ops.ctx, int64(ops.ttl))
		if err != nil {
			return nil, err
		}
		id = resp.ID
	}
	ctx, cancel := context.WithCancel(ops.ctx)
	keepAlive, err := client.KeepAlive(ctx, id)
	if err != nil || keepAlive == nil {
		cancel()
		return nil, err
	}
	donec := make(chan struct{})
	s := &Session{client: client, opts: ops, id: id, ctx: ctx, cancel: cancel, donec: donec}
	go func() {
		defer cancel() // since 3.7
		defer close(donec)
		for range keepAlive {
			// Answers are taken until there are no more.
		}
	}()
	return s, nil
}

func (s *Session) Client() *v3.Client    { return s.client }
func (s *Session) Lease() v3.LeaseID     { return s.id }
func (s *Session) Done() <-chan struct{} { return s.donec }
func (s *Session) Ctx() context.Context  { return s.ctx } // since 3.7

func (s *Session) Orphan() {
	s.cancel()
	<-s.donec
}

func (s *Session) Close() error {
	s.Orphan()
	ctx, cancel := context.WithTimeout(s.opts.ctx, time.Duration(s.opts.ttl)*time.Second)
	_, err := s.client.Revoke(ctx, s.id)
	cancel()
	return err
}

func waitDelete(ctx context.Context, client *v3.Client, key string, rev int64) error {
	cctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var wr v3.WatchResponse
	for wr = range client.Watch(cctx, key, v3.WithRev(rev)) {
		for _, ev := range wr.Events {
			if ev.Type == mvccpb.DELETE {
				return nil
			}
		}
	}
	if err := wr.Err(); err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return fmt.Errorf("lost watcher waiting for delete")
}

// waitDeletes waits until no key with the prefix is older than a revision.
func waitDeletes(ctx context.Context, client *v3.Client, pfx string, maxCreateRev int64) (*pb.ResponseHeader, error) {
	getOpts := append(v3.WithLastCreate(), v3.WithMaxCreateRev(maxCreateRev))
	for {
		resp, err := client.Get(ctx, pfx, getOpts...)
		if err != nil {
			return nil, err
		}
		if len(resp.Kvs) == 0 {
			return resp.Header, nil
		}
		if err = waitDelete(ctx, client, string(resp.Kvs[0].Key), resp.Header.Revision); err != nil {
			return nil, err
		}
	}
}
