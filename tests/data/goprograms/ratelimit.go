package main

import (
	"context"
	"fmt"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// Limiter lets so many through in a window: each takes a key that a lease removes.
type Limiter struct {
	cli    *clientv3.Client
	most   int64
	window int64
}

func (l *Limiter) Allow(ctx context.Context, who string) (bool, error) {
	prefix := "limits/" + who + "/"
	have, err := l.cli.Get(ctx, prefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
	if err != nil || have.Count >= l.most {
		return false, err
	}
	lease, err := l.cli.Grant(ctx, l.window)
	if err != nil {
		return false, err
	}
	key := prefix + strconv.FormatInt(int64(lease.ID), 36)
	_, err = l.cli.Put(ctx, key, "", clientv3.WithLease(lease.ID))
	return err == nil, err
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379", "127.0.0.1:32379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	limiter := Limiter{cli: cli, most: 3, window: 1}
	for round := 0; round < 2; round++ {
		let := 0
		for i := 0; i < 5; i++ {
			ok, err := limiter.Allow(context.Background(), "ann")
			if err != nil {
				panic(err)
			}
			if ok {
				let++
			}
		}
		fmt.Println("round", round, "let through", let)
		time.Sleep(3500 * time.Millisecond)
	}
	all, _ := cli.Leases(context.Background())
	fmt.Println("leases left:", len(all.Leases))
}
