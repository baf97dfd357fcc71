package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func leader(cli *clientv3.Client) (name string, term uint64) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	status, err := cli.Status(ctx, cli.Endpoints()[0])
	if err != nil {
		panic(err)
	}
	members, err := cli.MemberList(ctx)
	if err != nil {
		panic(err)
	}
	for _, m := range members.Members {
		if m.ID == status.Leader {
			return m.Name, status.RaftTerm
		}
	}
	return "nobody", status.RaftTerm
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	before, term := leader(cli)
	ctx := context.Background()
	members, _ := cli.MemberList(ctx)
	var old, next *clientv3.Client
	for _, m := range members.Members {
		one, err := clientv3.New(clientv3.Config{Endpoints: m.ClientURLs})
		if err != nil {
			panic(err)
		}
		defer one.Close()
		if m.Name == before {
			old = one
		} else if next == nil {
			next = one
		}
	}
	status, _ := next.Status(ctx, next.Endpoints()[0])
	_, err = next.MoveLeader(ctx, status.Header.MemberId)
	fmt.Println(err)
	_, err = old.MoveLeader(ctx, status.Header.MemberId)
	fmt.Println(err)
	time.Sleep(300 * time.Millisecond)
	after, newer := leader(cli)
	fmt.Println(before != after, newer-term)
	if _, err := cli.Put(ctx, "still", "works"); err != nil {
		panic(err)
	}
	got, err := cli.Get(ctx, "still", clientv3.WithSerializable())
	fmt.Println(len(got.Kvs) <= 1, err)
	if err := cli.Sync(ctx); err != nil {
		panic(err)
	}
	fmt.Println(len(cli.Endpoints()))
}
