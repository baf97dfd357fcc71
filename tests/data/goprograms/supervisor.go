// Workers under supervisors that start them again.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

type Supervisor struct {
	name     string
	children []Runner
	restarts atomic.Uint32
	log      *slog.Logger
}
type Runner interface {
	Run(ctx context.Context) error
	String() string
}
type RunnerFunc struct {
	name string
	f    func(context.Context) error
}

func (r RunnerFunc) Run(ctx context.Context) error { return r.f(ctx) }
func (r RunnerFunc) String() string                { return r.name }
func (s *Supervisor) String() string               { return s.name }

type PanicError struct {
	Value any
	Stack []byte
}

func (p *PanicError) Error() string { return fmt.Sprintf("panic: %v", p.Value) }

func protect(ctx context.Context, r Runner) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &PanicError{v, debug.Stack()}
		}
	}()
	return r.Run(ctx)
}

func (s *Supervisor) Run(ctx context.Context) error {
	var wg sync.WaitGroup
	errs := make([]error, len(s.children))
	for i, c := range s.children {
		wg.Go(func() {
			for try := 1; ; try++ {
				err := protect(ctx, c)
				if err == nil || ctx.Err() != nil || try == 3 {
					errs[i] = err
					return
				}
				s.restarts.Add(1)
				s.log.Warn("restart", "child", c, "try", try, slog.Group("cause", "err", err))
				select {
				case <-time.After(time.Duration(try*(i+1)) * 10 * time.Millisecond):
				case <-ctx.Done():
				}
			}
		})
	}
	wg.Wait()
	return errors.Join(errs...)
}

func main() {
	var out bytes.Buffer
	logger := slog.New(slog.NewJSONHandler(&out, &slog.HandlerOptions{Level: slog.LevelDebug, ReplaceAttr: func(g []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey && len(g) == 0 {
			a.Value = slog.StringValue("now")
		}
		return a
	}}))
	fails := 0
	root := &Supervisor{name: "root", log: logger, children: []Runner{
		RunnerFunc{"steady", func(ctx context.Context) error { <-ctx.Done(); return context.Cause(ctx) }},
		RunnerFunc{"flaky", func(ctx context.Context) error {
			if fails++; fails < 3 {
				return fmt.Errorf("failure %d", fails)
			}
			return nil
		}},
		&Supervisor{name: "inner", log: logger.WithGroup("in"), children: []Runner{
			RunnerFunc{"buggy", func(ctx context.Context) error { var m map[string]int; m["x"] = 1; return nil }},
		}},
	}}
	ctx, cancel := context.WithTimeoutCause(context.Background(), 500*time.Millisecond, errors.New("time to go"))
	defer cancel()
	err := root.Run(ctx)
	for _, line := range strings.Split(err.Error(), "\n") {
		fmt.Println("-", line)
	}
	var pe *PanicError
	fmt.Println(errors.As(err, &pe), len(pe.Stack) > 0, root.restarts.Load())
	out.WriteTo(os.Stdout)
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer fmt.Println("exiting")
		runtime.Goexit()
		fmt.Println("unreachable")
	}()
	<-done
	runtime.GC()
	var ms runtime.MemStats
	runtime.ReadMemStats(&ms)
	_, file, line, ok := runtime.Caller(0)
	fmt.Println(ms.NumGC > 0, file != "", line, ok, runtime.GOOS)
	runtime.KeepAlive(done)
}
