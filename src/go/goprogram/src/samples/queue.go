// A distributed queue: two workers take the oldest job; a transaction sees that nobody takes it twice.
package main

import (
	"context"
	"fmt"
	"log"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// take deletes the oldest job and gives it back; nothing if there is none.
func take(cli *clientv3.Client) string {
	for {
		oldest, err := cli.Get(context.Background(), "jobs/", clientv3.WithFirstCreate()...)
		if err != nil {
			log.Fatal(err)
		}
		if len(oldest.Kvs) == 0 {
			return ""
		}
		key := string(oldest.Kvs[0].Key)
		done, err := cli.Txn(context.Background()).
			If(clientv3.Compare(clientv3.Version(key), ">", 0)).
			Then(clientv3.OpDelete(key)).
			Commit()
		if err != nil {
			log.Fatal(err)
		}
		if done.Succeeded {
			return string(oldest.Kvs[0].Value)
		}
	}
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	for i, job := range []string{"wash", "dry", "iron", "fold"} {
		if _, err := cli.Put(context.Background(), fmt.Sprintf("jobs/%03d", i), job); err != nil {
			log.Fatal(err)
		}
	}
	var workers sync.WaitGroup
	for _, name := range []string{"ann", "bob"} {
		workers.Add(1)
		go func(name string) {
			defer workers.Done()
			for job := take(cli); job != ""; job = take(cli) {
				fmt.Println(name, "does:", job)
				time.Sleep(100 * time.Millisecond)
			}
		}(name)
		time.Sleep(50 * time.Millisecond)
	}
	workers.Wait()
}
