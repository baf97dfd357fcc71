package main

import (
	"fmt"
	"sort"
	"strings"
	"sync"
)

type stage func(<-chan string) <-chan string

func each(f func(string) []string) stage {
	return func(in <-chan string) <-chan string {
		out := make(chan string)
		go func() {
			defer close(out)
			for s := range in {
				for _, it := range f(s) {
					out <- it
				}
			}
		}()
		return out
	}
}

func source(all ...string) <-chan string {
	out := make(chan string, len(all))
	for _, s := range all {
		out <- s
	}
	close(out)
	return out
}

func merge(ins ...<-chan string) <-chan string {
	out := make(chan string)
	var wg sync.WaitGroup
	wg.Add(len(ins))
	for _, in := range ins {
		go func(in <-chan string) {
			defer wg.Done()
			for s := range in {
				out <- s
			}
		}(in)
	}
	go func() { wg.Wait(); close(out) }()
	return out
}

type counter struct {
	sync.Mutex
	seen map[string]int
}

func (c *counter) add(word string) int {
	c.Lock()
	defer c.Unlock()
	if c.seen == nil {
		c.seen = make(map[string]int)
	}
	c.seen[word]++
	return c.seen[word]
}

func main() {
	words := each(strings.Fields)
	lower := each(func(s string) []string { return []string{strings.ToLower(strings.Trim(s, ".,"))} })
	var c counter
	for word := range lower(words(merge(source("The key, the value."), source("A key is a key", "the end")))) {
		c.add(word)
	}
	names := make([]string, 0, len(c.seen))
	for word := range c.seen {
		names = append(names, word)
	}
	sort.Slice(names, func(i, j int) bool {
		if c.seen[names[i]] != c.seen[names[j]] {
			return c.seen[names[i]] > c.seen[names[j]]
		}
		return names[i] < names[j]
	})
	for _, name := range names {
		fmt.Printf("%-6s|%3d|%s\n", name, c.seen[name], strings.Repeat("#", c.seen[name]))
	}
	semaphore := make(chan struct{}, 2)
	var running, most int
	var mu sync.RWMutex
	var wg sync.WaitGroup
	for i := 0; i < 6; i++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			semaphore <- struct{}{}
			defer func() { <-semaphore }()
			mu.Lock()
			running++
			most = max(most, running)
			mu.Unlock()
			mu.Lock()
			running--
			mu.Unlock()
		}()
	}
	wg.Wait()
	fmt.Println(most <= 2, running, cap(semaphore), len(semaphore))
	results := make(map[int]chan int)
	for i := 1; i <= 3; i++ {
		results[i] = make(chan int, 1)
		go func(i int, out chan<- int) { out <- i * i }(i, results[i])
	}
	fmt.Println(<-results[1] + <-results[2] + <-results[3])
	var pool = sync.Pool{New: func() any { return new(counter) }}
	one := pool.Get().(*counter)
	fmt.Println(one.add("x"), one.add("x"))
	pool.Put(one)
}
