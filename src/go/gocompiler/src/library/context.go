// Package context.
package context

import (
	"errors"
	"time"
)

func typeName(t int) string
func typeOf(x any) int

type Context interface {
	Deadline() (deadline time.Time, ok bool)
	Done() <-chan struct{}
	Err() error
	Value(key any) any
}

var Canceled = errors.New("context canceled")

var DeadlineExceeded error = deadlineExceededError{}

type deadlineExceededError struct{}

func (deadlineExceededError) Error() string   { return "context deadline exceeded" }
func (deadlineExceededError) Timeout() bool   { return true }
func (deadlineExceededError) Temporary() bool { return true }

type emptyCtx struct{ name string }

func (*emptyCtx) Deadline() (deadline time.Time, ok bool) { return }
func (*emptyCtx) Done() <-chan struct{}                   { return nil }
func (*emptyCtx) Err() error                              { return nil }
func (*emptyCtx) Value(key any) any                       { return nil }
func (e *emptyCtx) String() string                        { return e.name }

var (
	background = &emptyCtx{"context.Background"}
	todo       = &emptyCtx{"context.TODO"}
)

func Background() Context { return background }
func TODO() Context       { return todo }

// shown is how contexts tell of each other, and of what they hold.
func shown(v any) string {
	switch v := v.(type) {
	case interface{ String() string }:
		return v.String()
	case string:
		return v
	case nil:
		return "<nil>"
	}
	return typeName(typeOf(v))
}

type CancelFunc func()
type CancelCauseFunc func(cause error)

type cancelCtx struct {
	Context
	done     chan struct{}
	err      error
	cause    error
	children []*cancelCtx
	deadline time.Time
	timer    *time.Timer
}

func (c *cancelCtx) Done() <-chan struct{} { return c.done }
func (c *cancelCtx) Err() error            { return c.err }

func (c *cancelCtx) Deadline() (time.Time, bool) {
	if !c.deadline.IsZero() {
		return c.deadline, true
	}
	return c.Context.Deadline()
}

func (c *cancelCtx) String() string {
	name := shown(c.Context)
	if c.deadline.IsZero() {
		return name + ".WithCancel"
	}
	return name + ".WithDeadline(" + c.deadline.String() + " [" + time.Until(c.deadline).String() + "])"
}

type own struct{}

func (c *cancelCtx) Value(key any) any {
	if key == (own{}) {
		return c
	}
	return c.Context.Value(key)
}

func (c *cancelCtx) cancel(err, cause error) {
	if c.err != nil {
		return
	}
	if cause == nil {
		cause = err
	}
	c.err, c.cause = err, cause
	close(c.done)
	if c.timer != nil {
		c.timer.Stop()
	}
	for _, child := range c.children {
		child.cancel(err, cause)
	}
	c.children = nil
}

func begin(parent Context) *cancelCtx {
	if parent == nil {
		panic("cannot create context from nil parent")
	}
	c := &cancelCtx{Context: parent, done: make(chan struct{})}
	if parent.Done() == nil {
		return c
	}
	if p, ok := parent.Value(own{}).(*cancelCtx); ok && p.done == parent.Done() {
		if p.err != nil {
			c.cancel(p.err, p.cause)
		} else {
			p.children = append(p.children, c)
		}
		return c
	}
	go func() {
		select {
		case <-parent.Done():
			c.cancel(parent.Err(), Cause(parent))
		case <-c.done:
		}
	}()
	return c
}

func WithCancel(parent Context) (ctx Context, cancel CancelFunc) {
	c := begin(parent)
	return c, func() { c.cancel(Canceled, nil) }
}

func WithCancelCause(parent Context) (ctx Context, cancel CancelCauseFunc) {
	c := begin(parent)
	return c, func(cause error) { c.cancel(Canceled, cause) }
}

func Cause(c Context) error {
	if p, ok := c.Value(own{}).(*cancelCtx); ok {
		return p.cause
	}
	return c.Err()
}

func WithDeadline(parent Context, d time.Time) (Context, CancelFunc) {
	return WithDeadlineCause(parent, d, nil)
}

func WithDeadlineCause(parent Context, d time.Time, cause error) (Context, CancelFunc) {
	if before, ok := parent.Deadline(); ok && before.Before(d) {
		return WithCancel(parent)
	}
	c := begin(parent)
	c.deadline = d
	if left := time.Until(d); left <= 0 {
		c.cancel(DeadlineExceeded, cause)
	} else if c.err == nil {
		c.timer = time.AfterFunc(left, func() { c.cancel(DeadlineExceeded, cause) })
	}
	return c, func() { c.cancel(Canceled, nil) }
}

func WithTimeout(parent Context, timeout time.Duration) (Context, CancelFunc) {
	return WithDeadline(parent, time.Now().Add(timeout))
}

func WithTimeoutCause(parent Context, timeout time.Duration, cause error) (Context, CancelFunc) {
	return WithDeadlineCause(parent, time.Now().Add(timeout), cause)
}

// AfterFunc calls f in a goroutine of its own once the context is done, if nobody stops it before.
func AfterFunc(ctx Context, f func()) (stop func() bool) {
	stopped, begun := make(chan struct{}), false
	go func() {
		select {
		case <-ctx.Done():
			if !begun {
				begun = true
				f()
			}
		case <-stopped:
		}
	}()
	return func() bool {
		if begun {
			return false
		}
		begun = true
		close(stopped)
		return true
	}
}

type valueCtx struct {
	Context
	key, val any
}

func (c *valueCtx) Value(key any) any {
	if c.key == key {
		return c.val
	}
	return c.Context.Value(key)
}

func WithValue(parent Context, key, val any) Context {
	if key == nil {
		panic("nil key")
	}
	return &valueCtx{parent, key, val}
}

func (c *valueCtx) String() string {
	return shown(c.Context) + ".WithValue(" + shown(c.key) + ", " + shown(c.val) + ")"
}

type withoutCancel struct{ Context }

func (c withoutCancel) String() string { return shown(c.Context) + ".WithoutCancel" }

func (withoutCancel) Deadline() (deadline time.Time, ok bool) { return }
func (withoutCancel) Done() <-chan struct{}                   { return nil }
func (withoutCancel) Err() error                              { return nil }

func WithoutCancel(parent Context) Context { return withoutCancel{parent} }
