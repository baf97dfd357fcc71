package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func next(c clientv3.WatchChan) string {
	select {
	case r, ok := <-c:
		if !ok {
			return "closed"
		}
		text := fmt.Sprintf("created=%t canceled=%t progress=%t events=%d", r.Created, r.Canceled, r.IsProgressNotify(), len(r.Events))
		for _, e := range r.Events {
			text += fmt.Sprintf(" %s %s", e.Type, e.Kv.Key)
		}
		return text
	case <-time.After(200 * time.Millisecond):
		return "nothing"
	}
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(context.Background()))
	made := cli.Watch(ctx, "a", clientv3.WithRange("c"), clientv3.WithCreatedNotify())
	fmt.Println(next(made))
	cli.Put(ctx, "a", "1")
	fmt.Println(next(made))
	cli.Put(ctx, "c", "outside")
	cli.Put(ctx, "b", "2")
	fmt.Println(next(made))
	// One transaction is one answer with all of its events.
	cli.Txn(ctx).Then(clientv3.OpPut("a", "3"), clientv3.OpPut("b", "4"), clientv3.OpDelete("c")).Commit()
	fmt.Println(next(made))
	lease, _ := cli.Grant(ctx, 60)
	cli.Put(ctx, "a", "leased", clientv3.WithLease(lease.ID))
	cli.Put(ctx, "b", "leased", clientv3.WithLease(lease.ID))
	next(made)
	next(made)
	cli.Revoke(ctx, lease.ID)
	fmt.Println(next(made))
	puts := cli.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithFilterDelete(), clientv3.WithRev(2))
	fmt.Println(next(puts))
	fmt.Println(next(made))
	if err := cli.RequestProgress(ctx); err != nil {
		fmt.Println(err)
	}
	cancel()
	for range made {
	}
	fmt.Println(next(made))
	late := cli.Watch(context.Background(), "a", clientv3.WithRev(1000))
	cli.Put(context.Background(), "a", "5")
	fmt.Println(next(late))
}
