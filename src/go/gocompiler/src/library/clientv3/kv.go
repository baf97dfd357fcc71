package clientv3

import (
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes" // since 3.7
)

type (
	CompactResponse pb.CompactionResponse
	PutResponse     pb.PutResponse
	GetResponse     pb.RangeResponse
	DeleteResponse  pb.DeleteRangeResponse
	TxnResponse     pb.TxnResponse
)

type KV interface {
	Put(ctx context.Context, key, val string, opts ...OpOption) (*PutResponse, error)
	Get(ctx context.Context, key string, opts ...OpOption) (*GetResponse, error)
	GetStream(ctx context.Context, key string, opts ...OpOption) (GetStreamChan, error) // since 3.7
	Delete(ctx context.Context, key string, opts ...OpOption) (*DeleteResponse, error)
	Compact(ctx context.Context, rev int64, opts ...CompactOption) (*CompactResponse, error)
	Do(ctx context.Context, op Op) (OpResponse, error)
	Txn(ctx context.Context) Txn
}

type OpResponse struct {
	put *PutResponse
	get *GetResponse
	del *DeleteResponse
	txn *TxnResponse
}

func (op OpResponse) Put() *PutResponse    { return op.put }
func (op OpResponse) Get() *GetResponse    { return op.get }
func (op OpResponse) Del() *DeleteResponse { return op.del }
func (op OpResponse) Txn() *TxnResponse    { return op.txn }

func (resp *PutResponse) OpResponse() OpResponse    { return OpResponse{put: resp} }
func (resp *GetResponse) OpResponse() OpResponse    { return OpResponse{get: resp} }
func (resp *DeleteResponse) OpResponse() OpResponse { return OpResponse{del: resp} }
func (resp *TxnResponse) OpResponse() OpResponse    { return OpResponse{txn: resp} }

type kv struct{ c *Client }

func NewKV(c *Client) KV { return &kv{c} }

func (kv *kv) Put(ctx context.Context, key, val string, opts ...OpOption) (*PutResponse, error) {
	r, err := kv.Do(ctx, OpPut(key, val, opts...))
	return r.put, err
}

func (kv *kv) Get(ctx context.Context, key string, opts ...OpOption) (*GetResponse, error) {
	r, err := kv.Do(ctx, OpGet(key, opts...))
	return r.get, err
}

func (kv *kv) Delete(ctx context.Context, key string, opts ...OpOption) (*DeleteResponse, error) {
	r, err := kv.Do(ctx, OpDelete(key, opts...))
	return r.del, err
}

type CompactOp struct {
	revision int64
	physical bool
}

type CompactOption func(*CompactOp)

func WithCompactPhysical() CompactOption { return func(op *CompactOp) { op.physical = true } }

func (kv *kv) Compact(ctx context.Context, rev int64, opts ...CompactOption) (*CompactResponse, error) {
	op := CompactOp{revision: rev}
	for _, opt := range opts {
		opt(&op)
	}
	resp := &pb.CompactionResponse{}
	r := &pb.CompactionRequest{Revision: op.revision, Physical: op.physical}
	if err := kv.c.ask(ctx, "kv/compaction", r, resp); err != nil {
		return nil, err
	}
	return (*CompactResponse)(resp), nil
}

func (kv *kv) Txn(ctx context.Context) Txn { return &txn{kv: kv, ctx: ctx} }

func (kv *kv) Do(ctx context.Context, op Op) (OpResponse, error) {
	switch op.t {
	case tRange:
		if !op.IsSortOptionValid() { // since 3.7
			return OpResponse{}, rpctypes.ErrInvalidSortOption // since 3.7
		} // since 3.7
		resp := &pb.RangeResponse{}
		if err := kv.c.ask(ctx, "kv/range", op.toRangeRequest(), resp); err != nil {
			return OpResponse{}, err
		}
		return OpResponse{get: (*GetResponse)(resp)}, nil
	case tPut:
		resp := &pb.PutResponse{}
		if err := kv.c.ask(ctx, "kv/put", op.toPutRequest(), resp); err != nil {
			return OpResponse{}, err
		}
		return OpResponse{put: (*PutResponse)(resp)}, nil
	case tDeleteRange:
		resp := &pb.DeleteRangeResponse{}
		if err := kv.c.ask(ctx, "kv/deleterange", op.toDeleteRequest(), resp); err != nil {
			return OpResponse{}, err
		}
		return OpResponse{del: (*DeleteResponse)(resp)}, nil
	case tTxn:
		resp := &pb.TxnResponse{}
		if err := kv.c.ask(ctx, "kv/txn", op.toTxnRequest(), resp); err != nil {
			return OpResponse{}, err
		}
		return OpResponse{txn: (*TxnResponse)(resp)}, nil
	}
	panic("Unknown op")
}

type Txn interface {
	If(cs ...Cmp) Txn
	Then(ops ...Op) Txn
	Else(ops ...Op) Txn
	Commit() (*TxnResponse, error)
}

type txn struct {
	kv                *kv
	ctx               context.Context
	cif, cthen, celse bool
	op                Op
}

func (txn *txn) If(cs ...Cmp) Txn {
	if txn.cif {
		panic("cannot call If twice!")
	}
	if txn.cthen {
		panic("cannot call If after Then!")
	}
	if txn.celse {
		panic("cannot call If after Else!")
	}
	txn.cif = true
	txn.op.cmps = append(txn.op.cmps, cs...)
	return txn
}

func (txn *txn) Then(ops ...Op) Txn {
	if txn.cthen {
		panic("cannot call Then twice!")
	}
	if txn.celse {
		panic("cannot call Then after Else!")
	}
	txn.cthen = true
	txn.op.thenOps = append(txn.op.thenOps, ops...)
	return txn
}

func (txn *txn) Else(ops ...Op) Txn {
	if txn.celse {
		panic("cannot call Else twice!")
	}
	txn.celse = true
	txn.op.elseOps = append(txn.op.elseOps, ops...)
	return txn
}

func (txn *txn) Commit() (*TxnResponse, error) {
	txn.op.t = tTxn
	r, err := txn.kv.Do(txn.ctx, txn.op)
	return r.txn, err
}
