// Everything that fmt prints: every kind of value, in every common verb.
package main

import (
	"errors"
	"fmt"
	"os"
	"time"
)

type Color int

func (c Color) String() string { return [...]string{"red", "green"}[c] }

type Secret string

func (Secret) GoString() string              { return "Secret(…)" }
func (Secret) Format(s fmt.State, verb rune) { fmt.Fprintf(s, "***%c", verb) }

type Inner struct {
	A int
	B []string
}

type Outer struct {
	Inner
	P    *Inner
	M    map[string]int
	F    func()
	C    chan int
	E    error
	I    any
	T    time.Duration
	b    byte
	r    rune
	Col  Color
	Arr  [2]bool
	Anon struct{ X, Y int }
}

type failing struct{ code int }

func (f *failing) Error() string { return fmt.Sprint("code ", f.code) }

type list struct {
	v    int
	next *list
}

type panics struct{}

func (panics) String() string { panic("no text") }

func main() {
	in := Inner{1, []string{"x", "y z"}}
	o := Outer{Inner: in, M: map[string]int{"b": 2, "a": 1}, E: errors.New("bad"), I: in, T: 90 * time.Second, b: 'b', r: 'é', Col: 1}
	fmt.Printf("%v\n%+v\n", o, o)
	fmt.Printf("%#v\n", in)
	fmt.Printf("%#v %#v %#v %#v\n", o.M, o.Arr, o.Anon, []any{1, "a", nil, 2.0, Color(0), 'x', uint8(3)})
	fmt.Println(&in, []*int{nil}, &o.M, &o.Arr, &[]int{1}, struct{}{}, [0]int{})
	fmt.Printf("%v %d %s %x %q %T\n", Color(1), Color(1), Color(1), Color(1), Color(1), Color(1))
	fmt.Printf("%v %s %#v %d\n", Secret("a"), Secret("b"), Secret("c"), Secret("d"))
	fmt.Printf("%5d|%-5d|%05d|%+d|% d|%x|%X|%#x|%o|%#o|%b|%c|%U|%q\n", 42, 42, 42, 42, 42, 255, 255, 255, 8, 8, 5, 0x4e16, 0x4e16, 'x')
	fmt.Printf("%6.2f|%-8.1f|%08.3f|%e|%g|%G|%.3g|%+.1f|%v\n", 3.14159, 2.5, -3.14159, 123456.789, 1e-9, 1e30, 1234.5, 2.0, float32(0.1))
	fmt.Printf("%s|%10s|%-10s|%.2s|%q|%x|%X|% x|%#q|%v\n", "héllo", "hé", "hé", "héllo", "a\"b\n", "hi", []byte("hi"), "hi", "raw", []byte("hi"))
	fmt.Printf("%t|%v|%p|%v\n", true, false, nil, nil)
	fmt.Printf("%d|%s|%v|%x\n", []int{1, 2}, []string{"a", "b"}, [3]byte{1, 2, 3}, [3]byte{1, 2, 3})
	fmt.Printf("%[2]d %[1]d|%*d|%-*d|%.*f|%%|%[1]v\n", 1, 2, 5, 42, 4, 7, 2, 3.14159)
	fmt.Printf("%d %s|%!|%z|%d\n", "text", 5, 1)
	fmt.Printf("%s %v %d\n", error(&failing{7}), &failing{8}, &failing{9})
	fmt.Printf("%v %+v\n", list{1, nil}, &list{2, nil})
	fmt.Printf("%s|%v\n", panics{}, (*failing)(nil) == nil)
	fmt.Printf("%v %v %s\n", time.Duration(1500)*time.Microsecond, time.Month(3), time.Tuesday)
	fmt.Printf("%6v|%-6v|%06v|%6v\n", true, 12, 12, []int{1, 2})
	fmt.Printf("%q %q %v\n", []string{"a b", "c"}, map[int]string{2: "b", 1: "a"}, map[Color][]int{1: {1}, 0: nil})
	fmt.Printf("%+q %x %v\n", "é世", -255, [][]int{{1}, {2, 3}, nil})
	fmt.Println(fmt.Sprint("a", 1, 2, "b", "c", 3.0, nil, 'x'), fmt.Sprintln("end", 1) == "end 1\n")
	err := fmt.Errorf("outer: %w (%d)", fmt.Errorf("inner: %w", os.ErrNotExist), 3)
	fmt.Println(err, errors.Is(err, os.ErrNotExist), errors.Unwrap(errors.Unwrap(err)) == os.ErrNotExist)
	two := fmt.Errorf("%w and %w", os.ErrExist, &failing{1})
	var f *failing
	fmt.Println(errors.As(two, &f), f, errors.Is(two, os.ErrExist), errors.Unwrap(two))
	var nilMap map[string]int
	var nilErr error
	var nilFunc func()
	fmt.Println(nilMap, nilErr, nilFunc == nil, nilMap["x"], len(nilMap))
	fmt.Printf("%v %+v %#v %T\n", nilErr, nilMap, nilMap, nilErr)
	fmt.Printf("%T %T %T %T %T %T\n", o.Anon, o.F, o.C, []any{}, map[string]struct{}{}, func(int, ...string) error { return nil })
}
