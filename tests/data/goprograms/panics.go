package main

import (
	"errors"
	"fmt"
	"os"
)

type stack struct{ all []int }

func (s *stack) pop() int {
	last := len(s.all) - 1
	v := s.all[last]
	s.all = s.all[:last]
	return v
}

func guarded(name string, f func()) {
	defer func() {
		r := recover()
		if err, ok := r.(error); ok {
			fmt.Println(name, "error:", err)
		} else {
			fmt.Println(name, "value:", r)
		}
	}()
	f()
	fmt.Println(name, "went well")
}

func nested() (out string) {
	defer func() { out += " outer" }()
	defer func() {
		if r := recover(); r != nil {
			out = fmt.Sprint("caught ", r)
			defer func() { out += fmt.Sprint(" and ", recover()) }()
			panic("second")
		}
	}()
	panic("first")
}

func main() {
	guarded("pop", func() { new(stack).pop() })
	guarded("well", func() {})
	guarded("convert", func() { var x interface{} = "text"; fmt.Println(x.(int)) })
	guarded("nil func", func() { var f func(); f() })
	guarded("closed", func() { c := make(chan int); close(c); close(c) })
	guarded("send", func() { c := make(chan int, 1); close(c); c <- 1 })
	guarded("slice", func() { a := []int{1, 2, 3}; i := 5; fmt.Println(a[1:i]) })
	guarded("array", func() { a := [3]int{}; i := -1; fmt.Println(a[i+0]) })
	guarded("make", func() { n := -1; _ = make([]int, n) })
	guarded("own", func() { panic(fmt.Sprintf("%d things", 3)) })
	guarded("nil map", func() { var m map[string][]int; m["a"] = nil })
	guarded("compare", func() { var a, b interface{} = []int{1}, []int{1}; fmt.Println(a == b) })
	fmt.Println(nested())
	joined := errors.Join(errors.New("one"), os.ErrNotExist)
	fmt.Println(joined, errors.Is(joined, os.ErrNotExist))
	defer fmt.Println("deferred before the end")
	defer func() {
		panic(fmt.Errorf("while ending: %w", os.ErrPermission))
	}()
	fmt.Println(new(stack).pop())
}
