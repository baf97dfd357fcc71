// Values under all verbs, and what is read back.
package main

import (
	"errors"
	"fmt"
	"os"
	"time"
)

type Point struct {
	X, Y int
}
type Named struct {
	Name  string
	P     *Point
	Tags  []string
	Meta  map[string]any
	Err   error
	F     func()
	Ch    chan int
	inner struct{ a, b bool }
	At    time.Duration
	I     interface{}
}
type Hex []byte
type E struct{ code int }

func (e E) Error() string { return fmt.Sprint("code ", e.code) }

type S string

func (s S) String() string { return "<" + string(s) + ">" }

type P struct{ v int }

func (p *P) String() string { return fmt.Sprintf("P%d", p.v) }

type F struct{}

func (F) Format(s fmt.State, verb rune) {
	w, wok := s.Width()
	pr, pok := s.Precision()
	fmt.Fprintf(s, "[%c %d %t %d %t %t]", verb, w, wok, pr, pok, s.Flag('+'))
}

func main() {
	n := Named{Name: "n", Tags: []string{"a b", "c"}, Meta: map[string]any{"z": 1, "a": []int{1}}, Err: E{4}, At: time.Second, I: Point{3, 4}}
	fmt.Printf("%v\n", n)
	fmt.Printf("%+v\n", n)
	fmt.Printf("%#v\n", Named{Name: "x", Tags: []string{"q"}, I: S("s")})
	fmt.Printf("%d|%5d|%-5d|%05d|%+d|%x|%X|%#x|%o|%#o|%b|%c|%q|%U|%#U\n", 42, 42, 42, 42, 42, 42, 42, 42, 42, 42, 42, 65, 65, 0x1F600, 0x1F600)
	fmt.Printf("%f|%.2f|%8.3f|%-8.1f|%+.1e|%g|%G|%08.2f|% d|%e\n", 3.14159, 3.14159, 3.14159, 3.14159, 314159.0, 1e-7, 1e21, -3.14159, 7, 0.0)
	fmt.Printf("%s|%10s|%-10s|%.2s|%q|%x|% x|%X|%#q\n", "hello", "hi", "hi", "hello", "a\"b\n", "hex", "hex", "hex", "raw")
	fmt.Printf("%t|%5t|%v|%p|%v\n", true, false, nil, nil, struct{}{})
	fmt.Printf("%v|%d|%s|%x|%q\n", []byte("ab"), []byte("ab"), []byte("ab"), []byte("ab"), []byte("ab"))
	fmt.Printf("%v|%+v|%#v|%T\n", []any{1, "a", nil}, &[]int{1}, map[string]int{"b": 1, "a": 2}, map[string][]int{})
	fmt.Printf("%d %s\n", "str", 5)
	fmt.Printf("%d\n", 1, 2)
	fmt.Printf("%d %d\n", 1)
	fmt.Printf("%!|%z|%\n", 3)
	fmt.Printf("%[2]d %[1]d|%[3]*.[2]*[1]f|%*d|%-*d|\n", 1, 2, 8, 5, 42, 5, 42)
	fmt.Printf("%6.2f%%|%v|%s\n", 99.5, S("s"), []S{"a", "b"})
	fmt.Printf("%v %v %v\n", &P{1}, P{2}, []*P{nil}[0] == nil)
	fmt.Printf("%v|%+8.3v|%s\n", F{}, F{}, []F{{}})
	fmt.Printf("%s %v %d\n", E{3}, errors.New("x"), E{3})
	fmt.Printf("%v %s\n", error(nil), error(nil))
	fmt.Printf("%v %+v\n", struct {
		a *int
		b any
		c []string
		d map[int]int
	}{}, struct{ E error }{E{1}})
	fmt.Printf("%08b %-8b| %3c|%-4q|%#v %#v %#v %#v\n", 5, 5, 'x', 'y', 1.0, "s", 'r', uint8(3))
	fmt.Printf("%#v %#v %#v %#v\n", []any{1, nil, "x"}, struct{ A, b int }{1, 2}, Hex("ab"), [2]bool{true})
	fmt.Printf("%#v %#v %#v\n", time.Second, (*int)(nil), Point{1, 2})
	fmt.Printf("%x %X %x\n", -255, "hi there", Hex{1, 0xab})
	fmt.Printf("%t %s\n", 1, true)
	fmt.Printf("%5v|%-5v|%05v|%v\n", []int{1, 2}, []int{1, 2}, 3, [3]byte{1, 2, 3})
	fmt.Printf("%6.3v|%.3v|%10.4v|\n", 3.14159, "abcdef", 2.0/3)
	fmt.Println(1e6, 1e20, 1e21, 1e-4, 1e-5, float32(0.1), 100000000.0, 3.0)
	fmt.Print("a", 1, 2, "b", "c", 3.0, nil, '\n', "\n")
	fmt.Println(fmt.Sprint("x", 1, 2), fmt.Sprintln("end", 1) == "end 1\n")
	fmt.Fprintf(os.Stdout, "%v %v\n", int64(1)<<40, []error{nil, E{2}})
	var pp **Point
	var ip *int
	fmt.Println(pp == nil, ip, []string(nil), map[string]int(nil), []string{""}, [0]int{})
	var a, b int
	var s string
	k, err := fmt.Sscanf("10-20 abc", "%d-%d %s", &a, &b, &s)
	fmt.Println(k, err, a, b, s)
	k, err = fmt.Sscan("7 x", &a, &b)
	fmt.Println(k, err, a, b)
	k, err = fmt.Sscanf("ff:z", "%x:%d", &a, &b)
	fmt.Println(k, err, a)
}
