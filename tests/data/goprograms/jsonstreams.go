package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
)

type Upper string

func (u Upper) MarshalText() ([]byte, error) { return []byte(strings.ToUpper(string(u))), nil }

type Point struct{ X, Y int }

func (p *Point) MarshalJSON() ([]byte, error) { return []byte(fmt.Sprintf("[%d,%d]", p.X, p.Y)), nil }
func (p *Point) UnmarshalJSON(b []byte) error {
	var two [2]int
	err := json.Unmarshal(b, &two)
	p.X, p.Y = two[0], two[1]
	return err
}

type Bad struct{}

func (Bad) MarshalJSON() ([]byte, error) { return []byte("{oops"), nil }

type Worse struct{}

func (Worse) MarshalJSON() ([]byte, error) { return nil, errors.New("never") }

type Node struct {
	Name string
	Kids []*Node `json:",omitempty"`
}

type Color struct{ R, G, B uint8 }

func (c Color) IsZero() bool { return c.R == 0 }

type Omit struct {
	A int               `json:"a,omitempty"`
	B string            `json:"b,omitempty"`
	C []int             `json:"c,omitempty"`
	D map[string]int    `json:"d,omitempty"`
	E *int              `json:"e,omitempty"`
	F any               `json:"f,omitempty"`
	G [0]int            `json:"g,omitempty"`
	H bool              `json:"h,omitempty"`
	I float64           `json:"i,omitempty"`
	J Color             `json:"j,omitzero"`
	K []int             `json:"k,omitzero"`
	L map[string]string `json:"l,omitzero"`
}

type A struct{ X, Y int }
type B struct{ X, Z int }
type C struct {
	A
	B
	*Color `json:"color"`
}

