package main

import (
	"context"
	"fmt"
	"log"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: strings.Split("127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379", ",")})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	var wg sync.WaitGroup
	total := 0
	inside := 0
	for i := 0; i < 4; i++ {
		wg.Add(1)
		go func(worker int) {
			defer wg.Done()
			session, err := concurrency.NewSession(cli, concurrency.WithTTL(5))
			if err != nil {
				log.Fatal(err)
			}
			defer session.Close()
			mutex := concurrency.NewMutex(session, "/locks/total")
			for round := 0; round < 3; round++ {
				if err := mutex.Lock(context.TODO()); err != nil {
					log.Fatal(err)
				}
				inside++
				if inside != 1 {
					fmt.Println("two inside!")
				}
				was := total
				time.Sleep(5 * time.Millisecond)
				total = was + 1
				inside--
				if err := mutex.Unlock(context.TODO()); err != nil {
					log.Fatal(err)
				}
			}
		}(i)
	}
	wg.Wait()
	fmt.Println("total", total)

	s1, _ := concurrency.NewSession(cli)
	defer s1.Close()
	s2, _ := concurrency.NewSession(cli)
	defer s2.Close()
	m1 := concurrency.NewMutex(s1, "/my-lock/")
	m2 := concurrency.NewMutex(s2, "/my-lock/")
	if err := m1.Lock(context.TODO()); err != nil {
		log.Fatal(err)
	}
	fmt.Println("acquired lock for s1", strings.HasPrefix(m1.Key(), "/my-lock/"))
	if err := m2.TryLock(context.TODO()); err == concurrency.ErrLocked {
		fmt.Println("s2 is told:", err)
	}
	m2Locked := make(chan struct{})
	go func() {
		defer close(m2Locked)
		if err := m2.Lock(context.TODO()); err != nil {
			log.Fatal(err)
		}
	}()
	time.Sleep(50 * time.Millisecond)
	if err := m1.Unlock(context.TODO()); err != nil {
		log.Fatal(err)
	}
	fmt.Println("released lock for s1")
	<-m2Locked
	fmt.Println("acquired lock for s2")
	short, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	fmt.Println(m1.Lock(short))
}
