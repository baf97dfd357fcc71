// A distributed queue: a job stays in etcd until it is done, so a worker's crash cannot lose it.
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

// work runs unclaimed jobs, oldest first, until the queue is empty.
func work(cli *clientv3.Client, name string) {
	ctx := context.Background()
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(5))
	if err != nil {
		log.Fatal(err)
	}
	defer session.Close()

	oldestFirst := clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend)
	for {
		jobs, err := cli.Get(ctx, "jobs/", clientv3.WithPrefix(), oldestFirst)
		if err != nil {
			log.Fatal(err)
		}
		if len(jobs.Kvs) == 0 {
			return
		}
		for _, job := range jobs.Kvs {
			key := string(job.Key)
			claim := "running/" + key
			unchanged := clientv3.Compare(clientv3.ModRevision(key), "=", job.ModRevision)
			// The claim has a lease and the job has none. If this worker crashes, another one takes over.
			claimed, err := cli.Txn(ctx).
				If(unchanged, clientv3.Compare(clientv3.CreateRevision(claim), "=", 0)).
				Then(clientv3.OpPut(claim, name, clientv3.WithLease(session.Lease()))).
				Commit()
			if err != nil {
				log.Fatal(err)
			}
			if !claimed.Succeeded {
				continue
			}
			fmt.Println(name, "does:", string(job.Value))
			time.Sleep(400 * time.Millisecond)

			// Delete the finished job, unless the claim has expired in the meantime.
			_, err = cli.Txn(ctx).
				If(clientv3.Compare(clientv3.CreateRevision(claim), "=", claimed.Header.Revision)).
				Then(clientv3.OpDelete(key), clientv3.OpDelete(claim)).
				Commit()
			if err != nil {
				log.Fatal(err)
			}
		}
		time.Sleep(200 * time.Millisecond)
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
			work(cli, name)
		}(name)
		time.Sleep(200 * time.Millisecond)
	}
	workers.Wait()
}
