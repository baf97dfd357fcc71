// Matrices, shapes, roots, integrals and samples.
package main

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"sort"
	"strings"
	"text/tabwriter"
)

type Matrix [][]float64

var ErrShape = errors.New("matrix: dimension mismatch")

func New(rows, cols int, f func(i, j int) float64) Matrix {
	m := make(Matrix, rows)
	buf := make([]float64, rows*cols)
	for i := range m {
		m[i], buf = buf[:cols:cols], buf[cols:]
		for j := range m[i] {
			if f != nil {
				m[i][j] = f(i, j)
			}
		}
	}
	return m
}

func (a Matrix) Dims() (r, c int) {
	if r = len(a); r > 0 {
		c = len(a[0])
	}
	return
}

func (a Matrix) Mul(b Matrix) (Matrix, error) {
	ar, ac := a.Dims()
	br, bc := b.Dims()
	if ac != br {
		return nil, fmt.Errorf("%w: %dx%d * %dx%d", ErrShape, ar, ac, br, bc)
	}
	return New(ar, bc, func(i, j int) (sum float64) {
		for k := 0; k < ac; k++ {
			sum += a[i][k] * b[k][j]
		}
		return
	}), nil
}

func (a Matrix) T() Matrix {
	r, c := a.Dims()
	return New(c, r, func(i, j int) float64 { return a[j][i] })
}

func (a Matrix) Det() float64 {
	n, _ := a.Dims()
	switch n {
	case 1:
		return a[0][0]
	case 2:
		return a[0][0]*a[1][1] - a[0][1]*a[1][0]
	}
	var det float64
	for c := range a[0] {
		minor := New(n-1, n-1, func(i, j int) float64 {
			if j >= c {
				j++
			}
			return a[i+1][j]
		})
		det += math.Pow(-1, float64(c)) * a[0][c] * minor.Det()
	}
	return det
}

func (a Matrix) String() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 1, ' ', tabwriter.AlignRight)
	for _, row := range a {
		for _, v := range row {
			fmt.Fprintf(w, "%.4g\t", v)
		}
		fmt.Fprintln(w)
	}
	w.Flush()
	return b.String()
}

type Shape interface {
	Area() float64
	Perimeter() float64
}
type Circle struct{ R float64 }
type Rect struct{ W, H float64 }
type Polygon []struct{ X, Y float64 }

func (c Circle) Area() float64      { return math.Pi * c.R * c.R }
func (c Circle) Perimeter() float64 { return 2 * math.Pi * c.R }
func (r Rect) Area() float64        { return r.W * r.H }
func (r Rect) Perimeter() float64   { return 2 * (r.W + r.H) }
func (p Polygon) Area() float64 {
	s := 0.0
	for i := range p {
		j := (i + 1) % len(p)
		s += p[i].X*p[j].Y - p[j].X*p[i].Y
	}
	return math.Abs(s) / 2
}
func (p Polygon) Perimeter() (s float64) {
	for i := range p {
		j := (i + 1) % len(p)
		s += math.Hypot(p[i].X-p[j].X, p[i].Y-p[j].Y)
	}
	return
}

func regular(n int, r float64) Polygon {
	p := make(Polygon, n)
	for i := range p {
		s, c := math.Sincos(2 * math.Pi * float64(i) / float64(n))
		p[i].X, p[i].Y = r*c, r*s
	}
	return p
}

func newton(f, df func(float64) float64, x float64) (float64, int) {
	for i := 1; ; i++ {
		next := x - f(x)/df(x)
		if math.Abs(next-x) < 1e-12 || i == 50 {
			return next, i
		}
		x = next
	}
}

func simpson(f func(float64) float64, a, b float64, n int) float64 {
	h := (b - a) / float64(n)
	s := f(a) + f(b)
	for i := 1; i < n; i++ {
		s += f(a+float64(i)*h) * float64(2+2*(i%2))
	}
	return s * h / 3
}

func stats(xs []float64) (mean, sd, median float64) {
	for _, x := range xs {
		mean += x
	}
	mean /= float64(len(xs))
	for _, x := range xs {
		sd += (x - mean) * (x - mean)
	}
	s := append([]float64(nil), xs...)
	sort.Float64s(s)
	return mean, math.Sqrt(sd / float64(len(xs)-1)), s[len(s)/2]
}

func main() {
	a := New(3, 3, func(i, j int) float64 { return float64(i*3+j) + math.Sqrt2*float64(i*j) })
	b, err := a.Mul(a.T())
	fmt.Print(b, err, "\n")
	_, err = a.Mul(New(2, 2, nil))
	fmt.Println(err, errors.Is(err, ErrShape), a.Det())
	shapes := []Shape{Circle{1.5}, &Rect{3, 4}, regular(6, 2), regular(360, 1)}
	sort.Slice(shapes, func(i, j int) bool { return shapes[i].Area() < shapes[j].Area() })
	for _, s := range shapes {
		fmt.Printf("%-14T area %8.4f perimeter %8.4f\n", s, s.Area(), s.Perimeter())
	}
	root, n := newton(math.Cos, func(x float64) float64 { return -math.Sin(x) }, 1)
	fmt.Println(root, n, math.Abs(root-math.Pi/2) < 1e-12)
	fmt.Println(simpson(math.Sin, 0, math.Pi, 100), simpson(math.Exp, 0, 1, 10), simpson(func(x float64) float64 { return 4 / (1 + x*x) }, 0, 1, 1000))
	r := rand.New(rand.NewPCG(7, 9))
	xs := make([]float64, 1000)
	for i := range xs {
		xs[i] = r.NormFloat64()*15 + 100
	}
	mean, sd, med := stats(xs)
	fmt.Printf("%.3f %.3f %.3f\n", mean, sd, med)
	inside := 0
	for range 20000 {
		if x, y := r.Float64(), r.Float64(); x*x+y*y < 1 {
			inside++
		}
	}
	fmt.Println(4*float64(inside)/20000, r.Perm(5), r.IntN(100), r.Float32(), r.ExpFloat64())
	for _, deg := range []float64{0, 30, 45, 90, 123.4, 1e6} {
		rad := deg * math.Pi / 180
		fmt.Fprintln(os.Stdout, deg, math.Sin(rad), math.Cos(rad), math.Tan(rad), math.Atan(rad), math.Asin(math.Sin(rad)), math.Acos(math.Cos(rad)))
	}
	fmt.Println(math.Sinh(1), math.Cosh(1), math.Tanh(0.5), math.Cbrt(-8), math.Log10(1000), math.Log2(8), math.Mod(7, -3), math.Remainder(7, 4))
	fmt.Println(math.Atan2(1, 2), math.Atan2(-1, -2), math.Atan2(0, -1), math.Trunc(-2.5), math.Round(2.5), math.RoundToEven(2.5), math.Floor(-0.5), math.Ceil(0.2), math.Signbit(-0.1), math.Copysign(3, -1))
	fmt.Println(math.MaxFloat64, math.SmallestNonzeroFloat64, math.MaxInt32, math.MinInt64, math.Inf(-1), math.IsNaN(math.Sqrt(-1)), math.Float64bits(1.5), math.Pow10(3), math.Dim(5, 3))
}
