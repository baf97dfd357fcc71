package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:32379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx, stop := context.WithCancel(context.Background())
	lease, err := cli.Grant(ctx, 3)
	if err != nil {
		panic(err)
	}
	begin := time.Now()
	alive, err := cli.KeepAlive(ctx, lease.ID)
	if err != nil {
		panic(err)
	}
	for i := 0; i < 3; i++ {
		r := <-alive
		fmt.Println("renewal", i, r.TTL, time.Since(begin).Round(time.Second))
	}
	live, _ := cli.TimeToLive(ctx, lease.ID)
	fmt.Println(live.TTL >= 1, live.GrantedTTL, live.Keys == nil)
	stop()
	for range alive {
	}
	fmt.Println("no more renewals")
	once, err := cli.KeepAliveOnce(context.Background(), lease.ID)
	fmt.Println(once.TTL, err)
	time.Sleep(4500 * time.Millisecond)
	live, err = cli.TimeToLive(context.Background(), lease.ID)
	fmt.Println(live.TTL, err)
	chosen, err := cli.Lease.Grant(context.Background(), 60)
	all, _ := cli.Leases(context.Background())
	fmt.Println(len(all.Leases), all.Leases[0].ID == chosen.ID, err)
	_, err = cli.Grant(context.Background(), 9_000_000_001)
	fmt.Println(err)
	lessor := clientv3.NewLease(cli)
	fmt.Println(lessor.Close())
}
