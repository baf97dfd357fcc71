package main

import "fmt"

type T struct{ n int }

func (t T) get() int   { return t.n }
func (t *T) set(n int) { t.n = n }

func trace(s string) string { fmt.Print(s, " "); return s }

func order() int { defer trace("deferred"); trace("body"); return len(trace("result")) }

func main() {
	fmt.Println(order())
	a := []int{1, 2, 3}
	i := 0
	i, a[i] = 2, 9
	fmt.Println(i, a)
	for i, v := range a {
		a[2] = 100
		if i == 2 {
			fmt.Println(v)
		}
	}
	b := [3]int{1, 2, 3}
	for i, v := range b {
		b[2] = 100
		if i == 2 {
			fmt.Println(v, b[2])
		}
	}
	t := T{1}
	get, set := t.get, t.set
	set(5)
	fmt.Println(get(), t.get(), T.get(t))
	var funcs []func() int
	for i := 0; i < 3; i++ {
		funcs = append(funcs, func() int { i += 10; return i })
	}
	for _, f := range funcs {
		fmt.Print(f(), f(), " ")
	}
	fmt.Println()
	for i := 0; i < 3; i++ {
		defer func(n int) { fmt.Print(n, i, " ") }(i * 2)
	}
	x := a
	x = append(x[:1], 7)
	fmt.Println(a, x, len(x), cap(x))
	m := map[string]*T{"a": {1}}
	m["a"].n++
	delete(m, "zzz")
	v, ok := m["b"]
	fmt.Println(m["a"].n, v, ok)
	s := struct {
		T
		name string
	}{T{3}, "s"}
	s.set(4)
	c := s
	c.n = 5
	fmt.Println(s.get(), c.get(), s == c)
	switch y := s.n; {
	case y > 3 && trace("and") != "":
		fmt.Println("big")
	default:
		fmt.Println("small")
	}
	var e1, e2 interface{} = 1, 1.0
	fmt.Println(e1 == e2, e1 == interface{}(1), e2 != nil)
	count := 0
	for range a {
		count++
	}
	var ch chan int
	select {
	case v := <-ch:
		fmt.Println(v)
	default:
		fmt.Println("nobody", count)
	}
	fmt.Println(min(3, 1, 2), max(2.5, 1), len([...]string{2: "c", 0: "a"}))
	clear(m)
	fmt.Println(len(m))
}
