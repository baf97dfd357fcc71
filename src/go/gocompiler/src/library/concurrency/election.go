package concurrency

import (
	"context"
	"errors"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	v3 "go.etcd.io/etcd/client/v3"
)

var (
	ErrElectionNotLeader = errors.New("election: not leader")
	ErrElectionNoLeader  = errors.New("election: no leader")
)

// Election: whoever made the oldest key leads, and its value is what was proclaimed.
type Election struct {
	session       *Session
	keyPrefix     string
	leaderKey     string
	leaderRev     int64
	leaderSession *Session
	hdr           *pb.ResponseHeader
}

func NewElection(s *Session, pfx string) *Election {
	return &Election{session: s, keyPrefix: pfx + "/"}
}

func ResumeElection(s *Session, pfx string, leaderKey string, leaderRev int64) *Election {
	return &Election{keyPrefix: pfx, session: s, leaderKey: leaderKey, leaderRev: leaderRev, leaderSession: s}
}

func (e *Election) Campaign(ctx context.Context, val string) error {
	s, client := e.session, e.session.client
	k := fmt.Sprintf("%s%x", e.keyPrefix, s.Lease())
	txn := client.Txn(ctx).If(v3.Compare(v3.CreateRevision(k), "=", 0))
	txn = txn.Then(v3.OpPut(k, val, v3.WithLease(s.Lease()))).Else(v3.OpGet(k))
	resp, err := txn.Commit()
	if err != nil {
		return err
	}
	e.leaderKey, e.leaderRev, e.leaderSession = k, resp.Header.Revision, s
	if !resp.Succeeded {
		kv := resp.Responses[0].GetResponseRange().Kvs[0]
		e.leaderRev = kv.CreateRevision
		if string(kv.Value) != val {
			if err = e.Proclaim(ctx, val); err != nil {
				e.Resign(ctx)
				return err
			}
		}
	}
	if _, err = waitDeletes(ctx, client, e.keyPrefix, e.leaderRev-1); err != nil {
		select {
		case <-ctx.Done():
			e.Resign(client.Ctx())
		default:
			e.leaderSession = nil
		}
		return err
	}
	e.hdr = resp.Header
	return nil
}

func (e *Election) Proclaim(ctx context.Context, val string) error {
	if e.leaderSession == nil {
		return ErrElectionNotLeader
	}
	cmp := v3.Compare(v3.CreateRevision(e.leaderKey), "=", e.leaderRev)
	put := v3.OpPut(e.leaderKey, val, v3.WithLease(e.leaderSession.Lease()))
	tresp, err := e.session.client.Txn(ctx).If(cmp).Then(put).Commit()
	if err != nil {
		return err
	}
	if !tresp.Succeeded {
		e.leaderKey = ""
		return ErrElectionNotLeader
	}
	e.hdr = tresp.Header
	return nil
}

func (e *Election) Resign(ctx context.Context) (err error) {
	if e.leaderSession == nil {
		return nil
	}
	cmp := v3.Compare(v3.CreateRevision(e.leaderKey), "=", e.leaderRev)
	resp, err := e.session.client.Txn(ctx).If(cmp).Then(v3.OpDelete(e.leaderKey)).Commit()
	if err == nil {
		e.hdr = resp.Header
	}
	e.leaderKey = ""
	e.leaderSession = nil
	return err
}

func (e *Election) Leader(ctx context.Context) (*v3.GetResponse, error) {
	resp, err := e.session.client.Get(ctx, e.keyPrefix, v3.WithFirstCreate()...)
	if err != nil {
		return nil, err
	}
	if len(resp.Kvs) == 0 {
		return nil, ErrElectionNoLeader
	}
	return resp, nil
}

// observed is what comes of an election.
type observed = *v3.GetResponse // since 3.7
type observed = v3.GetResponse  // until 3.7

func (e *Election) Observe(ctx context.Context) <-chan observed {
	retc := make(chan observed)
	go e.observe(ctx, retc)
	return retc
}

func header(wr v3.WatchResponse) *pb.ResponseHeader { return wr.Header }  // since 3.7
func header(wr v3.WatchResponse) *pb.ResponseHeader { return &wr.Header } // until 3.7

func led(hdr *pb.ResponseHeader, kv *mvccpb.KeyValue) observed {
	resp := v3.GetResponse{Header: hdr, Kvs: []*mvccpb.KeyValue{kv}}
	return &resp // since 3.7
	return resp  // until 3.7
}

// first waits for the first value that anybody proclaims.
func (e *Election) first(ctx context.Context, rev int64) (*pb.ResponseHeader, *mvccpb.KeyValue) {
	cctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for wr := range e.session.client.Watch(cctx, e.keyPrefix, v3.WithRev(rev), v3.WithPrefix()) {
		if wr.Err() != nil {
			return nil, nil
		}
		for _, ev := range wr.Events {
			if ev.Type == mvccpb.PUT {
				hdr := header(wr)
				hdr.Revision = ev.Kv.ModRevision
				return hdr, ev.Kv
			}
		}
	}
	return nil, nil
}

func (e *Election) observe(ctx context.Context, ch chan<- observed) {
	client := e.session.client
	defer close(ch)
	for {
		resp, err := client.Get(ctx, e.keyPrefix, v3.WithFirstCreate()...)
		if err != nil {
			return
		}
		hdr := resp.Header
		var kv *mvccpb.KeyValue
		if len(resp.Kvs) > 0 {
			kv = resp.Kvs[0]
		} else if hdr, kv = e.first(ctx, resp.Header.Revision); kv == nil {
			return
		}
		select {
		case ch <- led(hdr, kv):
		case <-ctx.Done():
			return
		}
		if !e.follow(ctx, resp, string(kv.Key), hdr.Revision+1, ch) {
			return
		}
	}
}

// follow passes on what a leader proclaims until its key is gone.
func (e *Election) follow(ctx context.Context, resp *v3.GetResponse, key string, rev int64, ch chan<- observed) bool {
	cctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for wr := range e.session.client.Watch(cctx, key, v3.WithRev(rev)) {
		for _, ev := range wr.Events {
			if ev.Type == mvccpb.DELETE {
				return true
			}
			select {
			case ch <- led(header(wr), ev.Kv):
			case <-cctx.Done():
				return false
			}
		}
	}
	return false
}

func (e *Election) Key() string                { return e.leaderKey }
func (e *Election) Rev() int64                 { return e.leaderRev }
func (e *Election) Header() *pb.ResponseHeader { return e.hdr }
