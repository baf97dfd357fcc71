// Registers, lists and watches a service's endpoints with naming/endpoints.
package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/naming/endpoints"
)

func main() {
	cli, _ := clientv3.NewFromURL("127.0.0.1:2379")
	ctx := context.Background()
	fmt.Println(endpoints.NewManager(nil, "shop"))
	fmt.Println(endpoints.NewManager(cli, ""))
	shop, _ := endpoints.NewManager(cli, "shop")
	fmt.Println(shop.List(ctx))
	fmt.Println(shop.AddEndpoint(ctx, "shopping/a", endpoints.Endpoint{Addr: "a:1"}))
	fmt.Println(shop.Update(ctx, []*endpoints.UpdateWithOpts{{Update: endpoints.Update{Op: 9, Key: "shop/a"}}}))
	fmt.Println(shop.AddEndpoint(ctx, "shop/a", endpoints.Endpoint{Metadata: func() {}}))

	lease, _ := cli.Grant(ctx, 60)
	weighted := endpoints.Endpoint{Addr: "a:1", Metadata: map[string]int{"weight": 3}}
	fmt.Println(shop.AddEndpoint(ctx, "shop/a", weighted, clientv3.WithLease(lease.ID)))
	cli.Put(ctx, "shopping/a", `{"Addr":"neighbor:1"}`)

	updates, err := shop.NewWatchChannel(ctx)
	fmt.Println(cap(updates), err)
	receive := func() {
		for _, update := range <-updates {
			fmt.Printf("%+v\n", *update)
		}
	}
	receive()
	fmt.Println(shop.Update(ctx, []*endpoints.UpdateWithOpts{
		endpoints.NewAddUpdateOpts("shop/b", endpoints.Endpoint{Addr: "b:2"}),
		endpoints.NewAddUpdateOpts("shop/c", endpoints.Endpoint{Addr: "c:3", Metadata: "canary"}),
		endpoints.NewDeleteUpdateOpts("shop/missing"),
	}))
	receive()
	fmt.Println(shop.DeleteEndpoint(ctx, "shop/b"))
	receive()
	cli.Revoke(ctx, lease.ID)
	receive()

	for _, event := range (<-cli.Watch(ctx, "shop", clientv3.WithPrefix(), clientv3.WithRev(1))).Events {
		fmt.Println(event.Kv.ModRevision, event.Type, string(event.Kv.Key), string(event.Kv.Value), event.Kv.Lease != 0)
	}
	fmt.Println(shop.List(ctx))
	fmt.Println(cli.Close(), cli.Close())
}
