package concurrency

import (
	"context"

	v3 "go.etcd.io/etcd/client/v3"
)

// STM is a transaction that is tried again until nobody else has changed what it read.
type STM interface {
	Get(key ...string) string
	Put(key, val string, opts ...v3.OpOption)
	Rev(key string) int64
	Del(key string)
}

type Isolation int

const (
	SerializableSnapshot Isolation = iota
	Serializable
	RepeatableReads
	ReadCommitted
)

type stmOptions struct {
	iso      Isolation
	ctx      context.Context
	prefetch []string
}

type STMOption func(*stmOptions) // since 3.7
type stmOption = STMOption       // since 3.7
type stmOption func(*stmOptions) // until 3.7

func WithIsolation(lvl Isolation) stmOption {
	return func(so *stmOptions) { so.iso = lvl }
}

func WithAbortContext(ctx context.Context) stmOption {
	return func(so *stmOptions) { so.ctx = ctx }
}

func WithPrefetch(keys ...string) stmOption {
	return func(so *stmOptions) { so.prefetch = append(so.prefetch, keys...) }
}

type stmError struct{ err error }

type stmPut struct {
	val string
	op  v3.Op
}

type stm struct {
	client *v3.Client
	opts   *stmOptions
	rset   map[string]*v3.GetResponse
	wset   map[string]stmPut
	known  map[string]*v3.GetResponse
	base   int64
}

func NewSTM(c *v3.Client, apply func(STM) error, so ...stmOption) (resp *v3.TxnResponse, err error) {
	opts := &stmOptions{ctx: c.Ctx()}
	for _, f := range so {
		f(opts)
	}
	s := &stm{client: c, opts: opts}
	defer func() {
		if r := recover(); r != nil {
			e, ok := r.(stmError)
			if !ok {
				panic(r)
			}
			resp, err = nil, e.err
		}
	}()
	for {
		s.rset, s.wset = map[string]*v3.GetResponse{}, map[string]stmPut{}
		if len(opts.prefetch) > 0 {
			s.Get(opts.prefetch...)
		}
		if err := apply(s); err != nil {
			return nil, err
		}
		if resp := s.commit(); resp != nil {
			return resp, nil
		}
	}
}

func (s *stm) snapshots() bool { return s.opts.iso <= Serializable }

func value(resp *v3.GetResponse) string {
	if resp == nil || len(resp.Kvs) == 0 {
		return ""
	}
	return string(resp.Kvs[0].Value)
}

func (s *stm) Get(keys ...string) string {
	for _, key := range keys {
		if wv, ok := s.wset[key]; ok {
			return wv.val
		}
	}
	return value(s.fetch(keys...))
}

func (s *stm) fetch(keys ...string) *v3.GetResponse {
	if len(keys) == 0 {
		return nil
	}
	first := len(s.rset) == 0
	var opts []v3.OpOption
	if !s.snapshots() {
		opts = []v3.OpOption{v3.WithSerializable()}
	} else if s.base > 0 {
		opts = []v3.OpOption{v3.WithRev(s.base), v3.WithSerializable()}
	}
	ops := make([]v3.Op, len(keys))
	for i, key := range keys {
		if resp, ok := s.known[key]; ok {
			delete(s.known, key)
			s.rset[key] = resp
		}
		if resp, ok := s.rset[key]; ok {
			if first && s.snapshots() {
				s.base = resp.Header.Revision
			}
			return resp
		}
		ops[i] = v3.OpGet(key, opts...)
	}
	txnresp, err := s.client.Txn(s.opts.ctx).Then(ops...).Commit()
	if err != nil {
		panic(stmError{err})
	}
	s.add(keys, txnresp)
	resp := s.rset[keys[0]]
	if first && s.snapshots() {
		s.base = resp.Header.Revision
	}
	return resp
}

func (s *stm) add(keys []string, txnresp *v3.TxnResponse) {
	for i, resp := range txnresp.Responses {
		s.rset[keys[i]] = (*v3.GetResponse)(resp.GetResponseRange())
	}
}

func (s *stm) Put(key, val string, opts ...v3.OpOption) {
	s.wset[key] = stmPut{val, v3.OpPut(key, val, opts...)}
}

func (s *stm) Del(key string) { s.wset[key] = stmPut{"", v3.OpDelete(key)} }

func (s *stm) Rev(key string) int64 {
	if resp := s.fetch(key); resp != nil && len(resp.Kvs) != 0 {
		return resp.Kvs[0].ModRevision
	}
	return 0
}

func (s *stm) commit() *v3.TxnResponse {
	var cmps []v3.Cmp
	var keys []string
	var puts, gets []v3.Op
	first := int64(1<<63 - 2)
	for key, resp := range s.rset {
		rev := int64(0)
		if len(resp.Kvs) != 0 {
			rev = resp.Kvs[0].ModRevision
		}
		first = min(first, resp.Header.Revision)
		if s.opts.iso != ReadCommitted {
			cmps = append(cmps, v3.Compare(v3.ModRevision(key), "=", rev))
		}
		keys = append(keys, key)
		gets = append(gets, v3.OpGet(key))
	}
	for key, wv := range s.wset {
		if s.opts.iso == SerializableSnapshot {
			cmps = append(cmps, v3.Compare(v3.ModRevision(key), "<", first+1))
		}
		puts = append(puts, wv.op)
	}
	txn := s.client.Txn(s.opts.ctx).If(cmps...).Then(puts...)
	if s.snapshots() {
		txn = txn.Else(gets...)
	}
	txnresp, err := txn.Commit()
	if err != nil {
		panic(stmError{err})
	}
	if txnresp.Succeeded {
		return txnresp
	}
	if s.snapshots() {
		s.add(keys, txnresp)
		s.known, s.base = s.rset, 0
	}
	return nil
}
