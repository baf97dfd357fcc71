// A queue of tasks in etcd: workers claim with a transaction, hold by lease, and retry what was dropped.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"slices"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type Status string

const (
	Pending Status = "pending"
	Claimed Status = "claimed"
	Done    Status = "done"
)

type Task struct {
	ID     int
	Status Status `json:"status"`
	Tries  int    `json:"tries,omitempty"`
	Input  []int  `json:"input"`
	Output *int   `json:"output,omitempty"`
}

type Store[T any] struct {
	kv     clientv3.KV
	prefix string
}

type Versioned[T any] struct {
	Value T
	key   string
	rev   int64
}

var ErrConflict = errors.New("changed meanwhile")

func (s Store[T]) Create(ctx context.Context, name string, v T) error {
	text, err := json.Marshal(v)
	if err != nil {
		return err
	}
	key := s.prefix + name
	resp, err := s.kv.Txn(ctx).
		If(clientv3.Compare(clientv3.Version(key), "=", 0)).
		Then(clientv3.OpPut(key, string(text))).
		Commit()
	if err == nil && !resp.Succeeded {
		err = fmt.Errorf("create %s: %w", name, ErrConflict)
	}
	return err
}

func (s Store[T]) All(ctx context.Context) (out []Versioned[T], err error) {
	resp, err := s.kv.Get(ctx, s.prefix, clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	for _, kv := range resp.Kvs {
		v := Versioned[T]{key: string(kv.Key), rev: kv.ModRevision}
		if err := json.Unmarshal(kv.Value, &v.Value); err != nil {
			return nil, fmt.Errorf("%s: %w", kv.Key, err)
		}
		out = append(out, v)
	}
	return out, nil
}

func (s Store[T]) Update(ctx context.Context, v *Versioned[T], change func(*T), ops ...clientv3.Op) error {
	next := v.Value
	change(&next)
	text, err := json.Marshal(next)
	if err != nil {
		return err
	}
	resp, err := s.kv.Txn(ctx).
		If(clientv3.Compare(clientv3.ModRevision(v.key), "=", v.rev)).
		Then(append(ops, clientv3.OpPut(v.key, string(text)))...).
		Commit()
	switch {
	case err != nil:
		return err
	case !resp.Succeeded:
		return ErrConflict
	}
	v.Value, v.rev = next, resp.Header.Revision
	return nil
}

type worker struct {
	name  string
	tasks Store[Task]
	done  []int
}

func (w *worker) step(ctx context.Context) (more bool, err error) {
	all, err := w.tasks.All(ctx)
	if err != nil {
		return false, err
	}
	open := slices.DeleteFunc(all, func(t Versioned[Task]) bool { return t.Value.Status == Done })
	for _, t := range open {
		if t.Value.Status != Pending {
			continue
		}
		claim := clientv3.OpPut("/claims/"+strings.TrimPrefix(t.key, "/tasks/"), w.name)
		err := w.tasks.Update(ctx, &t, func(t *Task) { t.Status = Claimed; t.Tries++ }, claim)
		if errors.Is(err, ErrConflict) {
			continue
		} else if err != nil {
			return false, err
		}
		if t.Value.ID%3 == 0 && t.Value.Tries < 2 {
			return true, w.tasks.Update(ctx, &t, func(t *Task) { t.Status = Pending })
		}
		sum := 0
		for _, n := range t.Value.Input {
			sum += n
		}
		w.done = append(w.done, t.Value.ID)
		return true, w.tasks.Update(ctx, &t, func(t *Task) { t.Status, t.Output = Done, &sum })
	}
	return len(open) > 0, nil
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:22379"}, DialTimeout: 5 * time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	tasks := Store[Task]{cli, "/tasks/"}
	for i := range 7 {
		t := Task{ID: i, Status: Pending, Input: []int{i, i * i}}
		if err := tasks.Create(ctx, fmt.Sprintf("%03d", i), t); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println(tasks.Create(ctx, "003", Task{}))
	workers := []*worker{{name: "a", tasks: tasks}, {name: "b", tasks: tasks}, {name: "c", tasks: tasks}}
	var all sync.WaitGroup
	for _, w := range workers {
		all.Add(1)
		go func() {
			defer all.Done()
			for more := true; more; {
				var err error
				if more, err = w.step(ctx); err != nil {
					log.Println(w.name, err)
				}
			}
		}()
	}
	all.Wait()
	var ids []int
	for _, w := range workers {
		ids = append(ids, w.done...)
	}
	slices.Sort(ids)
	left, err := tasks.All(ctx)
	for _, t := range left {
		fmt.Print(t.Value.ID, ":", t.Value.Tries, "=", *t.Value.Output, " ")
	}
	fmt.Println(ids, err)
}
