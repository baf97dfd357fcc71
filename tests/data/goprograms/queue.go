package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

var ErrEmpty = errors.New("the queue is empty")

type Queue struct {
	cli  *clientv3.Client
	name string
}

func (q Queue) Push(job string) error {
	for {
		key := fmt.Sprintf("%s/%020d", q.name, time.Now().UnixNano())
		done, err := q.cli.Txn(context.TODO()).
			If(clientv3.Compare(clientv3.CreateRevision(key), "=", 0)).
			Then(clientv3.OpPut(key, job)).Commit()
		if err != nil || done.Succeeded {
			return err
		}
	}
}

func (q Queue) take() (string, error) {
	first, err := q.cli.Get(context.TODO(), q.name+"/", clientv3.WithFirstCreate()...)
	if err != nil {
		return "", err
	}
	if len(first.Kvs) == 0 {
		return "", ErrEmpty
	}
	kv := first.Kvs[0]
	done, err := q.cli.Txn(context.TODO()).
		If(clientv3.Compare(clientv3.ModRevision(string(kv.Key)), "=", kv.ModRevision)).
		Then(clientv3.OpDelete(string(kv.Key))).Commit()
	if err != nil {
		return "", err
	}
	if !done.Succeeded {
		return q.take()
	}
	return string(kv.Value), nil
}

func (q Queue) Pop(ctx context.Context) (string, error) {
	job, err := q.take()
	if !errors.Is(err, ErrEmpty) {
		return job, err
	}
	for batch := range q.cli.Watch(ctx, q.name+"/", clientv3.WithPrefix(), clientv3.WithFilterDelete()) {
		for _, ev := range batch.Events {
			if ev.Type == mvccpb.PUT {
				return q.take()
			}
		}
	}
	return "", fmt.Errorf("pop %q: %w", q.name, ctx.Err())
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:32379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	q := Queue{cli, "jobs"}
	for _, job := range []string{"wash", "dry", "fold"} {
		if err := q.Push(job); err != nil {
			panic(err)
		}
	}
	for i := 0; i < 3; i++ {
		fmt.Println(q.Pop(context.Background()))
	}
	go func() {
		time.Sleep(200 * time.Millisecond)
		q.Push("iron")
	}()
	fmt.Println(q.Pop(context.Background()))
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	_, err = q.Pop(ctx)
	fmt.Println(err, errors.Is(err, context.DeadlineExceeded))
}
