// A distributed lock: three workers share one counter, one at a time.
package main

import (
	"context"
	"fmt"
	"log"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	count := 0
	var workers sync.WaitGroup
	for i := 1; i <= 3; i++ {
		workers.Add(1)
		go func(number int) {
			defer workers.Done()
			session, err := concurrency.NewSession(cli, concurrency.WithTTL(5))
			if err != nil {
				log.Fatal(err)
			}
			defer session.Close()
			mutex := concurrency.NewMutex(session, "/locks/count")
			// Without these two lines, some of what was counted is lost.
			mutex.Lock(context.Background())
			defer mutex.Unlock(context.Background())

			before := count
			time.Sleep(50 * time.Millisecond)
			count = before + 1
			fmt.Printf("worker %d counted to %d\n", number, count)
		}(i)
		time.Sleep(20 * time.Millisecond)
	}
	workers.Wait()
	fmt.Println("all:", count)
}
