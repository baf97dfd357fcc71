package main

import (
	"errors"
	"fmt"
	"os"
	"sort"
	"strings"
)

type Shape interface {
	Area() float64
	Perimeter() float64
}

type Rect struct{ W, H float64 }
type Circle struct{ R float64 }

func (r Rect) Area() float64         { return r.W * r.H }
func (r Rect) Perimeter() float64    { return 2 * (r.W + r.H) }
func (c *Circle) Area() float64      { return 3 * c.R * c.R }
func (c *Circle) Perimeter() float64 { return 6 * c.R }

type byArea []Shape

func (s byArea) Len() int           { return len(s) }
func (s byArea) Less(i, j int) bool { return s[i].Area() < s[j].Area() }
func (s byArea) Swap(i, j int)      { s[i], s[j] = s[j], s[i] }

type NotFound struct{ Key string }

func (e NotFound) Error() string { return "no " + e.Key }

func find(m map[string]int, key string) (value int, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("find: %w", err)
		}
	}()
	value, ok := m[key]
	if !ok {
		return 0, NotFound{key}
	}
	return
}

func safely(f func()) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("caught: %v", r)
		}
	}()
	f()
	return nil
}

func fibonacci() func() int {
	a, b := 0, 1
	return func() int {
		defer func() { a, b = b, a+b }()
		return a
	}
}

func main() {
	shapes := byArea{Rect{3, 4}, &Circle{1}, Rect{W: 1, H: 1}}
	sort.Sort(shapes)
	for i, s := range shapes {
		switch s := s.(type) {
		case Rect:
			fmt.Println(i, "rect", s.W, s.Area())
		case *Circle:
			fmt.Println(i, "circle", s.R, s.Perimeter())
		}
	}
	_, err := find(map[string]int{"a": 1}, "b")
	var missing NotFound
	fmt.Println(err, errors.As(err, &missing), missing.Key, errors.Unwrap(err) == NotFound{"b"})
	var none *Circle
	var list []int
	zero := 0
	fmt.Println(safely(func() { none.Area() }))
	fmt.Println(safely(func() { fmt.Println(list[5]) }))
	fmt.Println(safely(func() { fmt.Println(1 / zero) }))
	fmt.Println(safely(func() { var s Shape = Rect{}; _ = s.(*Circle) }))
	fmt.Println(safely(func() { panic(missing) }))
	fmt.Println(safely(func() { var m map[string]int; m["x"]++ }))
	next := fibonacci()
	for i := 0; i < 10; i++ {
		fmt.Print(next(), " ")
	}
	fmt.Println()
outer:
	for i := range 4 {
		for j := 0; ; j++ {
			switch {
			case j == 2:
				continue outer
			case i == 2:
				break outer
			case i == j:
				fallthrough
			default:
				fmt.Print(i, j, ";")
			}
		}
	}
	fmt.Println()
	matrix := [3][2]int{{1, 2}, {3, 4}}
	copied := matrix
	copied[2][1] = 9
	fmt.Println(matrix, copied, matrix == copied, len(matrix))
	part := []int{0, 1, 2, 3, 4, 5}[1:3:4]
	part = append(part, 7)
	part = append(part, 8)
	fmt.Println(part, len(part), cap(part) >= 4)
	fmt.Println(strings.Map(func(r rune) rune {
		if r == 'é' {
			return -1
		}
		return r + 1
	}, "aéb世"))
	for i, r := range "é世" {
		fmt.Print(i, ":", string(r), " ")
	}
	fmt.Println(len("é世"), []byte("é"), []rune("世"))
	const big = 1 << 40
	var small int8 = 127
	small++
	fmt.Println(big>>38, small, uint8(small)+200, 7&^5, -7/2, -7%2, 0x1p4, 'a', 1_000)
	if len(os.Args) > 5 {
		return
	}
	defer fmt.Println("deferred 1")
	for i := 2; i < 4; i++ {
		defer func() { fmt.Println("deferred", i) }()
	}
}
