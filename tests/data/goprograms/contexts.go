// A tree of contexts, groups that end each other, what is done once.
package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
)

type ctxKey string
type userKey struct{}

const traceID ctxKey = "trace"

func WithUser(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, userKey{}, name)
}

func User(ctx context.Context) (string, bool) {
	name, ok := ctx.Value(userKey{}).(string)
	return name, ok
}

var errShutdown = errors.New("server is shutting down")

type Server struct {
	mu    sync.Mutex
	cond  *sync.Cond
	ready bool
	log   []string
}

func (s *Server) logf(ctx context.Context, format string, args ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.log = append(s.log, fmt.Sprintf("[%v] ", ctx.Value(traceID))+fmt.Sprintf(format, args...))
}

func slow(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func main() {
	root, stop := context.WithCancelCause(context.WithValue(context.Background(), traceID, "t-1"))
	child, cancel := context.WithTimeout(WithUser(root, "ann"), 80*time.Millisecond)
	defer cancel()
	grand, cancel2 := context.WithDeadline(child, time.Now().Add(time.Hour))
	defer cancel2()
	name, ok := User(grand)
	_, none := User(root)
	fmt.Println(name, ok, none, grand.Value(traceID), grand.Value("trace"))
	d, has := grand.Deadline()
	fmt.Println(has, time.Until(d) < 100*time.Millisecond)
	err := slow(grand, time.Second)
	fmt.Println(err, errors.Is(err, context.DeadlineExceeded), grand.Err(), root.Err())
	stop(errShutdown)
	stop(nil)
	fmt.Println(slow(root, time.Second), root.Err(), context.Cause(child))

	s := &Server{}
	s.cond = sync.NewCond(&s.mu)
	g, ctx := errgroup.WithContext(context.WithValue(context.Background(), traceID, 7))
	for i, wait := range []int{10, 20, 60, 200} {
		g.Go(func() error {
			if err := slow(ctx, time.Duration(wait)*time.Millisecond); err != nil {
				s.logf(ctx, "%d gave up: %v", i, ctx.Err())
				return err
			}
			s.logf(ctx, "%d done", i)
			if i == 2 {
				return fmt.Errorf("worker %d: %w", i, errShutdown)
			}
			return nil
		})
	}
	fmt.Println(g.Wait())
	fmt.Println(strings.Join(s.log, "\n"))

	var wg sync.WaitGroup
	order := make(chan int, 5)
	for i := 1; i <= 3; i++ {
		wg.Add(1)
		go func(id int) {
			defer wg.Done()
			s.mu.Lock()
			for !s.ready {
				s.cond.Wait()
			}
			s.mu.Unlock()
			order <- id
		}(i)
	}
	time.Sleep(time.Millisecond)
	s.mu.Lock()
	s.ready = true
	s.cond.Broadcast()
	s.mu.Unlock()
	wg.Wait()
	close(order)
	sum := 0
	for id := range order {
		sum += id
	}
	fmt.Println("sum", sum)
	once := sync.OnceValues(func() (int, error) { fmt.Println("computing"); return 42, nil })
	for range 2 {
		v, err := once()
		fmt.Println(v, err)
	}
	stopf := context.AfterFunc(ctx, func() { fmt.Println("after") })
	time.Sleep(time.Millisecond)
	fmt.Println(stopf(), ctx)
	fmt.Println(context.WithoutCancel(ctx), context.TODO())
	pool := sync.Pool{New: func() any { return new(strings.Builder) }}
	b := pool.Get().(*strings.Builder)
	b.WriteString("pooled")
	fmt.Println(b)
	b.Reset()
	pool.Put(b)
	var m sync.Map
	m.Store("a", 1)
	v, loaded := m.LoadOrStore("a", 2)
	m.Range(func(k, v any) bool { fmt.Println(k, v); return true })
	fmt.Println(v, loaded)
	wg.Go(func() { m.Delete("a") })
	wg.Wait()
	_, ok = m.LoadAndDelete("a")
	fmt.Println(ok, s.mu.TryLock(), s.mu.TryLock())
}
