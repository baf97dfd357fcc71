// Package semaphore: so much at once, whoever came first is next.
package semaphore

import "context"

type waiter struct {
	n     int64
	ready chan struct{}
}

type Weighted struct {
	size    int64
	cur     int64
	waiters []*waiter
}

func NewWeighted(n int64) *Weighted { return &Weighted{size: n} }

func (s *Weighted) TryAcquire(n int64) bool {
	if s.size-s.cur < n || len(s.waiters) > 0 {
		return false
	}
	s.cur += n
	return true
}

func (s *Weighted) Acquire(ctx context.Context, n int64) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if s.TryAcquire(n) {
		return nil
	}
	if n > s.size {
		<-ctx.Done()
		return ctx.Err()
	}
	w := &waiter{n, make(chan struct{})}
	s.waiters = append(s.waiters, w)
	select {
	case <-w.ready:
		return nil
	case <-ctx.Done():
	}
	select {
	case <-w.ready:
		s.Release(n)
	default:
		for i, other := range s.waiters {
			if other == w {
				s.waiters = append(append([]*waiter{}, s.waiters[:i]...), s.waiters[i+1:]...)
				break
			}
		}
		s.next()
	}
	return ctx.Err()
}

func (s *Weighted) next() {
	for len(s.waiters) > 0 && s.size-s.cur >= s.waiters[0].n {
		s.cur += s.waiters[0].n
		close(s.waiters[0].ready)
		s.waiters = s.waiters[1:]
	}
}

func (s *Weighted) Release(n int64) {
	if s.cur -= n; s.cur < 0 {
		panic("semaphore: released more than held")
	}
	s.next()
}
