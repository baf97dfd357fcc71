// Package math: what comes out the same everywhere.
package math

func sqrt(x float64) float64
func floatBits(x float64) int
func bitsFloat(x int) float64

const (
	Pi    = 3.14159265358979323846264338327950288419716939937510582097494459
	E     = 2.71828182845904523536028747135266249775724709369995957496696763
	Phi   = 1.61803398874989484820458683436563811772030917980576286213544862
	Sqrt2 = 1.41421356237309504880168872420969807856967187537694807317667974
	Ln2   = 0.693147180559945309417232121458176568075500134360255254120680009
	Ln10  = 2.30258509299404568401799145468436420760110148862877297603332790

	MaxInt    = 1<<63 - 1
	MinInt    = -1 << 63
	MaxInt8   = 1<<7 - 1
	MinInt8   = -1 << 7
	MaxInt16  = 1<<15 - 1
	MinInt16  = -1 << 15
	MaxInt32  = 1<<31 - 1
	MinInt32  = -1 << 31
	MaxInt64  = 1<<63 - 1
	MinInt64  = -1 << 63
	MaxUint   = 1<<64 - 1
	MaxUint8  = 1<<8 - 1
	MaxUint16 = 1<<16 - 1
	MaxUint32 = 1<<32 - 1
	MaxUint64 = 1<<64 - 1

	MaxFloat32             = 3.40282346638528859811704183484516925440e+38
	SmallestNonzeroFloat32 = 1.401298464324817070923729583289916131280e-45
	MaxFloat64             = 1.79769313486231570814527423731704356798070e+308
	SmallestNonzeroFloat64 = 4.9406564584124654417656879286822137236505980e-324
)

func Float64bits(f float64) uint64     { return uint64(floatBits(f)) }
func Float64frombits(b uint64) float64 { return bitsFloat(int(b)) }

func Inf(sign int) float64 {
	if sign >= 0 {
		return Float64frombits(0x7FF0000000000000)
	}
	return Float64frombits(0xFFF0000000000000)
}

func NaN() float64                { return Float64frombits(0x7FF8000000000001) }
func IsNaN(f float64) bool        { return f != f }
func IsInf(f float64, s int) bool { return s >= 0 && f > MaxFloat64 || s <= 0 && f < -MaxFloat64 }
func Signbit(x float64) bool      { return Float64bits(x)>>63 != 0 }
func Sqrt(x float64) float64      { return sqrt(x) }
func Abs(x float64) float64       { return Float64frombits(Float64bits(x) &^ (1 << 63)) }

func Trunc(x float64) float64 {
	if x != x || Abs(x) >= 1<<52 {
		return x
	}
	return Copysign(float64(int64(x)), x)
}

func Floor(x float64) float64 {
	t := Trunc(x)
	if t > x {
		return t - 1
	}
	return t
}

func Ceil(x float64) float64 { return -Floor(-x) }

func Round(x float64) float64 {
	t := Trunc(x)
	if Abs(x-t) >= 0.5 {
		if x < 0 {
			return t - 1
		}
		return t + 1
	}
	return t
}

func Max(x, y float64) float64 { return max(x, y) }
func Min(x, y float64) float64 { return min(x, y) }

func Mod(x, y float64) float64 {
	if y == 0 || IsInf(x, 0) || x != x || y != y {
		return NaN()
	}
	r := Abs(x)
	y = Abs(y)
	for r >= y {
		d := y
		for d*2 <= r {
			d *= 2
		}
		r -= d
	}
	return Copysign(r, x)
}

func Hypot(p, q float64) float64 {
	p, q = Abs(p), Abs(q)
	if p < q {
		p, q = q, p
	}
	if p == 0 {
		return 0
	}
	q = q / p
	return p * Sqrt(1+q*q)
}
