package main

import (
	"context"
	"fmt"
	"time"

	"github.com/coreos/etcd/clientv3"
	"github.com/coreos/etcd/clientv3/concurrency"
	"github.com/coreos/etcd/etcdserver/api/v3rpc/rpctypes"
	"github.com/coreos/etcd/mvcc/mvccpb"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, DialTimeout: time.Second})
	if err != nil {
		fmt.Println(err)
		return
	}
	defer cli.Close()
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(10))
	if err != nil {
		fmt.Println(err)
		return
	}
	lock := concurrency.NewLocker(session, "old/lock")
	lock.Lock()
	held, _ := cli.Get(context.TODO(), "old/lock", clientv3.WithPrefix())
	var first *mvccpb.KeyValue = held.Kvs[0]
	fmt.Println(len(held.Kvs), first.Lease == int64(session.Lease()))
	lock.Unlock()
	session.Close()
	_, err = cli.KeepAliveOnce(context.TODO(), session.Lease())
	fmt.Println(err == rpctypes.ErrLeaseNotFound, err)
	get, _ := cli.Get(context.TODO(), "old", clientv3.WithPrefix(), clientv3.WithCountOnly())
	fmt.Printf("%+v\n", *get)
	status, err := cli.Status(context.TODO(), "127.0.0.1:2379")
	fmt.Println(status.Version, err)
}
