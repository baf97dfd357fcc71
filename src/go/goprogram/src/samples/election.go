// Leader election: the first one leads until it resigns, then the next.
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

func lead(cli *clientv3.Client, name string) {
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(5))
	if err != nil {
		log.Fatal(err)
	}
	defer session.Close()
	election := concurrency.NewElection(session, "/leader")
	if err := election.Campaign(context.Background(), name); err != nil {
		log.Fatal(err)
	}
	leader, err := election.Leader(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%s leads: %s\n", name, leader.Kvs[0].Value)
	time.Sleep(300 * time.Millisecond)
	if err := election.Resign(context.Background()); err != nil {
		log.Fatal(err)
	}
	fmt.Println(name, "resigned")
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	var all sync.WaitGroup
	for _, name := range []string{"ann", "bob", "cid"} {
		all.Add(1)
		go func(name string) {
			defer all.Done()
			lead(cli, name)
		}(name)
		time.Sleep(50 * time.Millisecond)
	}
	all.Wait()
}
