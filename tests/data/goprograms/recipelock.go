// Shows what the recipe's RWMutex does after a failed Unlock, and from which revision it watches.
package main

import (
	"context"
	"errors"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	recipe "go.etcd.io/etcd/client/v3/experimental/recipes"
)

// flakyKV fails its first Delete.
type flakyKV struct {
	clientv3.KV
	hasFailed bool
}

func (kv *flakyKV) Delete(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.DeleteResponse, error) {
	if !kv.hasFailed {
		kv.hasFailed = true
		return nil, errors.New("connection lost")
	}
	return kv.KV.Delete(ctx, key, opts...)
}

// releasingWatcher releases one holder each time that the waiter starts a watch.
type releasingWatcher struct {
	clientv3.Watcher
	holders []*recipe.RWMutex
}

func (w *releasingWatcher) Watch(ctx context.Context, key string, opts ...clientv3.OpOption) clientv3.WatchChan {
	fmt.Println("watch from", clientv3.OpGet(key, opts...).Rev())
	last := len(w.holders) - 1
	w.holders[last].RUnlock()
	w.holders = w.holders[:last]
	return w.Watcher.Watch(ctx, key, opts...)
}

func main() {
	cli, err := clientv3.NewFromURL("127.0.0.1:2379")
	if err != nil {
		panic(err)
	}
	session, err := concurrency.NewSession(cli)
	if err != nil {
		panic(err)
	}

	first, second := recipe.NewRWMutex(session, "doc"), recipe.NewRWMutex(session, "doc")
	fmt.Println("readers", first.RLock(), second.RLock())
	cli.Watcher = &releasingWatcher{cli.Watcher, []*recipe.RWMutex{first, second}}
	writer := recipe.NewRWMutex(session, "doc")
	fmt.Println("writer", writer.Lock())

	cli.KV = &flakyKV{KV: cli.KV}
	fmt.Println("unlock", writer.Unlock())
	fmt.Println("retry", writer.Unlock())
	left, err := cli.Get(context.Background(), "doc/", clientv3.WithPrefix())
	fmt.Println("keys left", left.Count, err)
}
