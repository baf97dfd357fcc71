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
	// etcd's client has one gRPC stream for the watches that require a leader, and one for the others.
	shared map[bool]*sharedStream
}

// sharedStream is what the watches on one gRPC stream have in common.
type sharedStream struct {
	endpoints []string
	token     string
	watches   int
}

func NewWatcher(c *Client) Watcher {
	ctx, cancel := context.WithCancel(context.Background())
	return &watcher{c, ctx, cancel, map[int]bool{}, map[bool]*sharedStream{false: {}, true: {}}}
}

func (w *watcher) Close() error { w.cancel(); return nil }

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
	created := make(chan struct{})
	(&watch{w: w, ctx: ctx, request: r, notify: op.createdNotify, out: out, created: created}).start()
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

// watch is one call of Watch.
type watch struct {
	w   *watcher
	ctx context.Context
	// Its start revision advances, so that the watch can be opened again.
	request *pb.WatchCreateRequest
	notify  bool
	out     chan WatchResponse
	// It is closed and set to nil at the first response.
	created chan struct{}
}

// start opens the watch, and passes on its responses in the background.
func (wt *watch) start() {
	stream, err := wt.open(false)
	go func() {
		defer close(wt.out)
		for err == nil && wt.listen(stream) {
			stream, err = wt.open(true)
		}
		if err != nil {
			wt.fail(err)
		}
	}()
}

// open sends the watch's request. A new or reconnected gRPC stream gets a new token first.
func (wt *watch) open(isReconnected bool) (int, error) {
	w, strict := wt.w, wt.ctx.Value(leaderKey{}) != nil
	shared := w.shared[strict]
	if shared.watches == 0 || isReconnected {
		if err := w.c.loginForStream(wt.ctx); err != nil {
			return 0, err
		}
		shared.token = w.c.token
	}
	if shared.watches == 0 {
		shared.endpoints = w.c.pick()
	}
	method := "watch"
	if strict {
		method = "watch/leader"
	}
	stream := open(method, shared.endpoints, wire.Marshal(wt.request), shared.token, w.c.manner)
	w.streams[stream] = strict
	shared.watches++
	return stream, nil
}

// markCreated lets Watch return. It tells whether this is the watch's first response.
func (wt *watch) markCreated() bool {
	if wt.created == nil {
		return false
	}
	close(wt.created)
	wt.created = nil
	return true
}

func (wt *watch) pass(wr WatchResponse) bool {
	select {
	case wt.out <- wr:
		return true
	case <-wt.ctx.Done():
	case <-wt.w.ctx.Done():
	}
	return false
}

func (wt *watch) fail(err error) {
	wt.markCreated()
	if wt.ctx.Err() == nil && wt.w.ctx.Err() == nil {
		wt.pass(closed(err))
	}
}

// listen passes on a stream's responses until it ends. It returns true if the stream was reconnected to a
// member that does not know its token.
func (wt *watch) listen(stream int) (needsToken bool) {
	w, ended := wt.w, make(chan struct{})
	defer close(ended)
	go func() {
		// This also runs if the fragment that started the watch is stopped.
		defer func() {
			w.shared[w.streams[stream]].watches--
			delete(w.streams, stream)
			hang(stream)
		}()
		select {
		case <-wt.ctx.Done():
		case <-w.ctx.Done():
		case <-ended:
		}
	}()
	for wasAccepted := false; ; wasAccepted = true {
		message, code, why := hear(stream)
		if why != "" {
			wt.fail(failure(code, why))
			return false
		}
		resp := &pb.WatchResponse{}
		wire.Unmarshal([]byte(message), resp)
		if resp.Created && resp.Canceled && resp.CancelReason != "" {
			if wasAccepted && w.c.hasPassword() {
				return true
			}
			wt.fail(failure(9, resp.CancelReason))
			return false
		}
		wt.advance(resp)
		if isFirst := wt.markCreated(); resp.Created && !resp.Canceled && !(isFirst && wt.notify) {
			continue
		}
		wr := WatchResponse{CompactRevision: resp.CompactRevision, Canceled: resp.Canceled, Created: resp.Created}
		wr.Header, wr.CancelReason = resp.Header, resp.CancelReason  // since 3.7
		wr.Header, wr.cancelReason = *resp.Header, resp.CancelReason // until 3.7
		wr.Events = make([]*Event, len(resp.Events))
		for i, ev := range resp.Events {
			wr.Events[i] = (*Event)(ev)
		}
		if !wt.pass(wr) || resp.Canceled {
			return false
		}
	}
}

// advance sets the revision from which the watch resumes (serveSubstream).
func (wt *watch) advance(resp *pb.WatchResponse) {
	if count := len(resp.Events); count > 0 {
		wt.request.StartRevision = resp.Events[count-1].Kv.ModRevision + 1
	} else if !resp.Created {
		wt.request.StartRevision = resp.Header.GetRevision()
		wt.request.StartRevision++ // since 3.7
	} else if wt.request.StartRevision == 0 {
		wt.request.StartRevision = resp.Header.GetRevision()
	}
}
