package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

type result struct {
	id, value int
	err       error
}

func worker(id int, jobs <-chan int, results chan<- result) {
	for job := range jobs {
		if job%4 == 0 {
			results <- result{id, job, errors.New("refused")}
			continue
		}
		results <- result{id: id, value: job * job}
	}
}

func producer(ctx context.Context) <-chan int {
	out := make(chan int)
	go func() {
		defer close(out)
		for i := 0; ; i++ {
			select {
			case out <- i:
			case <-ctx.Done():
				return
			}
		}
	}()
	return out
}

func main() {
	jobs, results := make(chan int, 10), make(chan result)
	var wg sync.WaitGroup
	for id := 1; id <= 3; id++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			worker(id, jobs, results)
		}()
	}
	go func() {
		for i := 1; i <= 9; i++ {
			jobs <- i
		}
		close(jobs)
		wg.Wait()
		close(results)
	}()
	sum, failed := 0, 0
	for r := range results {
		if r.err != nil {
			failed++
		}
		sum += r.value
	}
	fmt.Println(sum, failed)

	ctx, cancel := context.WithCancel(context.Background())
	total := 0
	for i := range producer(ctx) {
		if total += i; total > 20 {
			break
		}
	}
	cancel()
	fmt.Println(total, ctx.Err(), context.Cause(ctx))

	var once sync.Once
	var count atomic.Int64
	var older int32
	for range 5 {
		once.Do(func() { count.Add(100) })
		count.Add(1)
		atomic.AddInt32(&older, 2)
	}
	fmt.Println(count.Load(), atomic.LoadInt32(&older))

	timeout := time.After(50 * time.Millisecond)
	ticker := time.NewTicker(20 * time.Millisecond)
	ticks := 0
loop:
	for {
		select {
		case <-ticker.C:
			ticks++
		case <-timeout:
			break loop
		}
	}
	ticker.Stop()
	fmt.Println("ticks", ticks)

	cond := sync.NewCond(new(sync.Mutex))
	ready := false
	go func() {
		time.Sleep(time.Millisecond)
		cond.L.Lock()
		ready = true
		cond.L.Unlock()
		cond.Broadcast()
	}()
	cond.L.Lock()
	for !ready {
		cond.Wait()
	}
	cond.L.Unlock()

	type key struct{}
	valued := context.WithValue(context.Background(), key{}, "v")
	inner, stop := context.WithTimeout(valued, 10*time.Millisecond)
	defer stop()
	<-inner.Done()
	fmt.Println(inner.Value(key{}), inner.Err(), valued.Err())
	select {
	case v, ok := <-producer(inner):
		fmt.Println(v == 0, ok || v == 0)
	default:
		fmt.Println("nothing yet")
	}
	var shared sync.Map
	shared.Store("a", 1)
	got, loaded := shared.LoadOrStore("a", 2)
	fmt.Println(got, loaded)
	unbuffered := make(chan int)
	fmt.Println("now it hangs")
	<-unbuffered
}
