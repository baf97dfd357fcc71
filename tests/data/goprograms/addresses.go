package main

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"math/rand/v2"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"
)

func main() {
	for _, x := range []float64{0.1, 1, 2, 2.5, 10, 1000, 1e-300, 1e300, 0, -1} {
		fmt.Println(x, math.Log(x), math.Log2(x), math.Sqrt(math.Abs(x)), math.Pow(x, 3), math.Pow(2, x), math.Pow(x, -2), math.Pow(x, 0.5))
		f, e := math.Frexp(x)
		w, r := math.Modf(x)
		fmt.Println(f, e, math.Ldexp(f, e) == x, w, r, math.Round(x), math.RoundToEven(x), math.Float32bits(float32(x)), math.Float32frombits(math.Float32bits(float32(x))))
	}
	fmt.Printf("%.12g %.12g %.12g %.12g\n", math.Exp(1), math.Exp(-3.5), math.Exp(100), math.Log10(12345))
	for _, text := range []string{"http://user:pa%20ss@127.0.0.1:2379/a%2Fb/c?x=1&y=a+b#frag", "127.0.0.1:2379", "infra1:2379", "/only/path?q", "https://[::1]:80", "mailto:a@b", "http://h:port", "%zz", "http://a b", ""} {
		u, err := url.Parse(text)
		if err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Println(u, "|", u.Scheme, u.Host, u.Hostname(), u.Port(), u.Path, u.RawQuery, u.Fragment, u.Opaque, u.User, u.Query().Get("y"))
	}
	v := url.Values{}
	v.Set("name", "Ava & 中")
	v.Add("friend", "Jess")
	fmt.Println(v.Encode(), url.QueryEscape("a/b c"), url.PathEscape("a/b c"))
	for line := range strings.Lines("one\ntwo") {
		fmt.Printf("%q ", line)
	}
	fmt.Println(slices.Collect(strings.SplitSeq("a,b", ",")), slices.Collect(strings.FieldsSeq(" a  b ")))
	_, err := os.ReadFile("/none")
	pe, ok := errors.AsType[*fs.PathError](err)
	fmt.Println(pe, ok, rand.N(10*time.Second) < 10*time.Second, rand.N(1))
}
