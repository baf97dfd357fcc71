package main

import (
	"context"
	"fmt"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// counted is a KV that counts its calls and keeps to its own prefix.
type counted struct {
	clientv3.KV
	prefix string
	calls  map[string]int
}

func (c *counted) Put(ctx context.Context, key, val string, opts ...clientv3.OpOption) (*clientv3.PutResponse, error) {
	c.calls["put"]++
	return c.KV.Put(ctx, c.prefix+key, val, opts...)
}

func (c *counted) Get(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	c.calls["get"]++
	resp, err := c.KV.Get(ctx, c.prefix+key, opts...)
	if err != nil {
		return nil, err
	}
	for _, kv := range resp.Kvs {
		kv.Key = []byte(strings.TrimPrefix(string(kv.Key), c.prefix))
	}
	return resp, nil
}

func fill(kv clientv3.KV, keys ...string) error {
	for i, key := range keys {
		if _, err := kv.Put(context.TODO(), key, strings.Repeat("*", i+1)); err != nil {
			return fmt.Errorf("fill %s: %w", key, err)
		}
	}
	return nil
}

func main() {
	cli, err := clientv3.NewFromURLs([]string{"127.0.0.1:2379", "127.0.0.1:22379"})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	own := &counted{KV: cli.KV, prefix: "app/", calls: map[string]int{}}
	fmt.Println(fill(own, "b", "a", "c"), fill(own, ""))
	var kv clientv3.KV = own
	resp, err := kv.Get(context.TODO(), "", clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByValue, clientv3.SortDescend))
	if err != nil {
		panic(err)
	}
	for _, it := range resp.Kvs {
		fmt.Printf("%q=%s ", it.Key, it.Value)
	}
	fmt.Println()
	_, err = kv.Delete(context.TODO(), "app/a")
	all, _ := cli.Get(context.TODO(), "app/", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	fmt.Println(err, all.Count, own.calls)
	if _, ok := kv.(*counted); ok {
		cli.KV = own
		cli.Put(context.TODO(), "through the client", "too")
		fmt.Println(own.calls["put"])
	}
}
