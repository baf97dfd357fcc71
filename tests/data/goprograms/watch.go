package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

type config struct {
	sync.RWMutex
	values map[string]string
}

func (c *config) follow(ctx context.Context, cli *clientv3.Client, from int64, done *sync.WaitGroup) {
	defer done.Done()
	changes := cli.Watch(ctx, "config/", clientv3.WithPrefix(), clientv3.WithPrevKV(), clientv3.WithRev(from))
	for response := range changes {
		for _, event := range response.Events {
			c.Lock()
			switch event.Type {
			case mvccpb.PUT:
				c.values[string(event.Kv.Key)] = string(event.Kv.Value)
				before := "nothing"
				if event.PrevKv != nil {
					before = string(event.PrevKv.Value)
				}
				fmt.Printf("%s %s: %s -> %s create=%t modify=%t\n", event.Type, event.Kv.Key, before, event.Kv.Value, event.IsCreate(), event.IsModify())
			case mvccpb.DELETE:
				delete(c.values, string(event.Kv.Key))
				fmt.Printf("%s %s, was %s\n", event.Type, event.Kv.Key, event.PrevKv.Value)
			}
			c.Unlock()
		}
	}
	fmt.Println("no more changes:", ctx.Err())
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"localhost:2379"}, DialTimeout: 2 * time.Second})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithCancel(context.Background())
	first, _ := cli.Put(ctx, "config/color", "red")
	c := &config{values: map[string]string{}}
	var done sync.WaitGroup
	done.Add(1)
	go c.follow(ctx, cli, first.Header.Revision, &done)
	cli.Put(ctx, "config/color", "blue")
	cli.Put(ctx, "config/size", "12")
	cli.Delete(ctx, "config/color")
	cli.Put(ctx, "other", "not seen")
	time.Sleep(500 * time.Millisecond)
	c.RLock()
	fmt.Println(c.values)
	c.RUnlock()
	cancel()
	done.Wait()

	cli.Compact(context.Background(), 4)
	for response := range cli.Watch(context.Background(), "config/color", clientv3.WithRev(2)) {
		fmt.Println(response.Err(), response.CompactRevision, response.Canceled, len(response.Events))
	}
}
