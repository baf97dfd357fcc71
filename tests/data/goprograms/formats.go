package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"http://127.0.0.1:22379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx := context.Background()
	put, _ := cli.Put(ctx, "k", "v")
	fmt.Println(put)
	fmt.Printf("%v\n%+v\n%s\n", put, put, put.Header)
	put, _ = cli.Put(ctx, "k", "w\n\"x\"", clientv3.WithPrevKV())
	fmt.Printf("%+v\n", put)
	get, _ := cli.Get(ctx, "k")
	fmt.Println(get)
	fmt.Printf("%v %+v\n", get.Kvs, get.Kvs[0])
	fmt.Println(*get.Kvs[0])
	fmt.Printf("%T %T %T\n", get, get.Kvs, get.Kvs[0].Key)
	del, _ := cli.Delete(ctx, "k", clientv3.WithPrevKV())
	fmt.Println(del, del.PrevKvs)
	txn, _ := cli.Txn(ctx).If(clientv3.Compare(clientv3.Version("k"), "=", 0)).Then(clientv3.OpPut("k", "1"), clientv3.OpGet("k")).Commit()
	fmt.Println(txn.Succeeded, txn.Responses)
	fmt.Printf("%+v\n", txn.Responses[1].GetResponseRange().Kvs)
	compact, err := cli.Compact(ctx, 3)
	fmt.Println(compact, err)
	leases, _ := cli.Leases(ctx)
	fmt.Println(len(leases.Leases), leases.Revision)
	watch := cli.Watch(ctx, "k", clientv3.WithRev(5))
	event := (<-watch).Events[0]
	fmt.Println(event, event.Type, event.IsCreate())
	fmt.Printf("%v|%+v|%s\n", event, event, event.Kv)
}
