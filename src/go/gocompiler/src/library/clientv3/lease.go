package clientv3

import (
	"etcdscope/wire"
	"context"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

type LeaseID int64

const NoLease LeaseID = 0

type LeaseRevokeResponse pb.LeaseRevokeResponse

type LeaseGrantResponse struct {
	*pb.ResponseHeader
	ID    LeaseID
	TTL   int64
	Error string
}

type LeaseKeepAliveResponse struct {
	*pb.ResponseHeader
	ID  LeaseID
	TTL int64
}

type LeaseTimeToLiveResponse struct {
	*pb.ResponseHeader
	ID         LeaseID  `json:"id"`
	TTL        int64    `json:"ttl"`
	GrantedTTL int64    `json:"granted-ttl"`
	Keys       [][]byte `json:"keys"`
}

type LeaseStatus struct {
	ID LeaseID `json:"id"`
}

type LeaseLeasesResponse struct {
	*pb.ResponseHeader
	Leases []LeaseStatus `json:"leases"`
}

type ErrKeepAliveHalted struct{ Reason error }

func (e ErrKeepAliveHalted) Error() string {
	s := "etcdclient: leases keep alive halted"
	if e.Reason != nil {
		s += ": " + e.Reason.Error()
	}
	return s
}

type LeaseOp struct {
	id           LeaseID
	attachedKeys bool
}

type LeaseOption func(*LeaseOp)

func WithAttachedKeys() LeaseOption { return func(op *LeaseOp) { op.attachedKeys = true } }

type Lease interface {
	Grant(ctx context.Context, ttl int64) (*LeaseGrantResponse, error)
	Revoke(ctx context.Context, id LeaseID) (*LeaseRevokeResponse, error)
	TimeToLive(ctx context.Context, id LeaseID, opts ...LeaseOption) (*LeaseTimeToLiveResponse, error)
	Leases(ctx context.Context) (*LeaseLeasesResponse, error)
	KeepAlive(ctx context.Context, id LeaseID) (<-chan *LeaseKeepAliveResponse, error)
	KeepAliveOnce(ctx context.Context, id LeaseID) (*LeaseKeepAliveResponse, error)
	Close() error
}

// lessor renews all leases of a client up one stream.
type lessor struct {
	c       *Client
	ctx     context.Context
	cancel  context.CancelFunc
	kept    map[LeaseID]*keepAlive
	changed chan struct{}
	halted  chan struct{}
	stream  int
	// Whether the login for the next stream has succeeded.
	hasToken bool
	// When its two loops began to look: for renewals that are due, and for leases given up.
	opened, began time.Time
}

// keepAlive is one lease, and who hears of its renewals.
type keepAlive struct {
	chs            []chan *LeaseKeepAliveResponse
	ctxs           []context.Context
	next, deadline time.Time
	done           chan struct{}
}

func NewLease(c *Client) Lease {
	ctx, cancel := context.WithCancel(context.Background())
	return &lessor{c: c, ctx: ctx, cancel: cancel, kept: map[LeaseID]*keepAlive{},
		changed: make(chan struct{}, 1), halted: make(chan struct{})}
}

func (l *lessor) Close() error {
	l.cancel()
	if !l.began.IsZero() {
		<-l.halted
	}
	return nil
}

func (l *lessor) Grant(ctx context.Context, ttl int64) (*LeaseGrantResponse, error) {
	resp := &pb.LeaseGrantResponse{}
	if err := l.c.ask(ctx, "lease/grant", &pb.LeaseGrantRequest{TTL: ttl}, resp); err != nil {
		return nil, err
	}
	return &LeaseGrantResponse{resp.Header, LeaseID(resp.ID), resp.TTL, resp.Error}, nil
}

func (l *lessor) Revoke(ctx context.Context, id LeaseID) (*LeaseRevokeResponse, error) {
	resp := &pb.LeaseRevokeResponse{}
	if err := l.c.ask(ctx, "lease/revoke", &pb.LeaseRevokeRequest{ID: int64(id)}, resp); err != nil {
		return nil, err
	}
	return (*LeaseRevokeResponse)(resp), nil
}

func (l *lessor) TimeToLive(ctx context.Context, id LeaseID, opts ...LeaseOption) (*LeaseTimeToLiveResponse, error) {
	op := LeaseOp{id: id}
	for _, opt := range opts {
		opt(&op)
	}
	resp := &pb.LeaseTimeToLiveResponse{}
	r := &pb.LeaseTimeToLiveRequest{ID: int64(id), Keys: op.attachedKeys}
	if err := l.c.ask(ctx, "lease/timetolive", r, resp); err != nil {
		return nil, err
	}
	return &LeaseTimeToLiveResponse{resp.Header, LeaseID(resp.ID), resp.TTL, resp.GrantedTTL, resp.Keys}, nil
}

func (l *lessor) Leases(ctx context.Context) (*LeaseLeasesResponse, error) {
	resp := &pb.LeaseLeasesResponse{}
	if err := l.c.ask(ctx, "lease/leases", &pb.LeaseLeasesRequest{}, resp); err != nil {
		return nil, err
	}
	leases := make([]LeaseStatus, len(resp.Leases))
	for i := range resp.Leases {
		leases[i] = LeaseStatus{ID: LeaseID(resp.Leases[i].ID)}
	}
	return &LeaseLeasesResponse{resp.Header, leases}, nil
}

func (l *lessor) KeepAliveOnce(ctx context.Context, id LeaseID) (*LeaseKeepAliveResponse, error) {
	for {
		resp := &pb.LeaseKeepAliveResponse{}
		err := l.c.loginForStream(ctx)
		if err == nil {
			err = l.c.ask(ctx, "lease/keepalive", &pb.LeaseKeepAliveRequest{ID: int64(id)}, resp)
		}
		if isConnectionError(err) {
			continue
		} else if err != nil {
			return nil, err
		}
		r := &LeaseKeepAliveResponse{resp.Header, LeaseID(resp.ID), resp.TTL}
		if r.TTL <= 0 {
			return r, rpctypes.ErrLeaseNotFound
		}
		return r, nil
	}
}

// defaultTTL is how long the first renewal may take where DialTimeout says nothing.
const defaultTTL = 5 * time.Second

func (l *lessor) KeepAlive(ctx context.Context, id LeaseID) (<-chan *LeaseKeepAliveResponse, error) {
	ch := make(chan *LeaseKeepAliveResponse, 16)
	if l.ctx.Err() != nil {
		close(ch)
		return ch, ErrKeepAliveHalted{l.ctx.Err()}
	}
	k, ok := l.kept[id]
	if !ok {
		patience := l.c.cfg.DialTimeout + time.Second
		if patience == time.Second {
			patience = defaultTTL
		}
		k = &keepAlive{next: time.Now(), deadline: time.Now().Add(patience), done: make(chan struct{})}
		l.kept[id] = k
	}
	k.chs, k.ctxs = append(k.chs, ch), append(k.ctxs, ctx)
	if ctx.Done() != nil {
		go l.leave(ctx, id, k, ch)
	}
	if l.began.IsZero() {
		l.began = time.Now()
		go l.run()
	}
	select {
	case l.changed <- struct{}{}:
	default:
	}
	return ch, nil
}

// leave takes out one who doesn't want to hear any more; a lease goes with the last.
func (l *lessor) leave(ctx context.Context, id LeaseID, k *keepAlive, ch chan *LeaseKeepAliveResponse) {
	select {
	case <-k.done:
		return
	case <-ctx.Done():
	}
	for i, own := range k.chs {
		if own == ch {
			close(ch)
			k.chs, k.ctxs = append(k.chs[:i], k.chs[i+1:]...), append(k.ctxs[:i], k.ctxs[i+1:]...)
			break
		}
	}
	if len(k.chs) == 0 && l.kept[id] == k {
		delete(l.kept, id)
		close(k.done)
	}
}

// end closes the channels of a lease that is given up.
func (l *lessor) end(id LeaseID, k *keepAlive) {
	delete(l.kept, id)
	close(k.done)
	for _, ch := range k.chs {
		close(ch)
	}
	k.chs = nil
}

// look is how often the client looks which leases are to be renewed, and how long it waits before
// it opens another stream (retryConnWait).
const look = 500 * time.Millisecond

// renewal is a response, the reason why a stream or its login failed, or neither after a successful login.
type renewal struct {
	resp *pb.LeaseKeepAliveResponse
	why  string
}

// listen hands on what comes down a stream, and why it ended.
func (l *lessor) listen(stream int, to chan<- renewal) {
	for {
		message, _, why := hear(stream)
		r := renewal{&pb.LeaseKeepAliveResponse{}, why}
		wire.Unmarshal([]byte(message), r.resp)
		select {
		case to <- r:
		case <-l.ctx.Done():
			return
		}
		if why != "" {
			return
		}
	}
}

// login gets the token for the next stream, and reports the result.
func (l *lessor) login(to chan<- renewal) {
	var r renewal
	if err := l.c.login(WithRequireLeader(l.ctx)); err != nil {
		r.why = err.Error()
	}
	select {
	case to <- r:
	case <-l.ctx.Done():
	}
}

// tick is how long it is to the first look from now on that finds something due.
func tick(began time.Time, every time.Duration, due time.Time) time.Duration {
	now := time.Now()
	if !due.After(now) {
		due = now.Add(1)
	}
	looks := (due.Sub(began) + every - 1) / every
	return began.Add(looks * every).Sub(now)
}

// run renews leases after a third of their time to live, and gives up those that nobody renewed.
func (l *lessor) run() {
	defer func() {
		if l.ctx.Err() != nil {
			close(l.halted)
			return
		}
		// The fragment that started this goroutine was stopped, but later ones can still use the client.
		for id, k := range l.kept {
			l.end(id, k)
		}
		l.began, l.opened, l.stream = time.Time{}, time.Time{}, 0
	}()
	heard := make(chan renewal)
	l.renew(heard)
	for {
		begin := time.Now()
		renew, end := time.Hour, time.Hour
		for _, k := range l.kept {
			next := k.next.Sub(begin)
			if l.stream != 0 {
				next = tick(l.opened, look, k.next)
			}
			renew = min(renew, max(next, l.opened.Sub(begin), 0))
			end = min(end, tick(l.began, time.Second, k.deadline))
		}
		var due <-chan time.Time
		if len(l.kept) > 0 {
			due = time.After(min(renew, end))
		}
		select {
		case r := <-heard:
			l.take(r)
		case <-due:
			slept := time.Since(begin)
			if slept >= renew {
				l.renew(heard)
			}
			if slept >= end {
				l.giveUp()
			}
		case <-l.changed:
		case <-l.ctx.Done():
			for id, k := range l.kept {
				l.end(id, k)
			}
			if l.stream != 0 {
				hang(l.stream)
			}
			return
		}
	}
}

// renew asks for what is due, up a new stream if the one before has ended.
func (l *lessor) renew(heard chan<- renewal) {
	now := time.Now()
	if l.opened.After(now) {
		return
	}
	for id, k := range l.kept {
		if k.next.After(now) {
			continue
		}
		if l.stream == 0 && l.c.hasPassword() && !l.hasToken {
			// No renewal is due until the login has ended.
			l.opened = now.Add(24 * time.Hour)
			go l.login(heard)
			return
		}
		request := wire.Marshal(&pb.LeaseKeepAliveRequest{ID: int64(id)})
		if l.stream == 0 {
			l.stream = open("lease/keepalive", l.c.pick(), request, l.c.token, l.c.manner)
			l.opened, l.hasToken = now, false
			go l.listen(l.stream, heard)
		} else {
			send(l.stream, request)
		}
	}
}

func (l *lessor) giveUp() {
	now := time.Now()
	for id, k := range l.kept {
		if k.deadline.Before(now) {
			l.end(id, k)
		}
	}
}

// take hands on a renewal; after the end of a stream the next one waits a moment.
func (l *lessor) take(r renewal) {
	if r.why != "" {
		l.stream, l.opened = 0, time.Now().Add(look)
		if r.why == rpctypes.ErrNoLeader.Error() {
			l.closeRequireLeader()
		}
		return
	}
	if r.resp == nil {
		l.opened, l.hasToken = time.Now(), true
		return
	}
	id := LeaseID(r.resp.ID)
	k, ok := l.kept[id]
	if !ok {
		return
	}
	if r.resp.TTL <= 0 {
		l.end(id, k)
		return
	}
	ttl := time.Duration(r.resp.TTL) * time.Second
	k.next, k.deadline = time.Now().Add(ttl/3), time.Now().Add(ttl)
	for _, ch := range k.chs {
		select {
		case ch <- &LeaseKeepAliveResponse{r.resp.Header, id, r.resp.TTL}:
		default:
		}
	}
}

// closeRequireLeader ends the channels of those who want to hear that there is no leader.
func (l *lessor) closeRequireLeader() {
	for _, k := range l.kept {
		var chs []chan *LeaseKeepAliveResponse
		var ctxs []context.Context
		for i, ctx := range k.ctxs {
			if ctx.Value(leaderKey{}) != nil {
				close(k.chs[i])
				continue
			}
			chs, ctxs = append(chs, k.chs[i]), append(ctxs, ctx)
		}
		k.chs, k.ctxs = chs, ctxs
	}
}

const (
	EventTypeDelete = mvccpb.DELETE
	EventTypePut    = mvccpb.PUT
)
