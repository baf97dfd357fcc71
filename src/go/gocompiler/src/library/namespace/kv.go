// Package namespace: a part of the keys, as if it were all of them.
package namespace

import (
	"context"

	"google.golang.org/grpc/codes" // since 3.7
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

type kvPrefix struct {
	clientv3.KV
	pfx string
}

func NewKV(kv clientv3.KV, prefix string) clientv3.KV { return &kvPrefix{kv, prefix} }

// interval is where a range of keys begins and ends behind a prefix.
func interval(pfx string, key, end []byte) (begin, last []byte) {
	begin = append([]byte(pfx), key...)
	switch {
	case len(end) == 1 && end[0] == 0:
		// To the last key: that is the last one with the prefix.
		return begin, []byte(clientv3.GetPrefixRangeEnd(pfx))
	case len(end) > 0:
		return begin, append([]byte(pfx), end...)
	}
	return begin, nil
}

// isAny tells a range that may begin with no key at all.
func isAny(opts []clientv3.OpOption) bool {
	return clientv3.IsOptsWithFromKey(opts) || clientv3.IsOptsWithPrefix(opts)
}

func (kv *kvPrefix) Put(ctx context.Context, key, val string, opts ...clientv3.OpOption) (*clientv3.PutResponse, error) {
	r, err := kv.Do(ctx, clientv3.OpPut(key, val, opts...))
	return r.Put(), err
}

func (kv *kvPrefix) Get(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	if key == "" && !isAny(opts) {
		return nil, rpctypes.ErrEmptyKey
	}
	r, err := kv.Do(ctx, clientv3.OpGet(key, opts...))
	return r.Get(), err
}

func (kv *kvPrefix) Delete(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.DeleteResponse, error) {
	if key == "" && !isAny(opts) {
		return nil, rpctypes.ErrEmptyKey
	}
	r, err := kv.Do(ctx, clientv3.OpDelete(key, opts...))
	return r.Del(), err
}

func (kv *kvPrefix) GetStream(ctx context.Context, key string, opts ...clientv3.OpOption) (clientv3.GetStreamChan, error) { // since 3.7
	return nil, rpctypes.Of(int(codes.Unimplemented), "rpc error: code = Unimplemented desc = GetStream is not supported by kvPrefix") // since 3.7
} // since 3.7

func (kv *kvPrefix) Do(ctx context.Context, op clientv3.Op) (clientv3.OpResponse, error) {
	if len(op.KeyBytes()) == 0 && !op.IsTxn() {
		return clientv3.OpResponse{}, rpctypes.ErrEmptyKey
	}
	r, err := kv.KV.Do(ctx, kv.inside(op))
	if err != nil {
		return clientv3.OpResponse{}, err
	}
	switch {
	case r.Get() != nil:
		kv.strip(r.Get().Kvs...)
	case r.Put() != nil:
		kv.strip(r.Put().PrevKv)
	case r.Del() != nil:
		kv.strip(r.Del().PrevKvs...)
	case r.Txn() != nil:
		kv.stripAll(r.Txn().Responses)
	}
	return r, nil
}

type txnPrefix struct {
	clientv3.Txn
	kv *kvPrefix
}

func (kv *kvPrefix) Txn(ctx context.Context) clientv3.Txn { return &txnPrefix{kv.KV.Txn(ctx), kv} }

func (txn *txnPrefix) If(cs ...clientv3.Cmp) clientv3.Txn {
	txn.Txn = txn.Txn.If(txn.kv.compares(cs)...)
	return txn
}

func (txn *txnPrefix) Then(ops ...clientv3.Op) clientv3.Txn {
	txn.Txn = txn.Txn.Then(txn.kv.all(ops)...)
	return txn
}

func (txn *txnPrefix) Else(ops ...clientv3.Op) clientv3.Txn {
	txn.Txn = txn.Txn.Else(txn.kv.all(ops)...)
	return txn
}

func (txn *txnPrefix) Commit() (*clientv3.TxnResponse, error) {
	resp, err := txn.Txn.Commit()
	if err == nil {
		txn.kv.stripAll(resp.Responses)
	}
	return resp, err
}

// inside is an operation behind the prefix.
func (kv *kvPrefix) inside(op clientv3.Op) clientv3.Op {
	if op.IsTxn() {
		cmps, thenOps, elseOps := op.Txn()
		return clientv3.OpTxn(kv.compares(cmps), kv.all(thenOps), kv.all(elseOps))
	}
	begin, end := interval(kv.pfx, op.KeyBytes(), op.RangeBytes())
	op.WithKeyBytes(begin)
	op.WithRangeBytes(end)
	return op
}

func (kv *kvPrefix) all(ops []clientv3.Op) []clientv3.Op {
	inside := make([]clientv3.Op, len(ops))
	for i, op := range ops {
		inside[i] = kv.inside(op)
	}
	return inside
}

func (kv *kvPrefix) compares(cs []clientv3.Cmp) []clientv3.Cmp {
	inside := make([]clientv3.Cmp, len(cs))
	for i, cmp := range cs {
		begin, end := interval(kv.pfx, cmp.KeyBytes(), cmp.GetCompare().RangeEnd) // since 3.7
		begin, end := interval(kv.pfx, cmp.KeyBytes(), cmp.RangeEnd)              // until 3.7
		if end != nil {
			cmp = cmp.WithRange(string(end))
		} else {
			cmp = cmp.Clone() // since 3.7
		}
		cmp.WithKeyBytes(begin)
		inside[i] = cmp
	}
	return inside
}

// strip takes the prefix off keys that were read.
func (kv *kvPrefix) strip(kvs ...*mvccpb.KeyValue) {
	for _, one := range kvs {
		if one != nil {
			one.Key = one.Key[len(kv.pfx):]
		}
	}
}

func (kv *kvPrefix) stripAll(responses []*pb.ResponseOp) {
	for _, r := range responses {
		if got := r.GetResponseRange(); got != nil {
			kv.strip(got.Kvs...)
		} else if put := r.GetResponsePut(); put != nil {
			kv.strip(put.PrevKv)
		} else if del := r.GetResponseDeleteRange(); del != nil {
			kv.strip(del.PrevKvs...)
		} else if txn := r.GetResponseTxn(); txn != nil {
			kv.stripAll(txn.Responses)
		}
	}
}
