// since 3.7
package clientv3

import (
	"context"
	"errors"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

type (
	DowngradeResponse pb.DowngradeResponse
	DowngradeAction   pb.DowngradeRequest_DowngradeAction
)

const (
	DowngradeValidate = DowngradeAction(pb.DowngradeRequest_VALIDATE)
	DowngradeEnable   = DowngradeAction(pb.DowngradeRequest_ENABLE)
	DowngradeCancel   = DowngradeAction(pb.DowngradeRequest_CANCEL)
)

func (m *maintenance) Downgrade(ctx context.Context, action DowngradeAction, version string) (*DowngradeResponse, error) {
	if action < DowngradeValidate || action > DowngradeCancel {
		return nil, errors.New("etcdclient: unknown downgrade action")
	}
	resp, r := &pb.DowngradeResponse{}, &pb.DowngradeRequest{Version: version}
	r.Action = pb.DowngradeRequest_DowngradeAction(action)
	if err := m.c.ask(ctx, "maintenance/downgrade", r, resp); err != nil {
		return nil, err
	}
	return (*DowngradeResponse)(resp), nil
}

type SnapshotResponse struct {
	Header   *pb.ResponseHeader
	Snapshot io.ReadCloser
	Version  string
}

func (m *maintenance) SnapshotWithVersion(ctx context.Context) (*SnapshotResponse, error) {
	resp, err := m.snapshot(ctx)
	if err != nil {
		return nil, err
	}
	return &SnapshotResponse{resp.Header, &snapshotReader{ctx, resp.Blob}, resp.Version}, nil
}

type GetStreamChan <-chan RangeStreamResponse

type RangeStreamResponse struct {
	*pb.RangeResponse
	closeErr error
}

func (r *RangeStreamResponse) Err() error { return r.closeErr }

// GetStream reads as Get does; the answer comes in pieces.
func (kv *kv) GetStream(ctx context.Context, key string, opts ...OpOption) (GetStreamChan, error) {
	out := make(chan RangeStreamResponse, 1)
	go func() {
		defer close(out)
		resp, err := kv.Get(ctx, key, opts...)
		out <- RangeStreamResponse{(*pb.RangeResponse)(resp), err}
	}()
	return out, nil
}

func GetStreamToGetResponse(stream GetStreamChan) (*GetResponse, error) {
	resp := &GetResponse{}
	for r := range stream {
		if err := r.Err(); err != nil {
			return nil, err
		}
		resp.Header, resp.More, resp.Count = r.Header, r.More, r.Count
		resp.Kvs = append(resp.Kvs, r.Kvs...)
	}
	return resp, nil
}

func NewOp() *Op { return &Op{key: []byte("")} }

func OpWatch(key string, opts ...OpOption) Op {
	ret := Op{t: tRange, key: []byte(key)}
	ret.applyOpts(opts)
	ret.refuse("watch", ret.leaseID != 0)
	return ret
}

func (op Op) Limit() int64             { return op.limit }
func (op Op) IsSortSet() bool          { return op.sort != nil }
func (op Op) IsOptsWithFromKey() bool  { return op.isOptsWithFromKey }
func (op Op) IsOptsWithPrefix() bool   { return op.isOptsWithPrefix }
func (op Op) IsPrevKV() bool           { return op.prevKV }
func (op Op) IsFragment() bool         { return op.fragment }
func (op Op) IsProgressNotify() bool   { return op.progressNotify }
func (op Op) IsCreatedNotify() bool    { return op.createdNotify }
func (op Op) IsFilterPut() bool        { return op.filterPut }
func (op Op) IsFilterDelete() bool     { return op.filterDelete }

func (op Op) IsSortOptionValid() bool {
	return op.sort == nil || op.sort.Order >= SortNone && op.sort.Order <= SortDescend &&
		op.sort.Target >= SortByKey && op.sort.Target <= SortByValue
}

// WithWatchBufLog writes to the client's log, which nobody sees here.
func WithWatchBufLog() OpOption { return func(op *Op) {} }

// FromCompare makes a comparison of a copy of the message.
func FromCompare(c *pb.Compare) Cmp { return (&Cmp{c}).Clone() }

func (cmp *Cmp) GetCompare() *pb.Compare {
	if cmp.c == nil {
		cmp.c = &pb.Compare{}
	}
	return cmp.c
}

func (cmp *Cmp) Clone() Cmp {
	if cmp.c == nil {
		return Cmp{}
	}
	copied := *cmp.c
	return Cmp{&copied}
}
