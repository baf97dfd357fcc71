package main

import (
	"context"
	"fmt"
	"strings"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:22379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx := context.Background()
	inner := clientv3.OpTxn(
		[]clientv3.Cmp{clientv3.Compare(clientv3.Value("stock"), "=", "0")},
		[]clientv3.Op{clientv3.OpPut("state", "sold out")},
		[]clientv3.Op{clientv3.OpPut("state", "selling")},
	)
	for _, stock := range []string{"", "0", "5"} {
		if stock != "" {
			cli.Put(ctx, "stock", stock)
		}
		resp, err := cli.Txn(ctx).
			If(clientv3.Compare(clientv3.CreateRevision("stock"), "!=", 0)).
			Then(inner, clientv3.OpGet("stock")).
			Else(clientv3.OpPut("state", "unknown")).
			Commit()
		if err != nil {
			panic(err)
		}
		state, _ := cli.Get(ctx, "state")
		fmt.Printf("%q: %t, %d answers, %s\n", stock, resp.Succeeded, len(resp.Responses), state.Kvs[0].Value)
		if resp.Succeeded {
			fmt.Println("  inner:", resp.Responses[0].GetResponseTxn().Succeeded)
		}
	}
	range4 := clientv3.Compare(clientv3.Value("stock"), "<", "9").WithRange("stocks")
	resp, _ := cli.Txn(ctx).If(range4, clientv3.Compare(clientv3.LeaseValue("stock"), "=", 0)).Commit()
	fmt.Println(resp.Succeeded)

	_, err = cli.Put(ctx, "big", strings.Repeat("x", 1<<21))
	fmt.Println(err, err == rpctypes.ErrRequestTooLarge)
	ops := make([]clientv3.Op, 129)
	for i := range ops {
		ops[i] = clientv3.OpPut(fmt.Sprint("k", i), "")
	}
	_, err = cli.Txn(ctx).Then(ops...).Commit()
	fmt.Println(err, err == rpctypes.ErrTooManyOps)
	_, err = cli.Compact(ctx, 1000)
	fmt.Println(err)
	if known, ok := err.(rpctypes.EtcdError); ok {
		fmt.Println(known.Code())
	}
	func() {
		defer func() { fmt.Println("panic:", recover()) }()
		cli.Txn(ctx).Then().If()
	}()
	func() {
		defer func() { fmt.Println("panic:", recover()) }()
		clientv3.Compare(clientv3.Version("a"), "~", 1)
	}()
}
