// An LRU cache with a linked list of its own, generic over keys and values, with expiry and counts.
package main

import (
	"fmt"
	"strings"
	"sync"
	"time"
)

type entry[K comparable, V any] struct {
	key        K
	value      V
	expires    time.Time
	prev, next *entry[K, V]
}

type Stats struct{ Hits, Misses, Evicted uint64 }

type LRU[K comparable, V any] struct {
	mu       sync.Mutex
	items    map[K]*entry[K, V]
	root     entry[K, V]
	capacity int
	ttl      time.Duration
	onEvict  func(K, V)
	Stats
}

type Opt[K comparable, V any] func(*LRU[K, V])

func WithTTL[K comparable, V any](ttl time.Duration) Opt[K, V] {
	return func(c *LRU[K, V]) { c.ttl = ttl }
}

func OnEvict[K comparable, V any](f func(K, V)) Opt[K, V] {
	return func(c *LRU[K, V]) { c.onEvict = f }
}

func New[K comparable, V any](capacity int, opts ...Opt[K, V]) *LRU[K, V] {
	c := &LRU[K, V]{items: make(map[K]*entry[K, V], capacity), capacity: capacity}
	c.root.prev, c.root.next = &c.root, &c.root
	for _, opt := range opts {
		opt(c)
	}
	return c
}

func (c *LRU[K, V]) unlink(e *entry[K, V]) {
	e.prev.next, e.next.prev = e.next, e.prev
	e.prev, e.next = nil, nil
}

func (c *LRU[K, V]) front(e *entry[K, V]) {
	e.prev, e.next = &c.root, c.root.next
	e.prev.next, e.next.prev = e, e
}

func (c *LRU[K, V]) remove(e *entry[K, V]) {
	c.unlink(e)
	delete(c.items, e.key)
	c.Evicted++
	if c.onEvict != nil {
		c.onEvict(e.key, e.value)
	}
}

func (c *LRU[K, V]) Get(key K) (value V, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e, ok := c.items[key]
	if ok && c.ttl > 0 && time.Now().After(e.expires) {
		c.remove(e)
		ok = false
	}
	if !ok {
		c.Misses++
		return
	}
	c.Hits++
	c.unlink(e)
	c.front(e)
	return e.value, true
}

func (c *LRU[K, V]) Put(key K, value V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if e, ok := c.items[key]; ok {
		c.unlink(e)
		e.value, e.expires = value, time.Now().Add(c.ttl)
		c.front(e)
		return
	}
	if len(c.items) >= c.capacity {
		c.remove(c.root.prev)
	}
	e := &entry[K, V]{key: key, value: value, expires: time.Now().Add(c.ttl)}
	c.items[key] = e
	c.front(e)
}

func (c *LRU[K, V]) String() string {
	var b strings.Builder
	b.WriteByte('[')
	for e := c.root.next; e != &c.root; e = e.next {
		if b.Len() > 1 {
			b.WriteByte(' ')
		}
		fmt.Fprintf(&b, "%v:%v", e.key, e.value)
	}
	return b.String() + "]"
}

type point struct{ x, y int }

func main() {
	gone := []string{}
	c := New(3, OnEvict(func(k string, v int) { gone = append(gone, fmt.Sprintf("%s=%d", k, v)) }))
	for i, k := range []string{"a", "b", "c", "a", "d", "e"} {
		if _, ok := c.Get(k); !ok {
			c.Put(k, i)
		}
	}
	fmt.Println(c, gone)
	fmt.Printf("%+v\n", c.Stats)

	p := New(2, WithTTL[point, []string](30*time.Millisecond))
	p.Put(point{1, 2}, []string{"one", "two"})
	p.Put(point{y: 5}, nil)
	v, ok := p.Get(point{1, 2})
	fmt.Println(v, ok, len(p.items))
	time.Sleep(40 * time.Millisecond)
	v, ok = p.Get(point{1, 2})
	fmt.Println(v == nil, ok, p.Hits, p.Misses, p)

	var wg sync.WaitGroup
	shared := New[int, int](100)
	for w := 0; w < 4; w++ {
		wg.Add(1)
		go func(from int) {
			defer wg.Done()
			for i := from; i < from+50; i++ {
				shared.Put(i, i)
			}
		}(w * 50)
	}
	wg.Wait()
	fmt.Println(len(shared.items), shared.Evicted)
}
