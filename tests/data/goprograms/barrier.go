package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/coreos/etcd/clientv3"
)

// Barrier lets everybody go on once its key is gone.
type Barrier struct {
	client *clientv3.Client
	key    string
}

func (b *Barrier) Hold() error {
	resp, err := b.client.Txn(context.Background()).
		If(clientv3.Compare(clientv3.CreateRevision(b.key), "=", 0)).
		Then(clientv3.OpPut(b.key, "")).
		Commit()
	if err == nil && !resp.Succeeded {
		err = fmt.Errorf("barrier %s is held already", b.key)
	}
	return err
}

func (b *Barrier) Release() error {
	_, err := b.client.Delete(context.Background(), b.key)
	return err
}

func (b *Barrier) Wait() {
	resp, err := b.client.Get(context.Background(), b.key)
	if err != nil || len(resp.Kvs) == 0 {
		return
	}
	changes := b.client.Watch(context.Background(), b.key, clientv3.WithRev(resp.Header.Revision+1))
	for r := range changes {
		for _, e := range r.Events {
			if e.Type == clientv3.EventTypeDelete {
				return
			}
		}
	}
}

func main() {
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{"localhost:2379"}, DialTimeout: 5 * time.Second})
	if err != nil {
		panic(err)
	}
	defer client.Close()
	b := &Barrier{client, "barriers/start"}
	fmt.Println(b.Hold(), "/", b.Hold())
	var mu sync.Mutex
	var wg sync.WaitGroup
	passed := 0
	for i := 0; i < 5; i++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			b.Wait()
			mu.Lock()
			passed++
			mu.Unlock()
		}()
	}
	time.Sleep(100 * time.Millisecond)
	mu.Lock()
	fmt.Println("passed", passed)
	mu.Unlock()
	fmt.Println(b.Release())
	wg.Wait()
	fmt.Println("passed", passed)
}
