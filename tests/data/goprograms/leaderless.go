package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// Only a watch that requires a leader hears that there is none.
//at 1s sim kill infra2
//at 1s sim kill infra3

func follow(name string, rch clientv3.WatchChan) {
	for resp := range rch {
		fmt.Println(name, len(resp.Events), resp.Canceled, resp.Err())
	}
	fmt.Println(name, "ends")
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	ctx := context.Background()
	go follow("strict", cli.Watch(clientv3.WithRequireLeader(ctx), "a"))
	go follow("patient", cli.Watch(ctx, "a"))
	time.Sleep(8 * time.Second)
	go follow("late strict", cli.Watch(clientv3.WithRequireLeader(ctx), "a"))
	go follow("late patient", cli.Watch(ctx, "a"))
	time.Sleep(4 * time.Second)
	short, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, err = cli.Get(short, "a")
	fmt.Println(err)
	short, cancel = context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, err = cli.Get(short, "a", clientv3.WithSerializable())
	fmt.Println(err)
}
