// Workers share a queue by priority.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path"
	"sort"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	v3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

type Task struct {
	Name     string        `json:"name"`
	Priority uint16        `json:"priority"`
	Delay    time.Duration `json:"delay"`
	Attempt  int           `json:"attempt"`
}

// Queue is a priority queue: a key holds the priority, then the order of arrival.
type Queue struct {
	client *v3.Client
	prefix string
}

var errLost = errors.New("somebody was faster")

func (q *Queue) Enqueue(ctx context.Context, t Task) (string, error) {
	body, err := json.Marshal(&t)
	if err != nil {
		return "", err
	}
	dir := fmt.Sprintf("%s/%05d", q.prefix, math.MaxUint16-int(t.Priority))
	for {
		resp, err := q.client.Get(ctx, dir, v3.WithLastKey()...)
		if err != nil {
			return "", err
		}
		seq := 0
		if len(resp.Kvs) > 0 {
			if _, err := fmt.Sscanf(path.Base(string(resp.Kvs[0].Key)), "%d", &seq); err != nil {
				return "", err
			}
			seq++
		}
		key := fmt.Sprintf("%s/%016d", dir, seq)
		txn, err := q.client.Txn(ctx).If(v3.Compare(v3.Version(key), "=", 0)).Then(v3.OpPut(key, string(body))).Commit()
		switch {
		case err != nil:
			return "", err
		case txn.Succeeded:
			return strings.TrimPrefix(key, q.prefix+"/"), nil
		}
	}
}

func (q *Queue) claim(ctx context.Context, kv *mvccpb.KeyValue) (*Task, error) {
	key := string(kv.Key)
	txn, err := q.client.Txn(ctx).If(v3.Compare(v3.ModRevision(key), "=", kv.ModRevision)).Then(v3.OpDelete(key)).Commit()
	if err != nil {
		return nil, err
	}
	if !txn.Succeeded {
		return nil, errLost
	}
	t := &Task{}
	return t, json.Unmarshal(kv.Value, t)
}

func (q *Queue) Dequeue(ctx context.Context) (*Task, error) {
	for {
		resp, err := q.client.Get(ctx, q.prefix+"/", v3.WithFirstKey()...)
		if err != nil {
			return nil, err
		}
		if len(resp.Kvs) == 0 {
			if err := q.wait(ctx, resp.Header.Revision+1); err != nil {
				return nil, err
			}
			continue
		}
		if t, err := q.claim(ctx, resp.Kvs[0]); !errors.Is(err, errLost) {
			return t, err
		}
	}
}

func (q *Queue) wait(ctx context.Context, rev int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for w := range q.client.Watch(ctx, q.prefix+"/", v3.WithPrefix(), v3.WithRev(rev), v3.WithFilterDelete()) {
		if w.Err() != nil {
			return w.Err()
		}
		if len(w.Events) > 0 {
			return nil
		}
	}
	return ctx.Err()
}

type Stats struct {
	mu   sync.Mutex
	done map[string][]string
}

func worker(ctx context.Context, id int, q *Queue, st *Stats, counter string) error {
	name := fmt.Sprintf("w%d", id)
	for {
		t, err := q.Dequeue(ctx)
		if err != nil {
			if errors.Is(err, context.DeadlineExceeded) || errors.Is(ctx.Err(), context.DeadlineExceeded) {
				return nil
			}
			return err
		}
		if strings.HasPrefix(t.Name, "flaky") && t.Attempt < 2 {
			t.Attempt++
			if _, err := q.Enqueue(ctx, *t); err != nil {
				return err
			}
			continue
		}
		st.mu.Lock()
		st.done[t.Name] = append(st.done[t.Name], name)
		st.mu.Unlock()
		_, err = concurrency.NewSTM(q.client, func(s concurrency.STM) error {
			var n int
			fmt.Sscan(s.Get(counter), &n)
			s.Put(counter, fmt.Sprint(n+t.Attempt+1))
			return nil
		}, concurrency.WithAbortContext(ctx), concurrency.WithIsolation(concurrency.Serializable))
		if err != nil {
			return err
		}
		time.Sleep(t.Delay)
	}
}

func main() {
	cli, err := v3.NewFromURL("http://127.0.0.1:2379")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	defer cli.Close()
	q := &Queue{cli, "/queue/mail"}
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	for i, name := range []string{"welcome", "invoice", "flaky-report", "alert", "digest", "reset"} {
		key, err := q.Enqueue(ctx, Task{Name: name, Priority: uint16(i % 3 * 10), Delay: 10 * time.Millisecond})
		fmt.Println(key, err)
	}
	t, err := q.Dequeue(ctx)
	fmt.Printf("%+v %v\n", *t, err)
	st := &Stats{done: make(map[string][]string)}
	var wg sync.WaitGroup
	errs := make(chan error, 3)
	for id := range 3 {
		wg.Add(1)
		go func() { defer wg.Done(); errs <- worker(ctx, id, q, st, "/stats/done") }()
	}
	time.Sleep(500 * time.Millisecond)
	q.Enqueue(ctx, Task{Name: "late"})
	wg.Wait()
	close(errs)
	for err := range errs {
		fmt.Println("worker:", err)
	}
	var names []string
	for n, by := range st.done {
		names = append(names, fmt.Sprint(n, "×", len(by)))
	}
	sort.Strings(names)
	fmt.Println(names)
	resp, _ := cli.Get(context.Background(), "/", v3.WithPrefix())
	for _, kv := range resp.Kvs {
		fmt.Printf("%s=%s\n", kv.Key, kv.Value)
	}
}
