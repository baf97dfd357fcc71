// The part of a puzzle's program that lets the learner schedule it. Each request waits for a line on
// standard input, and its result is printed. It is ordinary Go, and also runs against real etcd.
package main

import (
	"context"
	cryptorand "crypto/rand"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const requestTimeout = 200 * time.Millisecond

var (
	cli       *clientv3.Client
	ctx       = context.Background()
	me        = os.Args[1]
	processes []func()
	stdinLock sync.Mutex
	_         *concurrency.Session // A fix may use this package.
)

// report stands for what the program does outside etcd, such as printing a ticket.
func report(name string, value any) { fmt.Println("report", name, "=", value) }

// value returns the first value of a response, or "" if it has none.
func value(resp *clientv3.GetResponse) string {
	if len(resp.Kvs) == 0 {
		return ""
	}
	return string(resp.Kvs[0].Value)
}

func number(resp *clientv3.GetResponse) int {
	n, _ := strconv.Atoi(value(resp))
	return n
}

// randomID returns an ID that no other call, process or run will get.
func randomID() string {
	var id [8]byte
	cryptorand.Read(id[:])
	return fmt.Sprintf("%x", id[:])
}

// preempt blocks until the process is given its next step.
func preempt() {
	stdinLock.Lock()
	defer stdinLock.Unlock()
	if _, err := os.Stdin.Read(make([]byte, 1)); err != nil {
		os.Exit(0)
	}
}

func beginRequest(parent context.Context) (context.Context, context.CancelFunc) {
	preempt()
	return context.WithTimeout(parent, requestTimeout)
}

func printResult(kind, text string, err error) {
	switch {
	case err == nil:
		fmt.Println(kind, text)
	case errors.Is(err, context.DeadlineExceeded) || strings.Contains(err.Error(), "DeadlineExceeded"):
		fmt.Println("timeout", kind, text)
	default:
		fmt.Println("error", kind, text+":", err)
	}
}

func describeOps(ops []clientv3.Op) string {
	var parts []string
	for _, op := range ops {
		if op.IsPut() {
			parts = append(parts, string(op.KeyBytes())+" = "+string(op.ValueBytes()))
		} else {
			parts = append(parts, string(op.KeyBytes()))
		}
	}
	return strings.Join(parts, ", ")
}

type steppedKV struct{ clientv3.KV }

func (kv steppedKV) Get(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	ctx, cancel := beginRequest(ctx)
	defer cancel()
	resp, err := kv.KV.Get(ctx, key, opts...)
	if err != nil {
		printResult("get", key, err)
		return nil, err
	}
	var pairs []string
	for _, pair := range resp.Kvs {
		pairs = append(pairs, string(pair.Key)+" = "+string(pair.Value))
	}
	switch len(pairs) {
	case 0:
		fmt.Println("missing", key)
	case 1:
		fmt.Printf("get %s (mod %d)\n", pairs[0], resp.Kvs[0].ModRevision)
	default:
		fmt.Println("get", strings.Join(pairs, ", "))
	}
	return resp, nil
}

func (kv steppedKV) Put(ctx context.Context, key, val string, opts ...clientv3.OpOption) (*clientv3.PutResponse, error) {
	ctx, cancel := beginRequest(ctx)
	defer cancel()
	resp, err := kv.KV.Put(ctx, key, val, opts...)
	printResult("put", key+" = "+val, err)
	return resp, err
}

func (kv steppedKV) Delete(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.DeleteResponse, error) {
	ctx, cancel := beginRequest(ctx)
	defer cancel()
	resp, err := kv.KV.Delete(ctx, key, opts...)
	printResult("delete", key, err)
	return resp, err
}

func (kv steppedKV) Compact(ctx context.Context, rev int64, opts ...clientv3.CompactOption) (*clientv3.CompactResponse, error) {
	ctx, cancel := beginRequest(ctx)
	defer cancel()
	resp, err := kv.KV.Compact(ctx, rev, opts...)
	printResult("compact", fmt.Sprint(rev), err)
	return resp, err
}

func (kv steppedKV) Do(ctx context.Context, op clientv3.Op) (clientv3.OpResponse, error) {
	ctx, cancel := beginRequest(ctx)
	defer cancel()
	resp, err := kv.KV.Do(ctx, op)
	printResult("do", describeOps([]clientv3.Op{op}), err)
	return resp, err
}

func (kv steppedKV) Txn(ctx context.Context) clientv3.Txn { return &steppedTxn{kv: kv.KV, ctx: ctx} }

type steppedTxn struct {
	kv               clientv3.KV
	ctx              context.Context
	compares         []clientv3.Cmp
	success, failure []clientv3.Op
}

func (t *steppedTxn) If(cs ...clientv3.Cmp) clientv3.Txn   { t.compares = cs; return t }
func (t *steppedTxn) Then(ops ...clientv3.Op) clientv3.Txn { t.success = ops; return t }
func (t *steppedTxn) Else(ops ...clientv3.Op) clientv3.Txn { t.failure = ops; return t }

func (t *steppedTxn) Commit() (*clientv3.TxnResponse, error) {
	ctx, cancel := beginRequest(t.ctx)
	defer cancel()
	resp, err := t.kv.Txn(ctx).If(t.compares...).Then(t.success...).Else(t.failure...).Commit()
	kind := "txn"
	if err == nil && !resp.Succeeded {
		kind = "refused"
	}
	printResult(kind, describeOps(t.success), err)
	return resp, err
}

type steppedWatcher struct{ clientv3.Watcher }

func (w steppedWatcher) Watch(ctx context.Context, key string, opts ...clientv3.OpOption) clientv3.WatchChan {
	preempt()
	in, out := w.Watcher.Watch(ctx, key, opts...), make(chan clientv3.WatchResponse)
	fmt.Println("watch", clientv3.OpGet(key, opts...).Rev(), key)
	go func() {
		defer close(out)
		for resp := range in {
			if err := resp.Err(); err != nil {
				printResult("watch", key, err)
			}
			for _, event := range resp.Events {
				fmt.Println("event", event.Type, strings.TrimSpace(string(event.Kv.Key)+" "+string(event.Kv.Value)))
			}
			out <- resp
		}
	}()
	return out
}

func main() {
	var err error
	if cli, err = clientv3.NewFromURL(os.Args[2]); err != nil {
		panic(err)
	}
	cli.KV, cli.Watcher = steppedKV{cli.KV}, steppedWatcher{cli.Watcher}
	processes[me[0]-'A']()
}
