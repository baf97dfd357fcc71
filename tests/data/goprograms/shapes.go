// Interfaces, embedding and methods as values: who has which method, and through what.
package main

import (
	"fmt"
	"io"
	"math"
	"sort"
	"strings"
)

type Shape interface {
	Area() float64
	Perimeter() float64
}

type Named interface{ Name() string }

type NamedShape interface {
	Shape
	Named
	fmt.Stringer
}

type base struct {
	name  string
	moves int
}

func (b base) Name() string     { return b.name }
func (b *base) Move(dx, dy int) { b.moves += dx + dy }
func (b base) String() string   { return "<" + b.name + ">" }
func (base) Describe() string   { return "a base" }

type Rect struct {
	*base
	W, H float64
}

type Circle struct {
	base
	R float64
}

type Square struct{ Rect }

func (r Rect) Area() float64         { return r.W * r.H }
func (r Rect) Perimeter() float64    { return 2 * (r.W + r.H) }
func (c Circle) Area() float64       { return math.Pi * c.R * c.R }
func (c *Circle) Perimeter() float64 { return 2 * math.Pi * c.R }
func (s Square) Describe() string    { return "a square, or " + s.Rect.Describe() }

type byArea []Shape

func (s byArea) Len() int           { return len(s) }
func (s byArea) Less(i, j int) bool { return s[i].Area() < s[j].Area() }
func (s byArea) Swap(i, j int)      { s[i], s[j] = s[j], s[i] }

type countingWriter struct {
	io.Writer
	n int
}

func (w *countingWriter) Write(p []byte) (int, error) {
	w.n += len(p)
	return w.Writer.Write(p)
}

type Temp float64
type Op func(float64, float64) float64

func (o Op) Apply(all ...float64) (out float64) {
	for i, x := range all {
		if i == 0 {
			out = x
			continue
		}
		out = o(out, x)
	}
	return
}

func (t *Temp) Set(v float64) { *t = Temp(v) }

type Animal interface{ Sound() string }
type Dog struct{}
type Loud struct{ Animal }

func (Dog) Sound() string    { return "woof" }
func (l Loud) Sound() string { return strings.ToUpper(l.Animal.Sound()) + "!" }

func describe(x any) string {
	switch v := x.(type) {
	case nil:
		return "nothing"
	case NamedShape:
		return fmt.Sprintf("%s with %.2f", v.Name(), v.Area())
	case Shape:
		return fmt.Sprintf("a shape of %T", v)
	case interface{ Describe() string }:
		return v.Describe()
	case error, fmt.Stringer:
		return fmt.Sprint("says ", v)
	case func() string:
		return v()
	case []int, [2]int:
		return fmt.Sprintf("%T %v", v, v)
	default:
		return fmt.Sprintf("%T?", v)
	}
}

func main() {
	c := &Circle{base{name: "circle"}, 1}
	r := Rect{&base{name: "rect"}, 2, 3}
	q := Square{Rect{&base{"square", 1}, 2, 2}}
	all := byArea{r, c, q}
	sort.Sort(sort.Reverse(all))
	for _, s := range all {
		fmt.Printf("%s %.3f %.3f\n", s, s.Area(), s.Perimeter())
	}
	move := q.Move
	move(1, 2)
	(*base).Move(&c.base, 3, 4)
	area := Shape.Area
	perimeter := (*Circle).Perimeter
	fmt.Println(q.moves, c.moves, area(r), perimeter(c) > 6, Rect.Area(q.Rect))
	fmt.Println(q.Describe(), r.Describe())
	for _, x := range []any{nil, c, r, q, base{}, *c, Temp(3), q.Name, []int{1}, [2]int{}, error(nil), io.EOF, struct{}{}} {
		fmt.Println(describe(x))
	}
	w := &countingWriter{Writer: io.Discard}
	fmt.Fprintf(w, "%s %d", "some text", 12345)
	fmt.Println(w.n)
	var t Temp
	set := t.Set
	set(36.6)
	fmt.Println(t, Op(math.Max).Apply(3, 9, 4), Op(func(a, b float64) float64 { return a - b }).Apply(10, 1, 2))
	fmt.Println(Loud{Loud{Dog{}}}.Sound(), Loud{Dog{}} == Loud{Dog{}}, Animal(Dog{}) == Dog{})
	var nobody *Rect
	var shape Shape
	fmt.Println(nobody == nil, shape == nil, Shape(nobody) == nil)
	defer func() { fmt.Println("recovered:", recover()) }()
	fmt.Println(Loud{}.Sound())
}
