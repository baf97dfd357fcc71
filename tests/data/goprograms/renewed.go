package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// A lease is first renewed while the members elect, and has five seconds for that.
//at 1s sim kill infra1

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:22379"}})
	if err != nil {
		panic(err)
	}
	ctx := context.Background()
	lease, err := cli.Grant(ctx, 30)
	if err != nil {
		panic(err)
	}
	time.Sleep(1100 * time.Millisecond)
	one, _ := cli.KeepAlive(ctx, lease.ID)
	two, _ := cli.KeepAlive(ctx, lease.ID)
	fmt.Println((<-one).TTL, (<-two).TTL)
	// Nobody is left who could renew.
	cli.Close()
	for range one {
	}
	late, err := cli.KeepAlive(ctx, lease.ID)
	_, open := <-late
	fmt.Println(open, err)
}
