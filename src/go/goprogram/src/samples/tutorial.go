// One function for each thing that etcd does. Change one, and run it again.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var addr = flag.String("addr", "http://127.0.0.1:2379", "comma-separated etcd endpoints")

var cli *clientv3.Client

func init() {
	flag.Parse()
	var err error
	cli, err = clientv3.New(clientv3.Config{
		Endpoints:   strings.Split(*addr, ","),
		DialTimeout: 5 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
}

func PutKey(key, value string) {
	resp, err := cli.Put(context.Background(), key, value)
	if err != nil {
		fmt.Println("put:", err)
		return
	}
	fmt.Println("put: revision", resp.Header.Revision)
}

func PutKeyLease(key, value string, ttl int64) {
	lease, err := cli.Grant(context.Background(), ttl)
	if err != nil {
		fmt.Println("grant:", err)
		return
	}
	resp, err := cli.Put(context.Background(), key, value, clientv3.WithLease(lease.ID))
	if err != nil {
		fmt.Println("put:", err)
		return
	}
	fmt.Printf("put for %d s: revision %d\n", lease.TTL, resp.Header.Revision)
}

func GetKey(key string, opts ...clientv3.OpOption) {
	resp, err := cli.Get(context.Background(), key, opts...)
	if err != nil {
		fmt.Println("get:", err)
		return
	}
	for _, kv := range resp.Kvs {
		fmt.Printf("get: %s = %s, version %d, revision %d\n", kv.Key, kv.Value, kv.Version, kv.ModRevision)
	}
}

func DeleteKey(key string) {
	resp, err := cli.Delete(context.Background(), key)
	if err != nil {
		fmt.Println("delete:", err)
		return
	}
	fmt.Println("deleted:", resp.Deleted)
}

func WatchKey(key string) {
	for resp := range cli.Watch(context.Background(), key) {
		for _, event := range resp.Events {
			fmt.Printf("watch: %s %s %q\n", event.Type, event.Kv.Key, event.Kv.Value)
		}
	}
}

func main() {
	go WatchKey("hello")
	time.Sleep(100 * time.Millisecond)
	PutKey("hello", "world")
	PutKeyLease("hello", "world-age", 2)
	GetKey("hello")
	GetKey("hello", clientv3.WithRev(2))
	time.Sleep(4 * time.Second)
	GetKey("hello")
	DeleteKey("hello")
	time.Sleep(100 * time.Millisecond)
}
