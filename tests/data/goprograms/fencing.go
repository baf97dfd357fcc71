// Locks whose tokens keep the late ones out.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"golang.org/x/sync/errgroup"
)

// Storage refuses writes of those whose token is older than one it saw.
type Storage struct {
	mu    sync.Mutex
	token int64
	data  map[string]string
	order []string
}

var ErrStale = errors.New("stale token")

func (s *Storage) Write(token int64, key, value string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if token < s.token {
		return fmt.Errorf("write %s=%s: %w", key, value, ErrStale)
	}
	s.token = token
	s.data[key] = value
	s.order = append(s.order, value)
	return nil
}

type Locker struct {
	cli *clientv3.Client
	ttl int
}

func (l Locker) Do(ctx context.Context, name string, f func(ctx context.Context, token int64) error) (err error) {
	session, err := concurrency.NewSession(l.cli, concurrency.WithTTL(l.ttl), concurrency.WithContext(ctx))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, session.Close()) }()
	m := concurrency.NewMutex(session, "/locks/"+name)
	if err := m.Lock(ctx); err != nil {
		return err
	}
	defer m.Unlock(context.WithoutCancel(ctx))
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		select {
		case <-session.Done():
			cancel(errors.New("lease lost"))
		case <-ctx.Done():
		}
	}()
	return f(ctx, m.Header().Revision)
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	store := &Storage{data: map[string]string{}}
	locker := Locker{cli: cli, ttl: 3}
	g, ctx := errgroup.WithContext(context.Background())
	inside := 0
	for i := range 4 {
		g.Go(func() error {
			time.Sleep(time.Duration(i) * 100 * time.Millisecond)
			return locker.Do(ctx, "report", func(ctx context.Context, token int64) error {
				inside++
				defer func() { inside-- }()
				if inside != 1 {
					return fmt.Errorf("%d inside", inside)
				}
				time.Sleep(150 * time.Millisecond)
				return store.Write(token, "owner", fmt.Sprint("worker ", i))
			})
		})
	}
	fmt.Println(g.Wait(), store.order)

	s1, _ := concurrency.NewSession(cli, concurrency.WithTTL(2))
	s2, _ := concurrency.NewSession(cli)
	defer s2.Close()
	a, b := concurrency.NewMutex(s1, "/locks/x"), concurrency.NewMutex(s2, "/locks/x")
	bg := context.Background()
	fmt.Println(a.Lock(bg), b.TryLock(bg), errors.Is(b.TryLock(bg), concurrency.ErrLocked))
	old := a.Header().Revision
	s1.Orphan()
	start := time.Now()
	if err := b.Lock(bg); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	waited := time.Since(start)
	fmt.Println("taken over after the lease ended:", waited > time.Second, waited < 6*time.Second)
	fmt.Println(store.Write(b.Header().Revision, "x", "b"), store.Write(old, "x", "a"))
	txn, err := cli.Txn(bg).If(b.IsOwner()).Then(clientv3.OpPut("guarded", "yes")).Commit()
	fmt.Println(txn.Succeeded, err)
	txn, err = cli.Txn(bg).If(a.IsOwner()).Then(clientv3.OpPut("guarded", "no")).Commit()
	fmt.Println(txn.Succeeded, err)
	l := concurrency.NewLocker(s2, "/locks/y")
	l.Lock()
	l.Unlock()
	fmt.Println(b.Unlock(bg), b.Unlock(bg), store.data)
}
