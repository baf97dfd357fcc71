package main

import (
	"context"
	"fmt"
	"math/rand"
	"os"
	"os/signal"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type worker struct {
	id    int
	beats int
}

func (w *worker) run(ctx context.Context, cli *clientv3.Client, every time.Duration) error {
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
			w.beats++
			key := fmt.Sprintf("workers/%02d", w.id)
			if _, err := cli.Put(ctx, key, fmt.Sprint(w.beats)); err != nil {
				return err
			}
		}
	}
}

func main() {
	rand.Seed(time.Now().UnixNano())
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt)
	defer signal.Stop(signals)
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 1050*time.Millisecond)
	defer cancel()
	var wg sync.WaitGroup
	errs := make([]error, 3)
	for i := range errs {
		wg.Add(1)
		go func(i int) {
			defer wg.Done()
			w := &worker{id: i}
			errs[i] = w.run(ctx, cli, time.Duration(200+i*100)*time.Millisecond)
		}(i)
	}
	wg.Wait()
	fmt.Println(errs)
	all, err := cli.Get(context.Background(), "workers/", clientv3.WithPrefix())
	if err != nil {
		panic(err)
	}
	for _, kv := range all.Kvs {
		fmt.Printf("%s beat %s times\n", kv.Key, kv.Value)
	}
	picked := all.Kvs[rand.Intn(len(all.Kvs))]
	order := rand.Perm(5)
	sum := 0
	for _, n := range order {
		sum += n
	}
	fmt.Println(len(picked.Value) == 1, sum, rand.Float64() < 1)
	select {
	case s := <-signals:
		fmt.Println(s)
	default:
		fmt.Println("no signal")
	}
}
