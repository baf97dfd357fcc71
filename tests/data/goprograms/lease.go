package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"localhost:22379"}, DialTimeout: time.Second})
	if err != nil {
		log.Fatalln(err)
	}
	defer cli.Close()
	ctx := context.Background()

	lease, err := cli.Grant(ctx, 2)
	if err != nil {
		log.Fatalln(err)
	}
	cli.Put(ctx, "service/a", "10.0.0.1", clientv3.WithLease(lease.ID))
	cli.Put(ctx, "service/b", "10.0.0.2", clientv3.WithLease(lease.ID))
	live, err := cli.TimeToLive(ctx, lease.ID, clientv3.WithAttachedKeys())
	fmt.Printf("granted %d, %d keys, err %v\n", live.GrantedTTL, len(live.Keys), err)
	for _, key := range live.Keys {
		fmt.Println(string(key))
	}

	alive, err := cli.KeepAlive(ctx, lease.ID)
	if err != nil {
		log.Fatalln(err)
	}
	first := <-alive
	fmt.Println("renewed to", first.TTL, first.ID == lease.ID)
	time.Sleep(4 * time.Second)
	all, _ := cli.Get(ctx, "service/", clientv3.WithPrefix())
	fmt.Println("after 4 s:", all.Count)

	if _, err := cli.Revoke(ctx, lease.ID); err != nil {
		log.Fatalln(err)
	}
	for range alive {
	}
	fmt.Println("the channel is closed")
	all, _ = cli.Get(ctx, "service/", clientv3.WithPrefix())
	fmt.Println("after revoke:", all.Count)

	_, err = cli.Revoke(ctx, lease.ID)
	fmt.Println(err, err == rpctypes.ErrLeaseNotFound)
	_, err = cli.Put(ctx, "x", "y", clientv3.WithLease(12345))
	fmt.Println(err)
	_, err = cli.KeepAliveOnce(ctx, 12345)
	fmt.Println(err)
	short, _ := cli.Grant(ctx, 1)
	cli.Put(ctx, "short", "life", clientv3.WithLease(short.ID))
	time.Sleep(3 * time.Second)
	got, _ := cli.Get(ctx, "short")
	fmt.Println(got.Count)
	gone, err := cli.TimeToLive(ctx, short.ID)
	fmt.Println(gone.TTL, err)
}
