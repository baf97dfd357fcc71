package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

type candidate struct {
	name     string
	session  *concurrency.Session
	election *concurrency.Election
}

func stand(cli *clientv3.Client, name string, ttl int) candidate {
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(ttl))
	if err != nil {
		panic(err)
	}
	return candidate{name, session, concurrency.NewElection(session, "boss")}
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithCancel(context.Background())
	a, b := stand(cli, "a", 2), stand(cli, "b", 30)
	if err := a.election.Campaign(ctx, a.name); err != nil {
		panic(err)
	}
	seen := make(chan string, 10)
	go func() {
		for resp := range b.election.Observe(ctx) {
			seen <- string(resp.Kvs[0].Value)
		}
		close(seen)
	}()
	fmt.Println("boss:", <-seen)
	won := make(chan error)
	go func() { won <- b.election.Campaign(ctx, b.name) }()
	select {
	case <-won:
		fmt.Println("too early")
	case <-time.After(300 * time.Millisecond):
		fmt.Println("b waits")
	}
	// Nobody renews a's lease any more: it ends by itself.
	a.session.Orphan()
	<-a.session.Done()
	fmt.Println("won:", <-won, "boss:", <-seen)
	header := b.election.Header()
	fmt.Println(header.Revision > 0, b.election.Rev() > 0, len(b.election.Key()) > 5)
	cancel()
	for range seen {
	}
	again := concurrency.ResumeElection(b.session, "boss", b.election.Key(), b.election.Rev())
	fmt.Println(again.Resign(context.Background()))
	_, err = again.Leader(context.Background())
	fmt.Println(err, err == concurrency.ErrElectionNoLeader)
}
