// Should be registered as services/web for as long as it runs.
package main

import (
	"context"
	"fmt"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func register(cli *clientv3.Client) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	lease, err := cli.Grant(ctx, 5)
	check(err)
	_, err = cli.Put(ctx, "services/web", "10.0.0.1")
	check(err)
	renewals, err := cli.KeepAlive(ctx, lease.ID)
	check(err)
	go func() {
		for range renewals { // Receives one response per renewal.
		}
		fmt.Println("KeepAlive: closed")
	}()
}

func main() {
	cli, err := clientv3.NewFromURLs([]string{
		"127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379",
	})
	check(err)
	register(cli)
	time.Sleep(8 * time.Second) // A real service would serve here.
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
