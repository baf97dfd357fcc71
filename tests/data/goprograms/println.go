// The built-in print and println ignore a value's type name and methods.
package main

import "time"

type (
	name  string
	ready bool
	ratio float64
	mask  uint8
)

func main() {
	println(name("ann"), ready(true), ratio(0.5), mask(255), time.Second, 'a')
	print(name("a"), mask(1), "\n")
	var (
		pointer *int
		table   map[int]int
		list    []byte
		err     error
	)
	println(pointer, table, list, err)
	panic(name("a panic does show the type"))
}
