package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sort"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"
	"golang.org/x/sync/singleflight"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Endpoint is what a service says of itself.
type Endpoint struct {
	ID      string            `json:"id"`
	Addr    string            `json:"addr"`
	Weight  int               `json:"weight,string"`
	Meta    map[string]string `json:"meta,omitempty"`
	Started time.Time         `json:"started"`
	Timeout Timeout           `json:"timeout"`
}

type Timeout time.Duration

func (t Timeout) MarshalText() ([]byte, error) { return []byte(time.Duration(t).String()), nil }

func (t *Timeout) UnmarshalText(text []byte) error {
	d, err := time.ParseDuration(string(text))
	*t = Timeout(d)
	return err
}

type registry struct {
	sync.Mutex
	all map[string]Endpoint
}

func (r *registry) take(kv []byte) error {
	var e Endpoint
	if err := json.Unmarshal(kv, &e); err != nil {
		return fmt.Errorf("bad entry: %w", err)
	}
	r.Lock()
	defer r.Unlock()
	r.all[e.ID] = e
	return nil
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, DialTimeout: 5 * time.Second})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	began := time.Date(2024, 5, 6, 7, 8, 9, 0, time.UTC)
	g, ctx := errgroup.WithContext(context.Background())
	g.SetLimit(2)
	for i := 1; i <= 5; i++ {
		g.Go(func() error {
			id := fmt.Sprintf("order-%d", i)
			value, err := json.Marshal(Endpoint{ID: id, Addr: fmt.Sprintf("10.0.0.%d:8080", i), Weight: i * 10, Started: began, Timeout: Timeout(time.Duration(i) * time.Second)})
			if err != nil {
				return err
			}
			_, err = cli.Put(ctx, "/services/"+id, string(value))
			return err
		})
	}
	fmt.Println("registered", g.Wait(), ctx.Err())
	if _, err := cli.Put(context.Background(), "/services/broken", `{"id":5,"weight":"x"}`); err != nil {
		panic(err)
	}

	resp, err := cli.Get(context.Background(), "/services/", clientv3.WithPrefix())
	if err != nil {
		panic(err)
	}
	r := &registry{all: map[string]Endpoint{}}
	for _, kv := range resp.Kvs {
		if err := r.take(kv.Value); err != nil {
			var wrong *json.UnmarshalTypeError
			fmt.Println(string(kv.Key), err, errors.As(err, &wrong))
		}
	}
	var names []string
	for name, e := range r.all {
		names = append(names, fmt.Sprint(name, " ", e.Addr, " ", e.Weight, " ", e.Started, " ", time.Duration(e.Timeout)))
	}
	sort.Strings(names)
	for _, name := range names {
		fmt.Println(name)
	}

	log := slog.New(slog.NewJSONHandler(os.Stdout, &slog.HandlerOptions{ReplaceAttr: func(groups []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey {
			return slog.Attr{}
		}
		return a
	}}))
	log.Info("listed", "count", resp.Count, "first", r.all["order-1"])

	ctx, cancel := context.WithTimeout(context.Background(), time.Nanosecond)
	defer cancel()
	_, err = cli.Get(ctx, "a")
	fmt.Println(status.Code(err), status.FromContextError(err).Code(), errors.Is(err, context.DeadlineExceeded))
	_, err = cli.Get(context.Background(), "")
	s, ok := status.FromError(err)
	fmt.Println(s.Code(), s.Message(), ok)
	err = status.Errorf(codes.Unavailable, "no %s", "leader")
	s, ok = status.FromError(err)
	fmt.Println(err, s.Code() == codes.Unavailable, s.Message(), ok, status.Code(nil))

	var once singleflight.Group
	var calls int
	var wg sync.WaitGroup
	for range 3 {
		wg.Add(1)
		go func() {
			defer wg.Done()
			v, err, _ := once.Do("key", func() (any, error) { calls++; time.Sleep(50 * time.Millisecond); return "value", nil })
			if v != "value" || err != nil {
				fmt.Println(v, err)
			}
		}()
	}
	wg.Wait()
	fmt.Println("calls", calls)

	sem := semaphore.NewWeighted(3)
	fmt.Println(sem.TryAcquire(2), sem.TryAcquire(2), sem.Acquire(ctx, 2))
	go func() { time.Sleep(10 * time.Millisecond); sem.Release(2) }()
	fmt.Println(sem.Acquire(context.Background(), 3))

	g, ctx = errgroup.WithContext(context.Background())
	g.Go(func() error { return errors.New("first") })
	g.Go(func() error { <-ctx.Done(); return ctx.Err() })
	fmt.Println(g.Wait(), context.Cause(ctx))
}
