package main

import (
	"fmt"
	"sort"
	"strings"
)

type Number interface{ Value() float64 }

type Meters float64
type Feet float64

func (m Meters) Value() float64 { return float64(m) }
func (f Feet) Value() float64   { return float64(f) * 0.3048 }

type Logger struct{ lines []string }

func (l *Logger) Log(format string, a ...interface{}) {
	l.lines = append(l.lines, fmt.Sprintf(format, a...))
}

type Server struct {
	*Logger
	Name  string
	stats struct{ hits, misses int }
}

type Handler func(path string) (int, string)

func (h Handler) Serve(path string) string {
	code, body := h(path)
	return fmt.Sprint(code, " ", body)
}

type tree struct {
	left, right *tree
	value       int
}

func (t *tree) insert(v int) *tree {
	if t == nil {
		return &tree{value: v}
	}
	if v < t.value {
		t.left = t.left.insert(v)
	} else {
		t.right = t.right.insert(v)
	}
	return t
}

func (t *tree) walk(visit func(int)) {
	if t != nil {
		t.left.walk(visit)
		visit(t.value)
		t.right.walk(visit)
	}
}

func total(all ...Number) (sum float64) {
	for _, n := range all {
		sum += n.Value()
	}
	return
}

func divide(a, b int) (q, r int, err error) {
	defer func() {
		if e := recover(); e != nil {
			err = fmt.Errorf("%v", e)
		}
	}()
	q, r = a/b, a%b
	return
}

const (
	KB = 1 << (10 * (iota + 1))
	MB
	GB
)

const (
	red, crimson = iota, iota * 10
	green, lime
	_, _
	blue, navy
)

func main() {
	fmt.Printf("%.2f\n", total(Meters(1), Feet(10)))
	s := Server{Logger: &Logger{}, Name: "one"}
	s.stats.hits += 3
	log := s.Log
	log("%s has %d", s.Name, s.stats.hits)
	s.Logger.Log("done")
	fmt.Println(len(s.lines), strings.Join(s.lines, "|"), s.stats)
	h := Handler(func(path string) (int, string) {
		if path == "/" {
			return 200, "root"
		}
		return 404, path
	})
	fmt.Println(h.Serve("/"), h.Serve("/x"))
	var root *tree
	for _, v := range []int{5, 2, 8, 1, 9, 3} {
		root = root.insert(v)
	}
	var sorted []int
	root.walk(func(v int) { sorted = append(sorted, v) })
	fmt.Println(sorted, sort.IntsAreSorted(sorted), sort.SearchInts(sorted, 8))
	fmt.Println(divide(7, 2))
	fmt.Println(divide(7, 0))
	fmt.Println(KB, MB, GB, green, lime, blue, navy, red, crimson)
	people := []struct {
		Name string
		Age  int
	}{{"Ann", 30}, {"Bob", 25}, {"Cid", 30}, {"Dan", 25}}
	sort.SliceStable(people, func(i, j int) bool { return people[i].Age < people[j].Age })
	fmt.Println(people)
	groups := map[int][]string{}
	for _, p := range people {
		groups[p.Age] = append(groups[p.Age], p.Name)
	}
	fmt.Println(groups, len(groups[99]))
	var add func(int) func(int) int
	add = func(a int) func(int) int { return func(b int) int { return a + b } }
	fmt.Println(add(3)(4), func(x int) int { return x * x }(5))
	type pair struct{ a, b interface{} }
	pairs := map[pair]bool{{1, "x"}: true, {1.5, nil}: false}
	fmt.Println(pairs[pair{1, "x"}], len(pairs))
	var grid [3][3]rune
	for i := range grid {
		for j := range grid[i] {
			grid[i][j] = '.'
		}
	}
	grid[1][2] = '#'
	for _, row := range grid {
		fmt.Println(string(row[:]))
	}
	x, y := 1, 2
	x, y = y, x+y
	if x := x * 10; x > 15 {
		fmt.Println("inner", x)
	}
	p := &x
	*p++
	pp := &p
	**pp *= 2
	fmt.Println(x, y, p == *pp)
	bits := uint32(0xF0)
	bits |= 1 << 3
	bits &^= 0x10
	bits ^= 0xFF
	fmt.Printf("%b %d %t\n", bits, ^0, !true || false)
	fmt.Println(strings.ToUpper("end"))
}
