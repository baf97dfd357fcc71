// Package signal: without it, Ctrl-C ends a program.
package signal

import (
	"context"
	"os"
	"syscall"
)

func catch(stream, signals int) int
func hear(stream int) (message string, code int, why string)

type listener struct {
	c       chan<- os.Signal
	signals int
}

var (
	stream    int
	listeners []listener
	ignored   int
)

// bits are the signals that a program can hear of here: SIGINT and SIGTERM.
func bits(signals []os.Signal) int {
	if len(signals) == 0 {
		return 3
	}
	all := 0
	for _, it := range signals {
		switch it {
		case syscall.SIGINT:
			all |= 1
		case syscall.SIGTERM:
			all |= 2
		}
	}
	return all
}

func update() {
	all := ignored
	for _, it := range listeners {
		all |= it.signals
	}
	begins := stream == 0
	stream = catch(stream, all)
	if !begins {
		return
	}
	go func() {
		for {
			message, _, _ := hear(stream)
			struck := int(message[0])
			for _, it := range listeners {
				if it.signals&struck != 0 {
					select {
					case it.c <- map[int]os.Signal{1: syscall.SIGINT, 2: syscall.SIGTERM}[struck]:
					default:
					}
				}
			}
		}
	}()
}

func Notify(c chan<- os.Signal, sig ...os.Signal) {
	if c == nil {
		panic("os/signal: Notify using nil channel")
	}
	listeners = append(listeners, listener{c, bits(sig)})
	ignored &^= bits(sig)
	update()
}

func Stop(c chan<- os.Signal) {
	var left []listener
	for _, it := range listeners {
		if it.c != c {
			left = append(left, it)
		}
	}
	listeners = left
	update()
}

func Ignore(sig ...os.Signal) { Reset(sig...); ignored |= bits(sig); update() }

func Reset(sig ...os.Signal) {
	for i := range listeners {
		listeners[i].signals &^= bits(sig)
	}
	ignored &^= bits(sig)
	update()
}

func NotifyContext(parent context.Context, signals ...os.Signal) (ctx context.Context, stop context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	c := make(chan os.Signal, 1)
	Notify(c, signals...)
	if ctx.Err() == nil {
		go func() {
			select {
			case it := <-c:
				cancel(struck{it})
			case <-ctx.Done():
			}
		}()
	}
	return ctx, func() { cancel(nil); Stop(c) }
}

type struck struct{ by os.Signal }

func (s struck) Error() string { return s.by.String() + " signal received" }
