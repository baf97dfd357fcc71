// How append and conversions choose a capacity, for elements of many sizes.
package main

import (
	"fmt"
	"slices"
	"strings"
)

type padded struct {
	a bool
	b int32
	c bool
}

type record struct {
	name  string
	count int
	last  struct{}
}

var escaped any

func growth[T any](limit int) {
	var s []T
	var zero T
	var seen []int
	for len(s) < limit {
		s = append(s, zero)
		escaped = s
		seen = append(seen, cap(s))
		s = s[:cap(s)]
	}
	fmt.Printf("%T %v\n", zero, seen)
}

// classes prints each block size of the allocator.
func classes[T any](limit int) {
	for n := 1; n < limit; n++ {
		s := append([]T(nil), make([]T, n)...)
		escaped, n = s, cap(s)
		fmt.Print(n, " ")
	}
	fmt.Println()
}

func main() {
	growth[byte](50000)
	growth[int16](3000)
	growth[int](6000)
	growth[string](3000)
	growth[*int](6000)
	growth[any](100)
	growth[[]int](100)
	growth[[3]float32](100)
	growth[padded](100)
	growth[record](1500)
	growth[struct{}](5)
	classes[byte](50000)
	classes[*int](6000)

	a := append([]int{1, 2}, 3, 4, 5)
	b, c := append(a, 6), append(a, 7)
	fmt.Println(a, b, c, cap(a), cap(a[2:]), cap(a[1:2:3]))

	text := strings.Repeat("é", 21)
	bytes, runes, constant := []byte(text), []rune(text), []byte("abc")
	escaped = []any{bytes, runes, constant}
	fmt.Println(cap(bytes), cap(runes), cap(constant))
	fmt.Println(cap(slices.Clone(a)), cap(slices.Grow(a, 9)), cap(slices.Clip(a)))
}
