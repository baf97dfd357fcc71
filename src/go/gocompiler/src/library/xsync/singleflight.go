// Package singleflight: who asks for the same at once gets one answer.
package singleflight

type Result struct {
	Val    any
	Err    error
	Shared bool
}

type call struct {
	done   chan struct{}
	result Result
	dups   int
}

type Group struct{ m map[string]*call }

func (g *Group) begin(key string, fn func() (any, error)) (c *call, first bool) {
	if c := g.m[key]; c != nil {
		c.dups++
		return c, false
	}
	if g.m == nil {
		g.m = map[string]*call{}
	}
	c = &call{done: make(chan struct{})}
	g.m[key] = c
	return c, true
}

func (g *Group) end(key string, c *call, fn func() (any, error)) {
	defer func() {
		if g.m[key] == c {
			delete(g.m, key)
		}
		c.result.Shared = c.dups > 0
		close(c.done)
	}()
	c.result.Val, c.result.Err = fn()
}

func (g *Group) Do(key string, fn func() (any, error)) (v any, err error, shared bool) {
	c, first := g.begin(key, fn)
	if first {
		g.end(key, c, fn)
	}
	<-c.done
	return c.result.Val, c.result.Err, c.result.Shared
}

func (g *Group) DoChan(key string, fn func() (any, error)) <-chan Result {
	ch := make(chan Result, 1)
	c, first := g.begin(key, fn)
	if first {
		go g.end(key, c, fn)
	}
	go func() {
		<-c.done
		ch <- c.result
	}()
	return ch
}

func (g *Group) Forget(key string) { delete(g.m, key) }
