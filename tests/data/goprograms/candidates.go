// Candidates take turns at leading, and somebody looks on.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

type Candidate struct {
	name     string
	session  *concurrency.Session
	election *concurrency.Election
	terms    int
}

type Log struct {
	sync.Mutex
	lines []string
}

func (l *Log) Add(format string, a ...any) {
	l.Lock()
	l.lines = append(l.lines, fmt.Sprintf(format, a...))
	l.Unlock()
}

func campaign(ctx context.Context, cli *clientv3.Client, name, prefix string, ttl int, l *Log) (*Candidate, error) {
	s, err := concurrency.NewSession(cli, concurrency.WithTTL(ttl))
	if err != nil {
		return nil, err
	}
	c := &Candidate{name: name, session: s, election: concurrency.NewElection(s, prefix)}
	if err := c.election.Campaign(ctx, name); err != nil {
		s.Close()
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	c.terms++
	l.Add("%s leads", name)
	return c, nil
}

func main() {
	var (
		prefix = flag.String("election", "/jobs/leader", "where to campaign")
		ttl    = flag.Int("ttl", 5, "session ttl in seconds")
		rounds = flag.Uint("rounds", 3, "how often")
	)
	flag.Parse()
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379", "127.0.0.1:22379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	ctx := context.Background()

	watcher, err := concurrency.NewSession(cli)
	if err != nil {
		log.Fatal(err)
	}
	observer := concurrency.NewElection(watcher, *prefix)
	if _, err := observer.Leader(ctx); errors.Is(err, concurrency.ErrElectionNoLeader) {
		fmt.Println("nobody leads:", err)
	}
	octx, stop := context.WithCancel(ctx)
	seen := make(chan string)
	go func() {
		for resp := range observer.Observe(octx) {
			seen <- string(resp.Kvs[0].Value)
		}
		close(seen)
	}()

	l := new(Log)
	first, err := campaign(ctx, cli, "node-0", *prefix, *ttl, l)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("observed", <-seen)
	queue := make(chan *Candidate)
	var wg sync.WaitGroup
	for i := uint(1); i <= *rounds; i++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			time.Sleep(time.Duration(i) * 100 * time.Millisecond)
			c, err := campaign(ctx, cli, "node-"+strconv.Itoa(int(i)), *prefix, *ttl, l)
			if err != nil {
				log.Println(err)
				return
			}
			queue <- c
		}()
	}
	time.Sleep(600 * time.Millisecond)
	impatient, cancel := context.WithTimeout(ctx, 200*time.Millisecond)
	_, err = campaign(impatient, cli, "impatient", *prefix, *ttl, l)
	cancel()
	fmt.Println(err, errors.Is(err, context.DeadlineExceeded))

	if err := first.election.Proclaim(ctx, "node-0 (busy)"); err != nil {
		log.Print(err)
	}
	fmt.Println("observed", <-seen)
	leader := first
	for range *rounds {
		resp, err := leader.election.Leader(ctx)
		if err != nil {
			log.Fatal(err)
		}
		own := string(resp.Kvs[0].Key) == leader.election.Key()
		fmt.Printf("%s owns its key: %t, rev %t\n", leader.name, own, leader.election.Rev() == resp.Kvs[0].CreateRevision)
		if leader.name == "node-1" {
			// It crashes: its session ends, nobody resigns.
			leader.session.Close()
		} else if err := leader.election.Resign(ctx); err != nil {
			log.Fatal(err)
		}
		leader = <-queue
		fmt.Println("observed", <-seen)
	}
	wg.Wait()
	select {
	case <-leader.session.Done():
		fmt.Println("session lost")
	default:
		fmt.Println(leader.name, "still there")
	}
	_, err = cli.Revoke(ctx, leader.session.Lease())
	<-leader.session.Done()
	fmt.Println("expired", err, leader.election.Proclaim(ctx, "late"))
	stop()
	for range seen {
	}
	for i, line := range l.lines {
		fmt.Fprintln(os.Stdout, i, line)
	}
}