func main() {
	show := func(v any) {
		out, err := json.Marshal(v)
		fmt.Println(string(out), err)
	}
	p := Point{1, 2}
	show(p)
	show(&p)
	show([]Point{p})
	show(map[string]Point{"p": p})
	show(struct{ P Point }{p})
	show(&struct{ P Point }{p})
	show([2]Point{p, p})
	show(&[2]Point{p, p})
	show(map[Upper]int{"b": 1, "a": 2})
	show([]Upper{"x"})
	show(Bad{})
	show(Worse{})
	show([]any{nil, 1, "s", 2.5, true, []int(nil), map[string]int(nil), (*int)(nil), []int{}, int8(-5), uint64(math.MaxUint64), 'x', 1e21, 1e20, 1e-7, float32(0.1), 100000000.0})
	show(math.Inf(1))
	show(math.NaN())
	show(make(chan int))
	show(func() {})
	show(map[bool]int{true: 1})
	show(struct{ C chan int }{})
	show(map[string]any{"f": func() {}})
	show("a<b>&\u2028\x00\x1f\x7f\xff é 中文 \"\\/ \b\f\n\r\t")
	show(nil)
	show(errors.New("text"))
	show(Omit{})
	show(Omit{K: []int{}, L: map[string]string{}, J: Color{1, 2, 3}, F: 0})
	show(C{A: A{1, 2}, B: B{3, 4}})
	show(C{Color: &Color{1, 2, 3}})
	show(json.Number("12.50"))
	show(json.Number("x"))
	show(json.Number(""))
	show(&Node{"root", []*Node{{Name: "leaf"}, nil}})
	loop := &Node{Name: "loop"}
	loop.Kids = []*Node{loop}
	_, err := json.Marshal(loop)
	fmt.Println(err)
	var c C
	fmt.Println(json.Unmarshal([]byte(`{"X":1,"Y":2,"Z":3,"color":{"R":300,"g":7}}`), &c), c.A, c.B, c.Color)

	e := json.NewEncoder(os.Stdout)
	e.SetEscapeHTML(false)
	fmt.Println(e.Encode(map[string]string{"a<b": "&"}))
	e.SetIndent("> ", "\t")
	fmt.Println(e.Encode([]any{1, []int{}, map[string]int{}, map[string]any{"k": []int{1}}}))
	var buf bytes.Buffer
	fmt.Println(json.Compact(&buf, []byte(" { \"a b\" : [ 1 , 2 ] } \n")), buf.String())
	buf.Reset()
	fmt.Println(json.Indent(&buf, []byte(`{"a":[1,{"b":[]}],"c":{}}`), "", " "), buf.String())
	fmt.Println(json.Indent(&buf, []byte(`{"a":`), "", " "))
	buf.Reset()
	json.HTMLEscape(&buf, []byte(`"<script>"`))
	fmt.Println(buf.String())

	d := json.NewDecoder(strings.NewReader(`{"X":1} {"X":2,"W":9}
[3] 4 "five" null tru`))
	for {
		var v any
		err := d.Decode(&v)
		fmt.Println(v, err, d.InputOffset())
		if err != nil {
			break
		}
	}
	d = json.NewDecoder(strings.NewReader(`{"X":1} {"X":2,"W":9} {"X":"s"} {"X":5} {"X":}`))
	d.DisallowUnknownFields()
	for i := 0; i < 6; i++ {
		var a A
		err := d.Decode(&a)
		fmt.Println(a, err, err == io.EOF)
	}
	d = json.NewDecoder(strings.NewReader(`{"n":12345678901234567890,"f":1.50}`))
	d.UseNumber()
	var m map[string]any
	fmt.Println(d.Decode(&m), m)
	n := m["f"].(json.Number)
	f, err := n.Float64()
	i, err2 := n.Int64()
	fmt.Println(n, f, err, i, err2)
	d = json.NewDecoder(strings.NewReader(` [ {"a":1,"b":[true,null]}, {"a":2} , 3 ] `))
	for {
		t, err := d.Token()
		if err != nil {
			fmt.Println(err)
			break
		}
		fmt.Printf("%T: %v", t, t)
		if d.More() {
			fmt.Printf(" (more)")
		}
		fmt.Println()
	}
	d = json.NewDecoder(strings.NewReader(`[{"X":1},{"X":2}]`))
	t, err := d.Token()
	fmt.Println(t, err)
	for d.More() {
		var a A
		fmt.Println(d.Decode(&a), a)
	}
	t, err = d.Token()
	fmt.Println(t, err)
	for _, bad := range []string{`[1 2]`, `{1:2}`, `{"a" 1}`, `{"a":1 "b"}`, `]`, `[,]`, ``, `  `, `{"a":1`} {
		d := json.NewDecoder(strings.NewReader(bad))
		for {
			t, err := d.Token()
			if err != nil {
				fmt.Printf("%s: %v %v\n", bad, t, err)
				break
			}
		}
	}
	s := []Point{{9, 9}, {8, 8}, {7, 7}}
	fmt.Println(json.Unmarshal([]byte(`[[1,2],[3,4]]`), &s), s, len(s), cap(s) >= 3)
	type P struct{ X, Y int }
	q := []P{{9, 9}, {8, 8}, {7, 7}}
	fmt.Println(json.Unmarshal([]byte(`[{"X":1},{"Y":2}]`), &q), q, q[:3])
	var iface any = &P{5, 6}
	fmt.Println(json.Unmarshal([]byte(`{"X":1}`), &iface), iface)
	var pp **P
	fmt.Println(json.Unmarshal([]byte(`{"X":1}`), &pp), (**pp).X)
	mm := map[string]*P{"old": {1, 1}}
	fmt.Println(json.Unmarshal([]byte(`{"new":{"Y":3},"old":null}`), &mm), mm["new"], mm["old"], len(mm))
	var str struct{ A, B string }
	fmt.Println(json.Unmarshal([]byte(`{"A":"\u4e2d\ud83d\ude00\ud800x\/","B":"\u00e9\n"}`), &str), str)
}
