// Numbers without a limit, a ring that counts out, and files by their older names.
package main

import (
	"bufio"
	"container/ring"
	"errors"
	"fmt"
	"io/ioutil"
	"log"
	"math"
	"math/big"
	"os"
	"path/filepath"
	"strings"
	"unsafe"
)

const (
	degree    = math.Pi / 180
	decades   = 1 / math.Ln10
	lightYear = 299792458 * 365.25 * 24 * 3600
	unit      = 149597870.7e3
)

type Key struct{ N, E, D *big.Int }

var one = big.NewInt(1)

// nextPrime looks upwards.
func nextPrime(n *big.Int) *big.Int {
	for n = new(big.Int).Set(n); !n.ProbablyPrime(10); n.Add(n, one) {
	}
	return n
}

func NewKey(seed string) (*Key, error) {
	a, ok := new(big.Int).SetString(seed, 16)
	if !ok {
		return nil, fmt.Errorf("bad seed %q", seed)
	}
	p := nextPrime(a)
	q := nextPrime(new(big.Int).Lsh(p, 7))
	phi := new(big.Int).Mul(new(big.Int).Sub(p, one), new(big.Int).Sub(q, one))
	k := &Key{N: new(big.Int).Mul(p, q), E: big.NewInt(65537)}
	if k.D = new(big.Int).ModInverse(k.E, phi); k.D == nil {
		return nil, errors.New("no inverse")
	}
	return k, nil
}

func (k *Key) Crypt(text string) *big.Int {
	m := new(big.Int)
	for _, b := range []byte(text) {
		m.Add(m.Lsh(m, 8), big.NewInt(int64(b)))
	}
	return m.Exp(m, k.E, k.N)
}

func (k *Key) Decrypt(c *big.Int) string {
	m, out := new(big.Int).Exp(c, k.D, k.N), []byte{}
	for last := new(big.Int); m.Sign() > 0; {
		m.DivMod(m, big.NewInt(256), last)
		out = append([]byte{byte(last.Int64())}, out...)
	}
	return string(out)
}

func factorial(n int64) *big.Int {
	if n < 2 {
		return big.NewInt(1)
	}
	return new(big.Int).Mul(big.NewInt(n), factorial(n-1))
}

func fibonacci() func() *big.Int {
	a, b := big.NewInt(0), big.NewInt(1)
	return func() *big.Int {
		a.Add(a, b)
		a, b = b, a
		return new(big.Int).Set(a)
	}
}

// last of n who stand in a ring when each kth one leaves.
func last(n, k int) any {
	r := ring.New(n)
	for i := 1; i <= n; i++ {
		r.Value = i
		r = r.Next()
	}
	for r = r.Prev(); r.Len() > 1; {
		r = r.Move(k - 1)
		r.Unlink(1)
	}
	return r.Value
}

func main() {
	dir, err := ioutil.TempDir("", "numbers")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	name := filepath.Join(dir, "factorials.txt")
	if err := ioutil.WriteFile(name, []byte("n\tn!\n"), 0644); err != nil {
		log.Fatal(err)
	}
	f, err := os.OpenFile(name, os.O_APPEND|os.O_WRONLY, 0600)
	if err != nil {
		log.Fatal(err)
	}
	w := bufio.NewWriter(f)
	for _, n := range []int64{5, 20, 30, 100} {
		fmt.Fprintf(w, "%d\t%d\n", n, factorial(n))
	}
	w.Flush()
	f.Close()
	data, err := ioutil.ReadFile(name)
	fmt.Print(string(data), err, "\n")
	files, _ := ioutil.ReadDir(dir)
	for _, f := range files {
		fmt.Println(f.Name(), f.Size(), f.IsDir(), f.Mode())
	}
	next := fibonacci()
	for i := 1; i <= 200; i++ {
		if n := next(); i%50 == 0 {
			fmt.Printf("%3d %45v %x %d\n", i, n, n, n.BitLen())
		}
	}
	k, err := NewKey("c0ffee1234567890abcdef")
	if err != nil {
		log.Fatal(err)
	}
	c := k.Crypt("hello, etcd")
	fmt.Println(c, k.Decrypt(c))
	_, err = NewKey("xyz")
	fmt.Println(err, last(41, 3), last(7, 2))
	root := new(big.Int).Sqrt(new(big.Int).Exp(big.NewInt(10), big.NewInt(60), nil))
	fmt.Println(root, root.Cmp(one), new(big.Int).GCD(nil, nil, factorial(10), big.NewInt(1001)), new(big.Int).Neg(root).String()[:4])
	fmt.Println(degree, decades, lightYear/unit, math.Log(2.5)*(1/math.Ln10), math.Log10(2.5), 1/3.0*3 == 1)
	fmt.Println(unsafe.Sizeof(*k), unsafe.Sizeof(struct {
		a bool
		b int64
		c [3]int16
	}{}), strings.Repeat("=", 5))
}
