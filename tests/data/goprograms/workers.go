// A pool of workers: jobs over one channel, results over another, all of it cancelled by a context.
package main

import (
	"context"
	"errors"
	"fmt"
	"sort"
	"sync"
	"sync/atomic"
	"time"
)

type Job struct {
	ID      int
	Payload []int
	Timeout time.Duration
}

type Result struct {
	JobID  int
	Sum    int
	Err    error
	Worker int
}

type Pool struct {
	size    int
	jobs    chan Job
	results chan Result
	wg      sync.WaitGroup
	done    atomic.Int64
	once    sync.Once
}

var ErrEmpty = errors.New("empty payload")

type JobError struct {
	ID  int
	Err error
}

func (e *JobError) Error() string { return fmt.Sprintf("job %d: %v", e.ID, e.Err) }
func (e *JobError) Unwrap() error { return e.Err }

func NewPool(size, queue int) *Pool {
	return &Pool{size: size, jobs: make(chan Job, queue), results: make(chan Result, queue)}
}

func (p *Pool) Start(ctx context.Context, handle func(context.Context, Job) (int, error)) {
	for id := 1; id <= p.size; id++ {
		p.wg.Add(1)
		go func() {
			defer p.wg.Done()
			for {
				select {
				case <-ctx.Done():
					return
				case job, ok := <-p.jobs:
					if !ok {
						return
					}
					p.results <- p.run(ctx, id, job, handle)
				}
			}
		}()
	}
	go func() {
		p.wg.Wait()
		p.once.Do(func() { close(p.results) })
	}()
}

func (p *Pool) run(ctx context.Context, worker int, job Job, handle func(context.Context, Job) (int, error)) (res Result) {
	defer p.done.Add(1)
	defer func() {
		if r := recover(); r != nil {
			res = Result{JobID: job.ID, Err: &JobError{job.ID, fmt.Errorf("panic: %v", r)}, Worker: worker}
		}
	}()
	if job.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, job.Timeout)
		defer cancel()
	}
	sum, err := handle(ctx, job)
	if err != nil {
		err = &JobError{ID: job.ID, Err: err}
	}
	return Result{job.ID, sum, err, worker}
}

func sum(ctx context.Context, job Job) (total int, err error) {
	switch {
	case len(job.Payload) == 0:
		return 0, ErrEmpty
	case job.Payload[0] < 0:
		_ = job.Payload[len(job.Payload)]
	}
	for _, n := range job.Payload {
		select {
		case <-time.After(time.Duration(n) * time.Millisecond):
			total += n
		case <-ctx.Done():
			return total, ctx.Err()
		}
	}
	return
}

func main() {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	pool := NewPool(3, 10)
	pool.Start(ctx, sum)
	for i := range 8 {
		job := Job{ID: i}
		for n := 0; n < i; n++ {
			job.Payload = append(job.Payload, n*i)
		}
		switch i {
		case 3:
			job.Payload[0] = -1
		case 6:
			job.Timeout = 20 * time.Millisecond
		}
		pool.jobs <- job
	}
	close(pool.jobs)
	var all []Result
	for res := range pool.results {
		all = append(all, res)
	}
	sort.Slice(all, func(i, j int) bool { return all[i].JobID < all[j].JobID })
	for _, r := range all {
		var je *JobError
		switch {
		case errors.Is(r.Err, ErrEmpty):
			fmt.Printf("%d: nothing to do\n", r.JobID)
		case errors.Is(r.Err, context.DeadlineExceeded):
			fmt.Printf("%d: too slow (%v)\n", r.JobID, r.Err)
		case errors.As(r.Err, &je):
			fmt.Printf("%d: failed: %s\n", je.ID, je.Err)
		default:
			fmt.Printf("%d: %d\n", r.JobID, r.Sum)
		}
	}
	fmt.Println("done:", pool.done.Load())
}
