package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// The holder of a lock stands still for longer than its lease lives.
//at 2s sim freeze asleep.go
//at 12s sim thaw asleep.go

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	ctx := context.Background()
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(3))
	if err != nil {
		panic(err)
	}
	mutex := concurrency.NewMutex(session, "report")
	fmt.Println("lock:", mutex.Lock(ctx))
	begin := time.Now()
	time.Sleep(4 * time.Second)
	fmt.Println("woke up late:", time.Since(begin) > 9*time.Second)
	// It believes in its lock, and writes.
	_, err = cli.Put(ctx, "result", "late")
	fmt.Println("written:", err)
	// A write that asks first is refused.
	put := clientv3.OpPut("result", "later")
	resp, err := cli.Txn(ctx).If(mutex.IsOwner()).Then(put).Commit()
	fmt.Println("owner:", resp.Succeeded, err)
	<-session.Done()
	fmt.Println("unlock:", mutex.Unlock(ctx))
	fmt.Println("close:", session.Close())
}
