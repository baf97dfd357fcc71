package clientv3

import (
	"context"
	"errors"
	"etcdscope/wire"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

type Event = mvccpb.Event // since 3.7
type Event mvccpb.Event   // until 3.7

func (e *Event) IsCreate() bool { return e.Type == EventTypePut && e.Kv.CreateRevision == e.Kv.ModRevision } // until 3.7
func (e *Event) IsModify() bool { return e.Type == EventTypePut && e.Kv.CreateRevision != e.Kv.ModRevision } // until 3.7

type WatchChan <-chan WatchResponse

type WatchResponse struct {
	Header          *pb.ResponseHeader // since 3.7
	Header          pb.ResponseHeader  // until 3.7
	Events          []*Event
	CompactRevision int64
	Canceled        bool
	Created         bool
	closeErr        error
	CancelReason    string // since 3.7
	cancelReason    string // until 3.7
}

func (wr *WatchResponse) reason() string { return wr.CancelReason } // since 3.7
func (wr *WatchResponse) reason() string { return wr.cancelReason } // until 3.7

func (wr *WatchResponse) Err() error {
	switch {
	case wr.closeErr != nil:
		return wr.closeErr
	case wr.CompactRevision != 0:
		return rpctypes.ErrCompacted
	case wr.Canceled:
		if wr.reason() != "" {
			return failure(9, wr.reason())
		}
		return rpctypes.ErrFutureRev
	}
	return nil
}

func (wr *WatchResponse) IsProgressNotify() bool {
	return len(wr.Events) == 0 && !wr.Canceled && !wr.Created && wr.CompactRevision == 0 && wr.Header.GetRevision() != 0
}

type Watcher interface {
	Watch(ctx context.Context, key string, opts ...OpOption) WatchChan
	RequestProgress(ctx context.Context) error
	Close() error
}

type watcher struct {
	c      *Client
	ctx    context.Context
	cancel context.CancelFunc
	// The open streams, and whether they require a leader.
	streams map[int]bool
	// Where those that do are, and the others: etcd's client has one stream for all.
	places map[bool][]string
}

func NewWatcher(c *Client) Watcher {
	ctx, cancel := context.WithCancel(context.Background())
	return &watcher{c, ctx, cancel, map[int]bool{}, map[bool][]string{}}
}

func (w *watcher) Close() error { w.cancel(); return nil }

// place gives the endpoints in the order in which the watches under way have them.
func (w *watcher) place(strict bool) []string {
	for _, other := range w.streams {
		if other == strict {
			return w.places[strict]
		}
	}
	w.places[strict] = w.c.pick()
	return w.places[strict]
}

// RequestProgress asks how far the watches are that were begun with such a context.
func (w *watcher) RequestProgress(ctx context.Context) error {
	if w.ctx.Err() != nil {
		return errors.New("no stream found for context")
	}
	for stream, strict := range w.streams {
		if strict == (ctx.Value(leaderKey{}) != nil) {
			send(stream, nil)
		}
	}
	return ctx.Err()
}

func (w *watcher) Watch(ctx context.Context, key string, opts ...OpOption) WatchChan {
	op := Op{t: tRange, key: []byte(key)}
	op.applyOpts(opts)
	op.refuse("watch", op.leaseID != 0)
	r := &pb.WatchCreateRequest{Key: op.key, RangeEnd: op.end, StartRevision: op.rev,
		ProgressNotify: op.progressNotify, PrevKv: op.prevKV, Fragment: op.fragment}
	if op.filterPut {
		r.Filters = append(r.Filters, pb.WatchCreateRequest_NOPUT)
	}
	if op.filterDelete {
		r.Filters = append(r.Filters, pb.WatchCreateRequest_NODELETE)
	}
	out := make(chan WatchResponse)
	if w.ctx.Err() != nil {
		close(out)
		return out
	}
	method, strict := "watch", ctx.Value(leaderKey{}) != nil
	if strict {
		method = "watch/leader"
	}
	stream := w.c.open(method, w.place(strict), wire.Marshal(r))
	w.streams[stream] = strict
	created, ended := make(chan struct{}), make(chan struct{})
	go func() {
		select {
		case <-ctx.Done():
		case <-w.ctx.Done():
		case <-ended:
		}
		delete(w.streams, stream)
		hang(stream)
	}()
	go w.listen(ctx, stream, op.createdNotify, out, created, ended)
	select {
	case <-created:
	case <-ctx.Done():
	case <-w.ctx.Done():
	}
	return out
}

// closed is the last that is heard of a watch that failed.
func closed(err error) WatchResponse {
	return WatchResponse{Header: &pb.ResponseHeader{}, Canceled: true, closeErr: err} // since 3.7
	return WatchResponse{Canceled: true, closeErr: err}                               // until 3.7
}

// listen passes on what comes down a stream, until it ends.
func (w *watcher) listen(ctx context.Context, stream int, notify bool, out chan WatchResponse, created, ended chan struct{}) {
	defer close(out)
	defer close(ended)
	begun := false
	pass := func(wr WatchResponse) bool {
		select {
		case out <- wr:
			return true
		case <-ctx.Done():
		case <-w.ctx.Done():
		}
		return false
	}
	for {
		message, code, why := hear(stream)
		if !begun {
			begun = true
			close(created)
		}
		if why != "" {
			if ctx.Err() == nil && w.ctx.Err() == nil {
				pass(closed(failure(code, why)))
			}
			return
		}
		resp := &pb.WatchResponse{}
		wire.Unmarshal([]byte(message), resp)
		if resp.Created && resp.Canceled && resp.CancelReason != "" {
			pass(closed(failure(9, resp.CancelReason)))
			return
		}
		if resp.Created && !notify && !resp.Canceled {
			continue
		}
		wr := WatchResponse{CompactRevision: resp.CompactRevision, Canceled: resp.Canceled, Created: resp.Created}
		wr.Header, wr.CancelReason = resp.Header, resp.CancelReason  // since 3.7
		wr.Header, wr.cancelReason = *resp.Header, resp.CancelReason // until 3.7
		wr.Events = make([]*Event, len(resp.Events))
		for i, ev := range resp.Events {
			wr.Events[i] = (*Event)(ev)
		}
		if !pass(wr) || resp.Canceled {
			return
		}
	}
}
