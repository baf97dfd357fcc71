// Panics and what follows: deferred functions in their order, recovered values, errors with a cause.
package main

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"strings"
)

type stack struct{ lines []string }

func (s *stack) log(format string, args ...any) func() {
	s.lines = append(s.lines, "in "+fmt.Sprintf(format, args...))
	return func() { s.lines = append(s.lines, "out "+fmt.Sprintf(format, args...)) }
}

type ExitError struct {
	Code int
	Err  error
}

func (e ExitError) Error() string        { return fmt.Sprintf("exit %d: %s", e.Code, e.Err) }
func (e ExitError) Unwrap() error        { return e.Err }
func (e ExitError) Is(target error) bool { t, ok := target.(ExitError); return ok && t.Code == e.Code }

func try(name string, f func()) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case runtime.Error:
			err = fmt.Errorf("%s: runtime: %w", name, r)
		case error:
			err = fmt.Errorf("%s: %w", name, r)
		default:
			err = fmt.Errorf("%s: %v (%T)", name, r, r)
		}
	}()
	f()
	return nil
}

func nested(s *stack, depth int) (result string) {
	defer s.log("depth %d", depth)()
	defer func() {
		if r := recover(); r != nil && depth < 2 {
			result = fmt.Sprint("saved at ", depth, " from ", r)
		} else if r != nil {
			panic(fmt.Sprint(r, "!"))
		}
	}()
	if depth == 4 {
		panic("deep")
	}
	return nested(s, depth+1) + "."
}

func order() (n int) {
	for i := 0; i < 3; i++ {
		defer func(k int) { n = n*10 + k + i }(i)
	}
	return 7
}

type T struct {
	m    map[string]int
	next *T
	f    func()
}

func main() {
	var t T
	var s []int
	var any any = "text"
	five, zero := 5, 0
	for _, c := range []struct {
		name string
		f    func()
	}{
		{"nil map", func() { t.m["a"] = 1 }},
		{"nil pointer", func() { t.next.m = nil }},
		{"nil func", func() { t.f() }},
		{"index", func() { _ = s[five] }},
		{"slice", func() { s = make([]int, 2, 4); _ = s[3:five] }},
		{"slice order", func() { _ = "hello"[five-1 : 2] }},
		{"divide", func() { fmt.Println(five / zero) }},
		{"assert", func() { _ = any.(int) }},
		{"assert to interface", func() { _ = any.(fmt.Stringer) }},
		{"assert error", func() { _ = any.(error).Error() }},
		{"closed", func() { c := make(chan int); close(c); close(c) }},
		{"send closed", func() { c := make(chan int, 1); close(c); c <- 1 }},
		{"make", func() { _ = make([]int, zero-1) }},
		{"array", func() { _ = [2]int(s[:1]) }},
		{"unhashable", func() { _ = map[interface{}]int{s: 1} }},
		{"compare", func() { var a, b interface{} = s, s; _ = a == b }},
		{"custom", func() { panic(ExitError{3, os.ErrPermission}) }},
		{"value", func() { panic([]int{1}) }},
		{"fine", func() {}},
	} {
		err := try(c.name, c.f)
		fmt.Println(err)
		if errors.Is(err, ExitError{Code: 3}) {
			var e ExitError
			fmt.Println(errors.As(err, &e), e.Code, errors.Is(err, os.ErrPermission), errors.Is(err, ExitError{Code: 4}))
		}
	}
	var st stack
	fmt.Println(nested(&st, 0))
	fmt.Println(strings.Join(st.lines, ", "))
	fmt.Println(order())
	defer fmt.Println("last words")
	defer func() {
		defer func() { panic(fmt.Sprint("second after ", recover())) }()
		panic("first")
	}()
}
