package main

import (
	"context"
	"fmt"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{
		Endpoints:   []string{"localhost:2379", "localhost:22379", "localhost:32379"},
		DialTimeout: 5 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	for i := 1; i <= 5; i++ {
		if _, err := cli.Put(ctx, fmt.Sprintf("key_%d", i), fmt.Sprint(i*i)); err != nil {
			log.Fatal(err)
		}
	}
	resp, err := cli.Get(ctx, "key", clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByKey, clientv3.SortDescend))
	if err != nil {
		log.Fatal(err)
	}
	for _, ev := range resp.Kvs {
		fmt.Printf("%s : %s (created %d, modified %d, version %d)\n", ev.Key, ev.Value, ev.CreateRevision, ev.ModRevision, ev.Version)
	}
	fmt.Println("count", resp.Count, "more", resp.More, "revision", resp.Header.Revision)

	limited, _ := cli.Get(ctx, "key_2", clientv3.WithFromKey(), clientv3.WithLimit(2), clientv3.WithKeysOnly())
	fmt.Println(len(limited.Kvs), limited.Count, limited.More, string(limited.Kvs[1].Key), len(limited.Kvs[1].Value))

	counted, _ := cli.Get(ctx, "key_1", clientv3.WithRange("key_4"), clientv3.WithCountOnly())
	fmt.Println(counted.Count, len(counted.Kvs))

	old, err := cli.Put(ctx, "key_1", "new", clientv3.WithPrevKV())
	fmt.Printf("%s %v\n", old.PrevKv.Value, err)
	gone, err := cli.Delete(ctx, "key_", clientv3.WithPrefix(), clientv3.WithPrevKV())
	fmt.Println(gone.Deleted, len(gone.PrevKvs), string(gone.PrevKvs[0].Value), err)
	_, err = cli.Get(ctx, "x", clientv3.WithRev(1000))
	fmt.Println(err)
	_, err = cli.Put(ctx, "", "empty")
	fmt.Println(err)
}
