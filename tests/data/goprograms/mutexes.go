// Shows who gets a contended Mutex or RWMutex next.
package main

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// Each step leaves the other goroutines enough time to block.
const step = 100 * time.Millisecond

// isServed reports whether a waiter gets its lock while a worker releases and retakes its own in a loop.
func isServed(worker, waiter sync.Locker) bool {
	var stop atomic.Bool
	defer stop.Store(true)
	go func() {
		for !stop.Load() {
			worker.Lock()
			time.Sleep(10 * time.Millisecond)
			worker.Unlock()
		}
	}()
	time.Sleep(step)
	served := make(chan bool)
	go func() {
		waiter.Lock()
		waiter.Unlock()
		close(served)
	}()
	select {
	case <-served:
		return true
	case <-time.After(2 * time.Second):
		return false
	}
}

type waiter struct {
	name string
	lock sync.Locker
}

// printOrder queues the waiters behind a holder, and prints the order in which they get their locks.
// The holder first releases and retakes its lock a number of times.
func printOrder(holder sync.Locker, retakes int, waiters ...waiter) {
	served := make(chan string, len(waiters))
	holder.Lock()
	for _, w := range waiters {
		go func() {
			w.lock.Lock()
			defer w.lock.Unlock()
			served <- w.name
			time.Sleep(step)
		}()
		time.Sleep(step)
	}
	for range retakes {
		holder.Unlock()
		holder.Lock()
		time.Sleep(step)
	}
	holder.Unlock()
	var order []string
	for range waiters {
		order = append(order, <-served)
	}
	fmt.Println(order)
	time.Sleep(2 * step)
}

func main() {
	mutex := new(sync.Mutex)
	fmt.Println("mutex", isServed(mutex, mutex))
	rw := new(sync.RWMutex)
	fmt.Println("writer behind a writer", isServed(rw, rw))
	rw = new(sync.RWMutex)
	fmt.Println("reader behind a writer", isServed(rw, rw.RLocker()))
	rw = new(sync.RWMutex)
	fmt.Println("writer behind a reader", isServed(rw.RLocker(), rw))

	mutex = new(sync.Mutex)
	for retakes := range 3 {
		printOrder(mutex, retakes, waiter{"a", mutex}, waiter{"b", mutex}, waiter{"c", mutex})
	}
	fmt.Println("free again", mutex.TryLock(), mutex.TryLock())

	rw = new(sync.RWMutex)
	reader, writer := waiter{"reader", rw.RLocker()}, waiter{"writer", rw}
	printOrder(rw, 0, reader, writer)
	printOrder(rw, 0, writer, reader)
	printOrder(rw, 0, reader, writer, reader, writer)
	printOrder(rw.RLocker(), 0, writer, reader, writer)
	fmt.Println("free again", rw.TryRLock(), rw.TryLock(), rw.TryRLock())
	rw.RUnlock()
	rw.RUnlock()
	fmt.Println("free again", rw.TryLock(), rw.TryLock(), rw.TryRLock())
}
