// Service discovery: a server is listed for as long as it keeps its lease alive.
package main

import (
	"context"
	"fmt"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const prefix = "/services/shop/"

// serve lists a server until its lease is lost, by a pause of the process or of the network.
func serve(ctx context.Context, cli *clientv3.Client, addr string) error {
	lease, err := cli.Grant(ctx, 2)
	if err != nil {
		return err
	}
	if _, err = cli.Put(ctx, prefix+addr, addr, clientv3.WithLease(lease.ID)); err != nil {
		return err
	}
	alive, err := cli.KeepAlive(ctx, lease.ID)
	if err != nil {
		return err
	}
	for range alive {
	}
	return fmt.Errorf("%s lost its lease", addr)
}

// register lists a server again whenever that has ended.
func register(ctx context.Context, cli *clientv3.Client, addr string) {
	for ctx.Err() == nil {
		if err := serve(ctx, cli, addr); ctx.Err() == nil {
			log.Println(err)
			time.Sleep(100 * time.Millisecond)
		}
	}
}

// follow reads the list, and then each change from the next revision on: none is missed.
func follow(ctx context.Context, cli *clientv3.Client) error {
	list, err := cli.Get(ctx, prefix, clientv3.WithPrefix())
	if err != nil {
		return err
	}
	for _, kv := range list.Kvs {
		fmt.Printf("there is %s\n", kv.Value)
	}
	next := clientv3.WithRev(list.Header.Revision + 1)
	for resp := range cli.Watch(ctx, prefix, clientv3.WithPrefix(), next) {
		if err := resp.Err(); err != nil {
			return err
		}
		for _, event := range resp.Events {
			fmt.Printf("%s %s\n", event.Type, event.Kv.Key[len(prefix):])
		}
	}
	return ctx.Err()
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	all, stop := context.WithCancel(context.Background())
	defer stop()

	go register(all, cli, "10.0.0.1:80")
	time.Sleep(200 * time.Millisecond)
	go func() {
		if err := follow(all, cli); all.Err() == nil {
			log.Println(err)
		}
	}()
	time.Sleep(100 * time.Millisecond)

	ctx, crash := context.WithCancel(all)
	go register(ctx, cli, "10.0.0.2:80")
	time.Sleep(3 * time.Second)
	fmt.Println("10.0.0.2 crashes")
	crash()
	// Time to try "sim freeze discovery.go" in another terminal, and "sim thaw discovery.go".
	time.Sleep(4 * time.Second)
}
