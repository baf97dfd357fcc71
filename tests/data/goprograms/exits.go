package main

import (
	"fmt"
	"log"
	"os"
	"strings"
)

func main() {
	defer fmt.Println("never printed")
	fmt.Fprintln(os.Stderr, "to standard error")
	logger := log.New(os.Stdout, "app ", log.Lmsgprefix)
	logger.Println("to standard output", 1)
	log.Println("with a time")
	print("plain ", 1, true, 2.5, "\n")
	println(strings.Repeat("=", 5), 'a', nil == error(nil))
	fmt.Print("no end of line")
	os.Exit(3)
}
