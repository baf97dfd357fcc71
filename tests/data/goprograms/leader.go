// Workers of which one leads: it hands out shards, hands over when it resigns, and the next goes on.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"strconv"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

type role uint8

const (
	follower role = iota
	candidate
	leading
)

func (r role) String() string { return [...]string{"follower", "candidate", "leader"}[r] }

type node struct {
	id       int
	role     role
	session  *concurrency.Session
	election *concurrency.Election
	terms    int
}

type report struct {
	node int
	term int
	what string
}

const shards = 6

func newNode(cli *clientv3.Client, id int) (*node, error) {
	s, err := concurrency.NewSession(cli, concurrency.WithTTL(10))
	if err != nil {
		return nil, err
	}
	return &node{id: id, session: s, election: concurrency.NewElection(s, "/leader")}, nil
}

func (n *node) name() string { return "node-" + strconv.Itoa(n.id) }

func (n *node) lead(ctx context.Context, cli *clientv3.Client, from int) (next int, err error) {
	for next = from; next < shards; next++ {
		if next == from+2 && n.id != 3 {
			return next, nil
		}
		key := fmt.Sprintf("/shards/%02d", next)
		held := clientv3.Compare(clientv3.CreateRevision(n.election.Key()), "=", n.election.Rev())
		resp, err := cli.Txn(ctx).If(held).Then(clientv3.OpPut(key, n.name())).Commit()
		if err != nil {
			return next, err
		}
		if !resp.Succeeded {
			return next, errors.New("not the leader any more")
		}
	}
	return next, nil
}

func (n *node) run(ctx context.Context, cli *clientv3.Client, progress *int, out chan<- report) {
	tell := func(format string, args ...any) { out <- report{n.id, n.terms, fmt.Sprintf(format, args...)} }
	n.role = candidate
	if err := n.election.Campaign(ctx, n.name()); err != nil {
		tell("lost: %v", err)
		return
	}
	n.role, n.terms = leading, n.terms+1
	defer func() { n.role = follower }()
	from := *progress
	next, err := n.lead(ctx, cli, from)
	*progress = next
	tell("%s did %d to %d (%v)", n.role, from, next, err)
	if err := n.election.Resign(ctx); err != nil {
		tell("resign: %v", err)
	}
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, DialTimeout: 3 * time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	out := make(chan report)
	var all sync.WaitGroup
	progress := 0
	nodes := make([]*node, 0, 3)
	for id := 1; id <= 3; id++ {
		n, err := newNode(cli, id)
		if err != nil {
			log.Fatal(err)
		}
		nodes = append(nodes, n)
	}
	observed := nodes[0].election.Observe(ctx)
	for i, n := range nodes {
		all.Add(1)
		go func() {
			defer all.Done()
			time.Sleep(time.Duration(i) * 300 * time.Millisecond)
			n.run(ctx, cli, &progress, out)
		}()
	}
	go func() { all.Wait(); close(out) }()
	for r := range out {
		fmt.Printf("%+v\n", r)
	}
	select {
	case resp := <-observed:
		fmt.Println("saw", strings.HasPrefix(string(resp.Kvs[0].Value), "node-"))
	case <-time.After(time.Second):
		fmt.Println("saw nobody")
	}
	got, err := cli.Get(ctx, "/shards/", clientv3.WithPrefix())
	if err != nil {
		log.Fatal(err)
	}
	by := map[string][]string{}
	for _, kv := range got.Kvs {
		by[string(kv.Value)] = append(by[string(kv.Value)], string(kv.Key[len("/shards/"):]))
	}
	fmt.Println(by)
	for _, n := range nodes {
		fmt.Print(n.role, " ", n.session.Close(), "; ")
	}
	_, err = nodes[0].election.Leader(ctx)
	fmt.Println(err, errors.Is(err, concurrency.ErrElectionNoLeader))
}
