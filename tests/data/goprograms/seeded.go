// Seeded generators give the same numbers everywhere.
package main

import (
	"fmt"
	"math/rand"
	rand2 "math/rand/v2"
)

type counter struct{ n int64 }

func (c *counter) Seed(seed int64) { c.n = seed }
func (c *counter) Int63() int64    { c.n += 0x1234567890abcdef; return c.n & (1<<63 - 1) }

// sums covers the rare branches, which take more numbers from the source.
func sums(normal, exponential func() float64) string {
	var a, b float64
	for range 4000 {
		a, b = a+normal(), b+exponential()
	}
	return fmt.Sprintf("%.9f %.9f", a, b)
}

func main() {
	for _, seed := range []int64{0, 1, 42, -7, 1<<31 - 1, 1 << 62} {
		r := rand.New(rand.NewSource(seed))
		fmt.Println(r.Int(), r.Int31(), r.Uint32(), r.Uint64(), r.Float64(), r.Float32())
		fmt.Println(r.Intn(100), r.Intn(64), r.Intn(1<<31), r.Int31n(1<<30+1), r.Int63n(1<<62+1), r.Perm(6))
		letters := []byte("abcdefgh")
		r.Shuffle(len(letters), func(i, j int) { letters[i], letters[j] = letters[j], letters[i] })
		fmt.Println(string(letters))
	}
	r := rand.New(rand.NewSource(5))
	fmt.Println(sums(r.NormFloat64, r.ExpFloat64), r.Int())
	r.Seed(1)
	fmt.Println(r.Intn(100), rand.New(&counter{}).Uint64())

	rand.Seed(1)
	first := rand.Int63()
	rand.Seed(1)
	fmt.Println("the global Seed repeats:", first == rand.Int63())

	p := rand2.New(rand2.NewPCG(3, 4))
	fmt.Println(p.Uint64N(1<<63+5), p.UintN(1<<63), p.Uint32N(1<<31+1), p.Int32N(7), p.Float32(), p.Perm(5))
	fmt.Println(sums(p.NormFloat64, p.ExpFloat64), p.Int())
}
