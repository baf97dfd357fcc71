package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:4444"}, DialTimeout: 300 * time.Millisecond})
	fmt.Println(cli != nil, err)
	defer cli.Close()
	begin := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), 500*time.Millisecond)
	_, err = cli.Put(ctx, "key", "value")
	cancel()
	fmt.Println(err, errors.Is(err, context.DeadlineExceeded), time.Since(begin).Round(100*time.Millisecond))
	switch err {
	case context.Canceled:
		fmt.Println("ctx is canceled by another routine")
	case context.DeadlineExceeded:
		fmt.Println("ctx is attached with a deadline is exceeded")
	default:
		fmt.Println("other")
	}
	ctx, cancel = context.WithCancel(context.Background())
	cancel()
	_, err = cli.Get(ctx, "key")
	fmt.Println(err)

	half, _ := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:4444", "127.0.0.1:2379"}})
	defer half.Close()
	ctx, cancel = context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	_, err = half.Put(ctx, "key", "value")
	fmt.Println(err)
	got, err := half.Get(ctx, "key")
	fmt.Println(string(got.Kvs[0].Value), err)
}
