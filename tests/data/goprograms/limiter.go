// Rate limiters of three kinds behind one interface, and calls that are tried again with backoff.
package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"time"
)

type Limiter interface {
	Allow() bool
	Wait(ctx context.Context) error
}

type Clock func() time.Time

type bucket struct {
	sync.Mutex
	rate, burst, tokens float64
	last                time.Time
	now                 Clock
}

func NewBucket(rate float64, burst int) *bucket {
	return &bucket{rate: rate, burst: float64(burst), tokens: float64(burst), now: time.Now}
}

func (b *bucket) take() (wait time.Duration) {
	b.Lock()
	defer b.Unlock()
	now := b.now()
	if !b.last.IsZero() {
		b.tokens = math.Min(b.burst, b.tokens+now.Sub(b.last).Seconds()*b.rate)
	}
	b.last = now
	if b.tokens >= 1 {
		b.tokens--
		return 0
	}
	return time.Duration((1 - b.tokens) / b.rate * float64(time.Second))
}

func (b *bucket) Allow() bool { return b.take() == 0 }

func (b *bucket) Wait(ctx context.Context) error {
	for {
		wait := b.take()
		if wait == 0 {
			return nil
		}
		t := time.NewTimer(wait)
		select {
		case <-t.C:
		case <-ctx.Done():
			t.Stop()
			return fmt.Errorf("limiter: %w", ctx.Err())
		}
	}
}

type semaphore chan struct{}

func (s semaphore) Allow() bool {
	select {
	case s <- struct{}{}:
		return true
	default:
		return false
	}
}

func (s semaphore) Wait(ctx context.Context) error {
	select {
	case s <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s semaphore) Release() { <-s }

type LimiterFunc func() bool

func (f LimiterFunc) Allow() bool                { return f() }
func (f LimiterFunc) Wait(context.Context) error { return map[bool]error{false: errFull}[f()] }

var (
	errFull          = errors.New("full")
	_        Limiter = (*bucket)(nil)
	_        Limiter = semaphore(nil)
	_        Limiter = LimiterFunc(nil)
	attempts int
)

type Backoff struct {
	Base, Max time.Duration
	Factor    float64
	Tries     int
}

func (b Backoff) Do(ctx context.Context, f func(try int) error) (err error) {
	for try, wait := 1, b.Base; try <= b.Tries; try, wait = try+1, min(time.Duration(float64(wait)*b.Factor), b.Max) {
		if err = f(try); err == nil {
			return nil
		}
		fmt.Printf("try %d: %v, next in %v\n", try, err, wait)
		select {
		case <-ctx.Done():
			return errors.Join(err, ctx.Err())
		case <-time.After(wait):
		}
	}
	return fmt.Errorf("after %d tries: %w", b.Tries, err)
}

func main() {
	b := NewBucket(100, 3)
	got := 0
	for range 10 {
		if b.Allow() {
			got++
		}
	}
	fmt.Println("at once:", got)
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	start := time.Now()
	for i := 0; i < 5; i++ {
		if err := b.Wait(ctx); err != nil {
			fmt.Println(err)
		}
	}
	if d := time.Since(start); d < 40*time.Millisecond || d > 500*time.Millisecond {
		fmt.Println("took", d)
	}
	short, stop := context.WithTimeout(ctx, time.Millisecond)
	err := b.Wait(short)
	stop()
	fmt.Println(err, errors.Is(err, context.DeadlineExceeded))
	s := make(semaphore, 2)
	fmt.Println(s.Allow(), s.Allow(), s.Allow(), len(s), cap(s))
	s.Release()
	fmt.Println(s.Wait(ctx), len(s))
	for _, l := range []Limiter{s, LimiterFunc(func() bool { attempts++; return attempts%2 == 0 })} {
		fmt.Printf("%T %v %v\n", l, l.Allow(), l.Allow())
	}
	backoff := Backoff{10 * time.Millisecond, 25 * time.Millisecond, 2, 4}
	err = backoff.Do(ctx, func(try int) error {
		if try < 4 {
			return errFull
		}
		return nil
	})
	fmt.Println(err)
	err = backoff.Do(ctx, func(int) error { return errFull })
	fmt.Println(err, errors.Is(err, errFull))
}
