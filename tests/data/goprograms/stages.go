// A pipeline whose stages stop at the first error: fan-out, fan-in, a group like errgroup's.
package main

import (
	"context"
	"errors"
	"fmt"
	"sort"
	"strings"
	"sync"
	"time"
)

type Group struct {
	cancel context.CancelCauseFunc
	wg     sync.WaitGroup
	sem    chan struct{}
	once   sync.Once
	err    error
}

func WithContext(ctx context.Context) (*Group, context.Context) {
	ctx, cancel := context.WithCancelCause(ctx)
	return &Group{cancel: cancel}, ctx
}

func (g *Group) SetLimit(n int) { g.sem = make(chan struct{}, n) }

func (g *Group) Go(f func() error) {
	if g.sem != nil {
		g.sem <- struct{}{}
	}
	g.wg.Add(1)
	go func() {
		defer func() {
			if g.sem != nil {
				<-g.sem
			}
			g.wg.Done()
		}()
		if err := f(); err != nil {
			g.once.Do(func() {
				g.err = err
				if g.cancel != nil {
					g.cancel(err)
				}
			})
		}
	}()
}

func (g *Group) Wait() error {
	g.wg.Wait()
	if g.cancel != nil {
		g.cancel(g.err)
	}
	return g.err
}

func source[T any](ctx context.Context, g *Group, items ...T) <-chan T {
	out := make(chan T)
	g.Go(func() error {
		defer close(out)
		for _, it := range items {
			select {
			case out <- it:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		return nil
	})
	return out
}

func stage[In, Out any](ctx context.Context, g *Group, n int, in <-chan In, f func(In) (Out, error)) <-chan Out {
	out := make(chan Out)
	var left sync.WaitGroup
	left.Add(n)
	for range n {
		g.Go(func() error {
			defer left.Done()
			for it := range in {
				made, err := f(it)
				if err != nil {
					return fmt.Errorf("stage: %w", err)
				}
				select {
				case out <- made:
				case <-ctx.Done():
					return ctx.Err()
				}
			}
			return nil
		})
	}
	go func() { left.Wait(); close(out) }()
	return out
}

type count struct {
	word string
	n    int
}

var errBad = errors.New("bad word")

func run(lines ...string) ([]count, error) {
	ctx, stop := context.WithTimeout(context.Background(), time.Second)
	defer stop()
	g, ctx := WithContext(ctx)
	words := stage(ctx, g, 2, source(ctx, g, lines...), func(line string) ([]string, error) {
		return strings.FieldsFunc(line, func(r rune) bool { return r == ' ' || r == ',' }), nil
	})
	counts := stage(ctx, g, 3, words, func(words []string) (map[string]int, error) {
		m := map[string]int{}
		for _, w := range words {
			if w == "bad" {
				return nil, errBad
			}
			m[strings.ToLower(w)]++
		}
		return m, nil
	})
	total := map[string]int{}
	for m := range counts {
		for w, n := range m {
			total[w] += n
		}
	}
	if err := g.Wait(); err != nil {
		return nil, err
	}
	var all []count
	for w, n := range total {
		all = append(all, count{w, n})
	}
	sort.Slice(all, func(i, j int) bool {
		if all[i].n != all[j].n {
			return all[i].n > all[j].n
		}
		return all[i].word < all[j].word
	})
	return all, context.Cause(ctx)
}

func main() {
	fmt.Println(run("the cat, the dog", "The end", "a cat"))
	all, err := run("fine", "a bad one", "never mind")
	fmt.Println(all == nil, err, errors.Is(err, errBad))

	var g Group
	g.SetLimit(2)
	var mu sync.Mutex
	running, most := 0, 0
	for i := range 6 {
		g.Go(func() error {
			mu.Lock()
			running++
			most = max(most, running)
			mu.Unlock()
			time.Sleep(5 * time.Millisecond)
			mu.Lock()
			running--
			mu.Unlock()
			if i == 5 {
				return fmt.Errorf("number %d", i)
			}
			return nil
		})
	}
	fmt.Println(g.Wait(), most)
}
