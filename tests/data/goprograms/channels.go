// Pipelines, a sieve, philosophers, a bucket of tokens.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"sort"
	"strings"
	"sync"
	"syscall"
	"time"
)

func generate[T any](ctx context.Context, items ...T) <-chan T {
	out := make(chan T)
	go func() {
		defer close(out)
		for _, i := range items {
			select {
			case out <- i:
			case <-ctx.Done():
				return
			}
		}
	}()
	return out
}

func stage[A, B any](ctx context.Context, in <-chan A, f func(A) B) <-chan B {
	out := make(chan B, 1)
	go func() {
		defer close(out)
		for v := range in {
			select {
			case <-ctx.Done():
				return
			case out <- f(v):
			}
		}
	}()
	return out
}

func merge[T any](cs ...<-chan T) <-chan T {
	var wg sync.WaitGroup
	out := make(chan T)
	wg.Add(len(cs))
	for _, c := range cs {
		go func(c <-chan T) {
			for v := range c {
				out <- v
			}
			wg.Done()
		}(c)
	}
	go func() { wg.Wait(); close(out) }()
	return out
}

type Semaphore chan struct{}

func (s Semaphore) Acquire() { s <- struct{}{} }
func (s Semaphore) Release() { <-s }

type Bucket struct {
	tokens chan struct{}
	stop   chan struct{}
}

func NewBucket(rate, burst int) *Bucket {
	b := &Bucket{make(chan struct{}, burst), make(chan struct{})}
	for i := 0; i < burst; i++ {
		b.tokens <- struct{}{}
	}
	go func() {
		t := time.NewTicker(time.Second / time.Duration(rate))
		defer t.Stop()
		for {
			select {
			case <-t.C:
				select {
				case b.tokens <- struct{}{}:
				default:
				}
			case <-b.stop:
				return
			}
		}
	}()
	return b
}
func (b *Bucket) Wait() { <-b.tokens }

func sieve(n int) (primes []int) {
	ch := make(chan int)
	go func() {
		for i := 2; ; i++ {
			ch <- i
		}
	}()
	for range n {
		prime := <-ch
		primes = append(primes, prime)
		next := make(chan int)
		go func(in <-chan int, out chan<- int) {
			for {
				if i := <-in; i%prime != 0 {
					out <- i
				}
			}
		}(ch, next)
		ch = next
	}
	return
}

func philosophers(n int) string {
	forks := make([]sync.Mutex, n)
	meals := make([]int, n)
	var wg sync.WaitGroup
	for i := range n {
		wg.Add(1)
		go func() {
			defer wg.Done()
			first, second := min(i, (i+1)%n), max(i, (i+1)%n)
			for range 3 {
				forks[first].Lock()
				forks[second].Lock()
				time.Sleep(time.Millisecond)
				meals[i]++
				forks[second].Unlock()
				forks[first].Unlock()
			}
		}()
	}
	wg.Wait()
	return fmt.Sprint(meals)
}

func main() {
	sigs := make(chan os.Signal, 1)
	signal.Notify(sigs, syscall.SIGINT, syscall.SIGTERM)
	ctx, cancel := context.WithCancel(context.Background())
	words := generate(ctx, strings.Fields("etcd is a distributed reliable key value store")...)
	lens := stage(ctx, stage(ctx, words, strings.ToUpper), func(s string) int { return len(s) })
	var got []int
	for n := range lens {
		got = append(got, n)
	}
	fmt.Println(got)
	all := merge(generate(ctx, 1, 2, 3), generate(ctx, 10, 20), generate[int](ctx))
	got = got[:0]
	for n := range all {
		got = append(got, n)
	}
	sort.Ints(got)
	fmt.Println(got, cap(got) >= 5)
	fmt.Println(sieve(12))
	fmt.Println(philosophers(5))

	sem := make(Semaphore, 2)
	start := time.Now()
	var wg sync.WaitGroup
	for i := 0; i < 6; i++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			sem.Acquire()
			defer sem.Release()
			time.Sleep(20 * time.Millisecond)
		}()
	}
	wg.Wait()
	fmt.Println(time.Since(start).Round(100*time.Millisecond) < time.Second)

	b := NewBucket(20, 3)
	start = time.Now()
	for i := 1; i <= 5; i++ {
		b.Wait()
		fmt.Println(i, time.Since(start).Round(50*time.Millisecond))
	}
	close(b.stop)
	done := make(chan bool)
	ping, pong := make(chan string), make(chan string)
	go func() {
		for m := range ping {
			pong <- m + " pong"
		}
		close(done)
	}()
	for i := range 2 {
		ping <- fmt.Sprint("ping", i)
		fmt.Println(<-pong)
	}
	close(ping)
	<-done
	v, ok := <-ping
	fmt.Printf("%q %t %d %d\n", v, ok, len(sigs), cap(sigs))
	go func() {
		time.Sleep(10 * time.Millisecond)
		sigs <- syscall.SIGTERM
	}()
	select {
	case s := <-sigs:
		fmt.Println("got", s)
	case <-time.After(time.Second):
		fmt.Println("timeout")
	}
	cancel()
	var mu sync.Mutex
	mu.Lock()
	mu.Unlock()
	defer func() { fmt.Println(recover()); var c chan int; close(done); c <- 1 }()
	close(done)
}
