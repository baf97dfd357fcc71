// What interviews ask: flags, visitors, builders, who sees which change.
package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

// shapes people use in interviews and quizzes
type Color int

const (
	Red Color = 1 << iota
	Green
	Blue
	All = Red | Green | Blue
)

func (c Color) String() string {
	if c == 0 {
		return "none"
	}
	var parts []string
	for i, n := range []string{"red", "green", "blue"} {
		if c&(1<<i) != 0 {
			parts = append(parts, n)
		}
	}
	return strings.Join(parts, "|")
}

type Visitor interface {
	VisitNum(Num) any
	VisitAdd(Add) any
}
type Expr interface{ Accept(Visitor) any }
type Num struct{ V int }
type Add struct{ L, R Expr }

func (n Num) Accept(v Visitor) any { return v.VisitNum(n) }
func (a Add) Accept(v Visitor) any { return v.VisitAdd(a) }

type eval struct{}
type show struct{ depth int }

func (eval) VisitNum(n Num) any   { return n.V }
func (e eval) VisitAdd(a Add) any { return a.L.Accept(e).(int) + a.R.Accept(e).(int) }
func (show) VisitNum(n Num) any   { return fmt.Sprint(n.V) }
func (s show) VisitAdd(a Add) any {
	s.depth++
	return fmt.Sprintf("(%v +%d %v)", a.L.Accept(s), s.depth, a.R.Accept(s))
}

type Singleton struct{ n int }

var (
	instance *Singleton
	once     sync.Once
)

func Get() *Singleton {
	once.Do(func() { instance = &Singleton{time.Now().Year() * 0} })
	return instance
}

type Builder struct {
	parts []string
	err   error
}

func (b *Builder) Select(cols ...string) *Builder {
	if len(cols) == 0 {
		b.err = errors.New("no columns")
	}
	b.parts = append(b.parts, "SELECT "+strings.Join(cols, ", "))
	return b
}
func (b *Builder) From(t string) *Builder { b.parts = append(b.parts, "FROM "+t); return b }
func (b *Builder) Where(c string, args ...any) *Builder {
	b.parts = append(b.parts, fmt.Sprintf("WHERE "+c, args...))
	return b
}
func (b Builder) Build() (string, error) { return strings.Join(b.parts, " "), b.err }

func twoSum(nums []int, target int) []int {
	seen := make(map[int]int, len(nums))
	for i, n := range nums {
		if j, ok := seen[target-n]; ok {
			return []int{j, i}
		}
		seen[n] = i
	}
	return nil
}

func alternate(n int) string {
	var sb strings.Builder
	letter, number := make(chan bool), make(chan bool)
	done := make(chan struct{})
	go func() {
		for i := 1; i <= n; i += 2 {
			<-number
			fmt.Fprint(&sb, i, i+1)
			letter <- true
		}
	}()
	go func() {
		for c := 'A'; c < 'A'+rune(n); c += 2 {
			<-letter
			sb.WriteString(string(c) + string(c+1))
			if c+2 >= 'A'+rune(n) {
				close(done)
				return
			}
			number <- true
		}
	}()
	number <- true
	<-done
	return sb.String()
}

func deferOrder() (s string) {
	for i := 0; i < 3; i++ {
		defer func(n int) { s += fmt.Sprint(n) }(i)
	}
	defer func() { s += "|" }()
	return "r"
}

func mutate(s []int, m map[string]int, a [2]int, p *[2]int) {
	s[0] = 9
	s = append(s, 1)
	m["x"] = 9
	a[0] = 9
	p[0] = 9
}

type T struct{ x int }

func (t T) Val() int  { return t.x }
func (t *T) Ptr() int { return t.x }

func main() {
	fmt.Println(Red, Blue, All, Color(0), Red|Blue)
	fmt.Printf("%d %v %+v %#v %s %x\n", All, All, All, All, All, All)
	e := Add{Num{1}, Add{Num{2}, Num{3}}}
	fmt.Println(e.Accept(eval{}), e.Accept(show{}), e)
	fmt.Println(Get() == Get(), Get())
	fmt.Println(new(Builder).Select("a", "b").From("t").Where("id > %d AND n = '%s'", 5, "x").Build())
	_, err := new(Builder).Select().Build()
	fmt.Println(err)
	fmt.Println(twoSum([]int{2, 7, 11, 15}, 26), alternate(8), deferOrder())
	s, m, a := []int{1, 2}, map[string]int{}, [2]int{}
	b := a
	mutate(s, m, a, &b)
	fmt.Println(s, m, a, b)
	t := T{1}
	f, g := t.Val, t.Ptr
	t.x = 2
	fmt.Println(f(), g(), T.Val(t), (*T).Ptr(&t))
	xs := []int{1, 2, 3, 4}
	ys := xs[:2]
	ys = append(ys, 99)
	fmt.Println(xs, ys, len(ys), cap(ys), slices.Insert(xs, 1, 7, 8), slices.Delete(slices.Clone(xs), 0, 2), slices.Compact([]int{1, 1, 2}), slices.Equal(xs, ys))
	var i interface{} = t
	switch v := i.(type) {
	case interface{ Val() int }:
		fmt.Println("has Val", v.Val())
	case *T:
		fmt.Println("pointer")
	}
	_, ok := i.(interface{ Ptr() int })
	fmt.Println(ok)
	select {
	case <-time.After(20 * time.Millisecond):
		fmt.Println("timeout")
	case <-make(chan int):
	}
	var once2 sync.Once
	for range 3 {
		once2.Do(func() { fmt.Fprintln(os.Stderr, "once") })
	}
	fmt.Println(time.Duration(1234567890), time.Duration(90)*time.Minute, strings.Repeat("ab", 2) == "abab")
	ch := make(chan int, 3)
	ch <- 1
	ch <- 2
	close(ch)
	for v := range ch {
		fmt.Print(v, " ")
	}
	v, ok := <-ch
	fmt.Println(v, ok, len(ch), cap(ch))
}
