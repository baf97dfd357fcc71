package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// The only member that the client knows stands still: a session ends by the client's own clock.
//at 2s sim freeze infra3
//at 14s sim thaw infra3

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:32379"}})
	if err != nil {
		panic(err)
	}
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(6))
	if err != nil {
		panic(err)
	}
	begin := time.Now()
	<-session.Done()
	after := time.Since(begin)
	fmt.Println(after > 5*time.Second, after < 10*time.Second)
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_, err = cli.Get(ctx, "a")
	fmt.Println(err)
	// The member is back, and the lease is over.
	_, err = cli.KeepAliveOnce(context.Background(), session.Lease())
	fmt.Println(err, session.Close())
}
