// Loops, labels, goto, select: who leaves what, and which variable each round has.
package main

import (
	"fmt"
	"iter"
	"strings"
	"time"
)

func primes(n int) (found []int) {
outer:
	for i := 2; ; i++ {
		for _, p := range found {
			switch {
			case p*p > i:
				break
			case i%p == 0:
				continue outer
			}
		}
		if found = append(found, i); len(found) == n {
			break outer
		}
	}
	return
}

func parse(text string) (words []string, err error) {
	i, start := 0, 0
space:
	for ; i < len(text) && text[i] == ' '; i++ {
	}
	if i == len(text) {
		goto done
	}
	start = i
	if text[i] == '"' {
		goto quoted
	}
	for i < len(text) && text[i] != ' ' {
		i++
	}
	words = append(words, text[start:i])
	goto space
quoted:
	for i++; i < len(text); i++ {
		if text[i] == '"' {
			words = append(words, text[start+1:i])
			i++
			goto space
		}
	}
	err = fmt.Errorf("no end of %q", text[start:])
done:
	return words, err
}

func fibonacci() iter.Seq2[int, uint64] {
	return func(yield func(int, uint64) bool) {
		for i, a, b := 0, uint64(0), uint64(1); yield(i, a); i++ {
			a, b = b, a+b
		}
	}
}

func filter[T any](seq iter.Seq[T], keep func(T) bool) iter.Seq[T] {
	return func(yield func(T) bool) {
		for v := range seq {
			if keep(v) && !yield(v) {
				return
			}
		}
	}
}

func values[K, V any](seq iter.Seq2[K, V]) iter.Seq[V] {
	return func(yield func(V) bool) {
		seq(func(_ K, v V) bool { return yield(v) })
	}
}

func find(wanted uint64) (place int, ok bool) {
	defer func() { place *= 10 }()
	for i, f := range fibonacci() {
		if f == wanted {
			return i, true
		} else if f > wanted {
			break
		}
	}
	return -1, false
}

func race(slow, fast time.Duration) string {
	a, b := make(chan int, 1), make(chan string)
	done := make(chan struct{})
	go func() { time.Sleep(slow); a <- 1 }()
	go func() {
		select {
		case b <- fmt.Sprint("after ", fast):
		case <-done:
		}
	}()
	defer close(done)
	ticker := time.NewTicker(fast)
	defer ticker.Stop()
	timeout := time.After(40 * time.Millisecond)
	var from chan string
	ticks := 0
	for {
		select {
		case n, ok := <-a:
			return fmt.Sprint("a ", n, ok, ticks)
		case s := <-from:
			return s
		case <-ticker.C:
			if ticks++; ticks == 3 {
				from = b
			}
		case <-timeout:
			return "nobody"
		}
	}
}

func main() {
	fmt.Println(primes(12))
	for _, text := range []string{`a  "b c" d`, `x "y`, "", `""`} {
		words, err := parse(text)
		fmt.Printf("%q %v\n", words, err)
	}
	var funcs []func() int
	for i := 0; i < 3; i++ {
		funcs = append(funcs, func() int { i *= 10; return i })
	}
	for i := range 3 {
		funcs = append(funcs, func() int { return -i })
	}
	for _, f := range funcs {
		fmt.Print(f(), f(), " ")
	}
	fmt.Println()
	even := filter(values(fibonacci()), func(n uint64) bool { return n%2 == 0 })
	for n := range even {
		if n > 1000 {
			break
		}
		fmt.Print(n, " ")
	}
	fmt.Println()
	fmt.Println(find(21))
	fmt.Println(find(22))
	fmt.Println(race(5*time.Millisecond, 20*time.Millisecond), race(time.Second, 5*time.Millisecond), race(time.Second, time.Minute))
	var x, y = 1, 2
	x, y = y, x+y
	a := []int{0, 1, 2}
	i := 0
	i, a[i] = 2, 9
	a[1], a[2], i = a[2], a[1], i-1
	fmt.Println(x, y, a, i)
	if x := x * 10; x > 100 {
		fmt.Println("large")
	} else if y := x + 1; y > 20 {
		x := "shadow"
		fmt.Println(x, y)
	}
	switch x := any(x).(type) {
	case int:
		x++
		fmt.Println(x)
	}
	fmt.Println(x)
	switch i := strings.Count("cheese", "e"); {
	case i > 2:
		fmt.Println("many")
		fallthrough
	case i > 100:
		fmt.Println("more")
	default:
		fmt.Println("few")
	}
	for i, r := range "aé\xff世" {
		fmt.Print(i, ":", string(r), " ")
	}
	for i := range "ab" {
		defer fmt.Print(i, " ")
	}
	for range 2 {
		fmt.Print("· ")
	}
}
