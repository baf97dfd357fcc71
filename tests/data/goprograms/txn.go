package main

import (
	"context"
	"fmt"
	"os"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type account struct {
	name    string
	balance int
}

func (a account) key() string { return "accounts/" + a.name }

func transfer(kv clientv3.KV, from, to string, amount int) error {
	ctx := context.TODO()
	for attempt := 1; ; attempt++ {
		a, err := kv.Get(ctx, "accounts/"+from)
		if err != nil {
			return err
		}
		b, err := kv.Get(ctx, "accounts/"+to)
		if err != nil {
			return err
		}
		var have, other int
		fmt.Sscanf(string(a.Kvs[0].Value), "%d", &have)
		fmt.Sscanf(string(b.Kvs[0].Value), "%d", &other)
		if have < amount {
			return fmt.Errorf("%s has only %d", from, have)
		}
		resp, err := kv.Txn(ctx).If(
			clientv3.Compare(clientv3.ModRevision("accounts/"+from), "=", a.Kvs[0].ModRevision),
			clientv3.Compare(clientv3.ModRevision("accounts/"+to), "=", b.Kvs[0].ModRevision),
		).Then(
			clientv3.OpPut("accounts/"+from, fmt.Sprint(have-amount)),
			clientv3.OpPut("accounts/"+to, fmt.Sprint(other+amount)),
		).Else(
			clientv3.OpGet("accounts/", clientv3.WithPrefix()),
		).Commit()
		if err != nil {
			return err
		}
		if resp.Succeeded {
			fmt.Println("done at attempt", attempt, "in revision", resp.Header.Revision)
			return nil
		}
	}
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	defer cli.Close()
	for _, it := range []account{{"alice", 100}, {"bob", 20}} {
		cli.Put(context.TODO(), it.key(), fmt.Sprint(it.balance))
	}
	fmt.Println(transfer(cli, "alice", "bob", 30))
	fmt.Println(transfer(cli, "alice", "bob", 300))
	all, _ := cli.Get(context.TODO(), "accounts/", clientv3.WithPrefix())
	for _, kv := range all.Kvs {
		fmt.Printf("%s=%s\n", kv.Key, kv.Value)
	}
	resp, err := cli.Txn(context.TODO()).If(
		clientv3.Compare(clientv3.Value("accounts/bob"), ">", "90"),
		clientv3.Compare(clientv3.Version("nobody"), "=", 0),
	).Then(clientv3.OpGet("accounts/bob")).Else(clientv3.OpGet("accounts/alice"), clientv3.OpDelete("accounts/bob")).Commit()
	fmt.Println(resp.Succeeded, len(resp.Responses), err)
	for _, r := range resp.Responses {
		if get := r.GetResponseRange(); get != nil {
			fmt.Println("got", string(get.Kvs[0].Value))
		} else if del := r.GetResponseDeleteRange(); del != nil {
			fmt.Println("deleted", del.Deleted)
		}
	}
	_, err = cli.Txn(context.TODO()).Then(clientv3.OpPut("a", "1"), clientv3.OpPut("a", "2")).Commit()
	fmt.Println(err)
}
