// Publish and subscribe: whoever watches a prefix hears of each change, in its order.
package main

import (
	"context"
	"fmt"
	"log"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	ctx, cancel := context.WithCancel(context.Background())
	var subscribers sync.WaitGroup
	web, api := map[string]string{}, map[string]string{}
	for _, config := range []map[string]string{web, api} {
		subscribers.Add(1)
		go func(config map[string]string) {
			defer subscribers.Done()
			for resp := range cli.Watch(ctx, "config/", clientv3.WithPrefix()) {
				for _, event := range resp.Events {
					config[string(event.Kv.Key)] = string(event.Kv.Value)
				}
			}
		}(config)
	}
	time.Sleep(100 * time.Millisecond)

	for _, it := range [][2]string{{"color", "red"}, {"size", "12"}, {"color", "blue"}} {
		if _, err := cli.Put(ctx, "config/"+it[0], it[1]); err != nil {
			log.Fatal(err)
		}
	}
	time.Sleep(100 * time.Millisecond)
	cancel()
	subscribers.Wait()
	fmt.Println("web:", web)
	fmt.Println("api:", api)
}
