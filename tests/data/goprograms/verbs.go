package main

import "fmt"

type point struct {
	X, Y int
	name string
}

type named struct {
	*point
	Tags map[string][]int
	F    func()
	E    error
}

type temperature float64

func (t temperature) String() string { return fmt.Sprintf("%.1f°C", float64(t)) }

type secret string

func (secret) GoString() string { return "hidden" }

func main() {
	p := point{1, -2, "p"}
	fmt.Printf("%v %+v %#v %T\n", p, p, p, p)
	fmt.Printf("%v %+v\n", &p, &p)
	n := named{Tags: map[string][]int{"b": {1}, "a": nil}}
	fmt.Printf("%v %+v\n", n, n)
	fmt.Println(temperature(21.46), []temperature{1, 2}, map[string]temperature{"x": 3}, struct{ T temperature }{4})
	fmt.Printf("%#v %#v %#v %#v\n", secret("x"), []string{"a"}, map[string]int{"a": 1}, [2]bool{true})
	fmt.Printf("%d %s %!\n", "text", 5)
	fmt.Printf("%d\n", 1, 2)
	fmt.Printf("%d %d\n", 1)
	fmt.Printf("%[2]d %[1]d %6.2f|%-8.3s|%+q|% x|%t\n", 1, 2, 3.14159, "abcdef", "é", "abc", true)
	fmt.Printf("%5t|%05d|%+.2e|%g|%G|%v|%v\n", false, -42, 12345.678, 1e-7, 1e21, float32(0.1), 100000000.0)
	fmt.Printf("%s|%v|%q|%x\n", []byte("hi"), []byte("hi"), []string{"a", "b"}, []byte("hi"))
	fmt.Printf("%*d|%-*d|\n", 5, 42, 5, 42)
	fmt.Printf("%v %v %s\n", nil, error(nil), error(nil))
	fmt.Printf("%08.3f|%+08d|%x|%o|%#o|%b\n", -3.14159, 7, -255, 8, 8, -5)
	fmt.Printf("%t %v %p\n", "x", struct{}{}, nil)
	fmt.Printf("%6d|%-6d|%06d|% d\n", 12, 12, 12, 12)
	var ip *int
	var np *point
	fmt.Println(ip, np, []any{1, "a", nil, 2.5}, [3]byte{1, 2}, 'a', "a"+"b")
	fmt.Print("a", 1, 2, "b", "c", 3.0, '\n', "\n")
	fmt.Println(fmt.Sprint("x", 1, 2), fmt.Sprintln("end"))
	fmt.Printf("%v %s\n", fmt.Errorf("a: %w", fmt.Errorf("b")), []error{fmt.Errorf("c")})
	fmt.Printf("%c%c %v %d\n", 0x4E16, 0x754C, []rune("ab"), []int8{-1})
}
