// Cron workers that share their runs: who locks a run's key does it, the others go on after a while.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

type Task interface {
	Run(ctx context.Context, fence int64) error
}

type TaskFunc func(context.Context, int64) error

func (f TaskFunc) Run(ctx context.Context, fence int64) error { return f(ctx, fence) }

type Retry struct {
	Tries int
	Wait  time.Duration
}

func (r Retry) Do(f func() error) (err error) {
	for i := range r.Tries {
		if err = f(); err == nil || errors.Is(err, context.Canceled) {
			return err
		}
		if i < r.Tries-1 {
			time.Sleep(r.Wait << i)
		}
	}
	return fmt.Errorf("%d tries: %w", r.Tries, err)
}

type Worker struct {
	Name  string
	cli   *clientv3.Client
	retry Retry
	did   []string
}

func (w *Worker) Once(ctx context.Context, name string, task Task) (ran bool, err error) {
	session, err := concurrency.NewSession(w.cli, concurrency.WithTTL(5))
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, session.Close()) }()
	lock := concurrency.NewMutex(session, "/locks/"+name)
	switch err := lock.TryLock(ctx); {
	case errors.Is(err, concurrency.ErrLocked):
		return false, nil
	case err != nil:
		return false, err
	}
	defer lock.Unlock(context.WithoutCancel(ctx))
	done := "/done/" + name
	begun, err := w.cli.Txn(ctx).
		If(clientv3.Compare(clientv3.CreateRevision(done), "=", 0), lock.IsOwner()).
		Then(clientv3.OpPut(done, w.Name)).
		Else(clientv3.OpGet(done)).
		Commit()
	if err != nil || !begun.Succeeded {
		return false, err
	}
	err = w.retry.Do(func() error { return task.Run(ctx, lock.Header().Revision) })
	if err == nil {
		w.did = append(w.did, name)
	}
	return true, err
}

func main() {
	cli, err := clientv3.New(clientv3.Config{
		Endpoints:   strings.Split("127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379", ","),
		DialTimeout: 5 * time.Second,
	})
	if err != nil {
		log.Fatalln("connect:", err)
	}
	defer cli.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()

	var mu sync.Mutex
	runs := map[string]int{}
	var fences []int64
	job := func(name string, fails int) Task {
		return TaskFunc(func(_ context.Context, fence int64) error {
			mu.Lock()
			defer mu.Unlock()
			if runs[name]++; runs[name] <= fails {
				return fmt.Errorf("%s: attempt %d", name, runs[name])
			}
			fences = append(fences, fence)
			return nil
		})
	}
	workers := []*Worker{{Name: "a", cli: cli}, {Name: "b", cli: cli}, {Name: "c", cli: cli}}
	for _, tick := range []string{"09:00", "09:01", "09:02"} {
		var all sync.WaitGroup
		for _, w := range workers {
			w.retry = Retry{3, 5 * time.Millisecond}
			all.Add(1)
			go func() {
				defer all.Done()
				fails := map[string]int{"09:01": 2, "09:02": 3}[tick]
				if ran, err := w.Once(ctx, "report/"+tick, job(tick, fails)); ran && err != nil {
					fmt.Println(tick, err)
				}
			}()
		}
		all.Wait()
	}
	fmt.Println(runs)
	total := 0
	for _, w := range workers {
		total += len(w.did)
	}
	left, err := cli.Get(ctx, "/locks/", clientv3.WithPrefix(), clientv3.WithCountOnly())
	if err != nil {
		log.Fatal(err)
	}
	done, _ := cli.Get(ctx, "/done/", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	for _, kv := range done.Kvs {
		fmt.Printf("%s %d\n", kv.Key, kv.Version)
	}
	fmt.Println(total, left.Count, len(fences), fences[0] < fences[1])
}
