package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"strings"
	"time"

	"github.com/coreos/etcd/clientv3"
)

var servers = flag.String("servers", "http://127.0.0.1:2379", "where etcd is")

var client *clientv3.Client

func init() {
	flag.Parse()
	var err error
	client, err = clientv3.New(clientv3.Config{Endpoints: strings.Split(*servers, ","), DialTimeout: 5 * time.Second})
	if err != nil {
		log.Fatal(err)
	}
}

func show(what string, answer interface{}, err error) {
	if err != nil {
		fmt.Printf("%s 失败: %v\n", what, err)
		return
	}
	fmt.Printf("%s: %+v\n", what, answer)
}

func main() {
	ctx := context.Background()
	put, err := client.Put(ctx, "name", "etcd")
	show("put", put, err)
	var kv clientv3.KV = clientv3.NewKV(client)
	get, err := kv.Get(ctx, "name")
	show("get", get, err)
	get, err = kv.Get(ctx, "name", clientv3.WithRev(20))
	show("get at 20", get, err)

	var lease clientv3.Lease = clientv3.NewLease(client)
	granted, err := lease.Grant(ctx, 1)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(granted.TTL, granted.ID != clientv3.NoLease)
	watch := client.Watch(ctx, "name")
	put, err = client.Put(ctx, "name", "for a while", clientv3.WithLease(granted.ID))
	show("put with a lease", put, err)
	for i := 0; i < 2; i++ {
		answer := <-watch
		event := answer.Events[0]
		fmt.Println(event.Type, string(event.Kv.Key), string(event.Kv.Value), event.Kv.ModRevision)
	}
	deleted, err := client.Delete(ctx, "name")
	show("delete", deleted, err)
}
