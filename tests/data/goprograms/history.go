package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx := context.Background()
	var revisions []int64
	for _, v := range []string{"draft", "review", "final"} {
		resp, err := cli.Put(ctx, "doc", v)
		if err != nil {
			panic(err)
		}
		revisions = append(revisions, resp.Header.Revision)
	}
	for i := len(revisions) - 1; i >= 0; i-- {
		at, err := cli.Get(ctx, "doc", clientv3.WithRev(revisions[i]))
		if err != nil {
			panic(err)
		}
		kv := at.Kvs[0]
		fmt.Printf("revision %d: %s (version %d of %d)\n", revisions[i], kv.Value, kv.Version, at.Header.Revision)
	}
	if _, err := cli.Compact(ctx, revisions[1], clientv3.WithCompactPhysical()); err != nil {
		panic(err)
	}
	for _, rev := range revisions {
		_, err := cli.Get(ctx, "doc", clientv3.WithRev(rev))
		fmt.Println(rev, err)
	}
	newest, _ := cli.Get(ctx, "d", clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByModRevision, clientv3.SortAscend), clientv3.WithMinModRev(revisions[2]))
	fmt.Println(len(newest.Kvs), string(newest.Kvs[0].Value))
	last, _ := cli.Get(ctx, "doc", clientv3.WithLastRev()...)
	fmt.Println(string(last.Kvs[0].Value))
	defragmented, err := cli.Defragment(ctx, "127.0.0.1:2379")
	fmt.Println(defragmented, err)
	hash, err := cli.HashKV(ctx, "127.0.0.1:2379", 0)
	fmt.Println(hash.Hash != 0, hash.CompactRevision, err)
}
