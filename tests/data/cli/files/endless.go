// Prints forever.
package main

import "fmt"

func main() {
	for {
		fmt.Println("again")
	}
}
