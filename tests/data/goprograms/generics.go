// Trees, events, results and states with parameters for types.
package main

import (
	"errors"
	"fmt"
	"iter"
	"os"
	"slices"
	"strings"
)

type Ordered interface {
	~int | ~string | ~float64
}

// generic alias, recursion between generic types, methods with closures
type Vec[T any] = []T
type Tree[K Ordered, V any] struct {
	root *branch[K, V]
	n    int
}
type branch[K Ordered, V any] struct {
	k    K
	v    V
	kids [2]*branch[K, V]
}

func (t *Tree[K, V]) At(k K) *V {
	p := &t.root
	for *p != nil {
		switch b := *p; {
		case k < b.k:
			p = &b.kids[0]
		case b.k < k:
			p = &b.kids[1]
		default:
			return &b.v
		}
	}
	*p = &branch[K, V]{k: k}
	t.n++
	return &(*p).v
}

func (b *branch[K, V]) walk(yield func(K, V) bool) bool {
	return b == nil || b.kids[0].walk(yield) && yield(b.k, b.v) && b.kids[1].walk(yield)
}
func (t *Tree[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) { t.root.walk(yield) }
}

type Event[T any] struct {
	handlers []func(T)
}

func (e *Event[T]) On(h func(T)) func() {
	e.handlers = append(e.handlers, h)
	i := len(e.handlers) - 1
	return func() { e.handlers[i] = func(T) {} }
}
func (e Event[T]) Emit(v T) {
	for _, h := range e.handlers {
		h(v)
	}
}

type Result[T any] struct {
	val T
	err error
}

func Try[T any](f func() (T, error)) (r Result[T]) {
	defer func() {
		if p := recover(); p != nil {
			r.err = fmt.Errorf("panic: %v", p)
		}
	}()
	r.val, r.err = f()
	return
}
func Then[T, U any](r Result[T], f func(T) (U, error)) Result[U] {
	if r.err != nil {
		return Result[U]{err: r.err}
	}
	return Try(func() (U, error) { return f(r.val) })
}

func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func Memo[K comparable, V any](f func(func(K) V, K) V) func(K) V {
	m := map[K]V{}
	var self func(K) V
	self = func(k K) V {
		if v, ok := m[k]; ok {
			return v
		}
		v := f(self, k)
		m[k] = v
		return v
	}
	return self
}

func Count(n int) iter.Seq[int] {
	return func(yield func(int) bool) {
		defer fmt.Print("; ")
		for i := range n {
			if !yield(i) {
				return
			}
		}
	}
}

func MapSeq[A, B any](s iter.Seq[A], f func(A) B) iter.Seq[B] {
	return func(yield func(B) bool) {
		for a := range s {
			if !yield(f(a)) {
				return
			}
		}
	}
}

type Logger interface{ Log(string) }
type LogFunc func(string)

func (f LogFunc) Log(s string) { f(s) }

type Service struct {
	Logger
	name string
	deps []*Service
}

func (s *Service) Start(depth int) (err error) {
	s.Log(strings.Repeat(" ", depth) + "start " + s.name)
	defer func(start int) {
		s.Log(fmt.Sprintf("%*s%s %s", start, "", map[bool]string{true: "ok", false: "failed"}[err == nil], s.name))
	}(depth)
	for _, d := range s.deps {
		if err = d.Start(depth + 1); err != nil {
			return fmt.Errorf("%s needs %s: %w", s.name, d.name, err)
		}
	}
	if strings.HasPrefix(s.name, "bad") {
		return os.ErrPermission
	}
	return
}

type state func(*machine) state
type machine struct {
	in  []string
	out []string
}

func idle(m *machine) state {
	if len(m.in) == 0 {
		return nil
	}
	w := m.in[0]
	m.in = m.in[1:]
	if w == "go" {
		return running
	}
	m.out = append(m.out, "idle:"+w)
	return idle
}
func running(m *machine) state {
	for i, w := range m.in {
		if w == "stop" {
			m.in = m.in[i+1:]
			return idle
		}
		m.out = append(m.out, "run:"+w)
	}
	return nil
}

func search(grid [][]int, want int) (x, y int, ok bool) {
rows:
	for y = range grid {
		for x = range grid[y] {
			switch v := grid[y][x]; {
			case v == want:
				ok = true
				break rows
			case v > want:
				continue rows
			}
		}
	}
	return
}

func main() {
	var t Tree[string, Vec[int]]
	for i, w := range strings.Fields("the cat and the dog and the bird") {
		p := t.At(w)
		*p = append(*p, i)
	}
	for k, v := range t.All() {
		if k == "dog" {
			break
		}
		fmt.Print(k, v, " ")
	}
	fmt.Println(t.n)
	var e Event[error]
	var got []string
	off := e.On(func(err error) { got = append(got, "a:"+err.Error()) })
	e.On(func(err error) { got = append(got, fmt.Sprint(errors.Is(err, os.ErrExist))) })
	e.Emit(os.ErrExist)
	off()
	e.Emit(errors.New("x"))
	fmt.Println(got)
	r := Then(Try(func() (string, error) { return "42", nil }), func(s string) (int, error) { return len(s) / (len(s) - 2), nil })
	fmt.Println(r.val, r.err, Then(r, func(int) (bool, error) { return true, nil }).val)
	fib := Memo(func(self func(int) int, n int) int {
		if n < 2 {
			return n
		}
		return self(n-1) + self(n-2)
	})
	fmt.Println(fib(90), slices.Collect(MapSeq(Count(3), func(i int) string { return fmt.Sprint(i * i) })))
	for s := range MapSeq(Count(9), func(i int) float64 { return float64(i) / 4 }) {
		if s > 0.6 {
			fmt.Print(s)
			break
		}
	}
	fmt.Println()
	var lines []string
	log := LogFunc(func(s string) { lines = append(lines, s) })
	db := &Service{log, "db", nil}
	app := &Service{log, "app", []*Service{db, {log, "bad cache", nil}, {Logger: log, name: "never"}}}
	err := app.Start(0)
	fmt.Println(strings.Join(lines, "\n"), err, errors.Is(err, os.ErrPermission))
	m := &machine{in: strings.Fields("a go b c stop d go e")}
	for s := state(idle); s != nil; {
		s = s(m)
	}
	fmt.Println(m.out)
	fmt.Println(search([][]int{{1, 5, 9}, {2, 4, 8}, {3}}, 4))
	fmt.Println(search([][]int{{1}, {2}}, 7))
	defer func() { fmt.Println(recover()) }()
	fmt.Println(Must(fmt.Sscan("7", new(int))), Must(os.Open("/nope")))
}
