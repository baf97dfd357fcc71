package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func describe(op clientv3.Op) string {
	kind := "txn"
	switch {
	case op.IsGet():
		kind = "get"
	case op.IsPut():
		kind = "put"
	case op.IsDelete():
		kind = "delete"
	}
	return fmt.Sprintf("%s key=%q end=%q rev=%d serializable=%v", kind, op.KeyBytes(), op.RangeBytes(), op.Rev(), op.IsSerializable())
}

func main() {
	ops := []clientv3.Op{
		clientv3.OpPut("a", "1"),
		clientv3.OpPut("a/b", "2", clientv3.WithPrevKV()),
		clientv3.OpGet("a", clientv3.WithPrefix(), clientv3.WithRev(3)),
		clientv3.OpGet("a", clientv3.WithFromKey(), clientv3.WithSerializable()),
		clientv3.OpGet("", clientv3.WithPrefix()),
		clientv3.OpDelete("a", clientv3.WithRange("b")),
		clientv3.OpTxn([]clientv3.Cmp{clientv3.Compare(clientv3.Version("a"), ">", 1)}, []clientv3.Op{clientv3.OpGet("a")}, nil),
	}
	cli, err := clientv3.NewFromURL("http://127.0.0.1:2379")
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	for _, op := range ops {
		fmt.Println(describe(op))
		resp, err := cli.Do(context.Background(), op)
		switch {
		case err != nil:
			fmt.Println("  failed:", err)
		case resp.Put() != nil:
			fmt.Println("  put at", resp.Put().Header.Revision)
		case resp.Get() != nil:
			fmt.Printf("  %d of %d, more %t\n", len(resp.Get().Kvs), resp.Get().Count, resp.Get().More)
		case resp.Del() != nil:
			fmt.Println("  deleted", resp.Del().Deleted)
		case resp.Txn() != nil:
			fmt.Println("  succeeded", resp.Txn().Succeeded, len(resp.Txn().Responses))
		}
	}
	fmt.Printf("%q %q\n", clientv3.GetPrefixRangeEnd("abc"), clientv3.GetPrefixRangeEnd("a\xff"))
	defer func() { fmt.Println("recovered:", recover()) }()
	clientv3.OpPut("a", "b", clientv3.WithPrefix())
}
