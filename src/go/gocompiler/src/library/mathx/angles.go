package math

import "math/bits"

const (
	SqrtE   = 1.64872127070012814684865078781416357165377610071014801157507931
	SqrtPi  = 1.77245385090551602729816748334114518279754945612238712821380779
	SqrtPhi = 1.27201964951406896425242246173749149171560804184009624861664038
)

// series is a polynomial; the coefficient of its highest power comes first.
func series(x float64, coefficients ...float64) (sum float64) {
	for _, c := range coefficients {
		sum = sum*x + c
	}
	return
}

// fourOverPi has the binary digits of 4/π.
var fourOverPi = [...]uint64{1, 0x45f306dc9c882a53, 0xf84eafa3ea69bb81, 0xb6c52b3278872083,
	0xfca2c757bd778ac3, 0x6e48dc74849ba5c0, 0x0c925dd413a32439, 0xfc3bd63962534e7d,
	0xd1046bea5d768909, 0xd338e04d68befc82, 0x7323ac7306a673e9, 0x3908bf177bf25076,
	0x3ff12fffbc0b301f, 0xde5e2316b414da3e, 0xda6cfd9e4f96136e, 0x9e8c7ecd3cbfd45a,
	0xea4f758fd7cbe2f6, 0x7a0e73ef14a525d4, 0xd7f6bf623f1aba10, 0xac06608df8f6d757}

// far is octant for angles of which a float has no digits behind the point.
func far(x float64) (octant uint64, rest float64) {
	b := Float64bits(x)
	exp := int(b>>52&0x7ff) - 1075
	b = b&(1<<52-1) | 1<<52
	word, shift := uint(exp+61)/64, uint(exp+61)%64
	digits := func(i uint) uint64 { return fourOverPi[i]<<shift | fourOverPi[i+1]>>(64-shift) }
	low, _ := bits.Mul64(digits(word+2), b)
	hi, lo := bits.Mul64(digits(word+1), b)
	lo, carry := bits.Add64(lo, low, 0)
	hi, _ = bits.Add64(digits(word)*b, hi, carry)
	octant = hi >> 61
	hi = hi<<3 | lo>>61
	zeros := uint(bits.LeadingZeros64(hi)) + 1
	hi = hi<<zeros | lo>>(64-zeros)
	rest = Float64frombits(hi>>12 | uint64(1023-zeros)<<52)
	if octant&1 == 1 {
		octant, rest = (octant+1)&7, rest-1
	}
	return octant, rest * (Pi / 4)
}

// octant says in which eighth of the circle an angle is, and how far from its even border.
func octant(x float64) (octant uint64, rest float64) {
	if x >= 1<<29 {
		return far(x)
	}
	octant = uint64(x * (4 / Pi))
	octant += octant & 1
	y := float64(octant)
	rest = ((x - y*7.85398125648498535156e-1) - y*3.77489470793079817668e-8) - y*2.69515142907905952645e-15
	return octant & 7, rest
}

func sine(z float64) float64 {
	zz := z * z
	return z + z*zz*series(zz, 1.58962301576546568060e-10, -2.50507477628578072866e-8, 2.75573136213857245213e-6,
		-1.98412698295895385996e-4, 8.33333333332211858878e-3, -1.66666666666666307295e-1)
}

func cosine(z float64) float64 {
	zz := z * z
	return 1 - 0.5*zz + zz*zz*series(zz, -1.13585365213876817300e-11, 2.08757008419747316778e-9,
		-2.75573141792967388112e-7, 2.48015872888517045348e-5, -1.38888888888730564116e-3, 4.16666666666665929218e-2)
}

func Sincos(x float64) (sin, cos float64) {
	if x == 0 {
		return x, 1
	}
	if x-x != 0 {
		return NaN(), NaN()
	}
	at, z := octant(Abs(x))
	sin, cos = sine(z), cosine(z)
	if at&2 != 0 {
		sin, cos = cos, -sin
	}
	if at&4 != 0 {
		sin, cos = -sin, -cos
	}
	if x < 0 {
		sin = -sin
	}
	return
}

func Sin(x float64) float64 { sin, _ := Sincos(x); return sin }
func Cos(x float64) float64 { _, cos := Sincos(x); return cos }

func Tan(x float64) float64 {
	if x == 0 {
		return x
	}
	if x-x != 0 {
		return NaN()
	}
	at, y := octant(Abs(x))
	if zz := y * y; zz > 1e-14 {
		y += y * (zz * series(zz, -1.30936939181383777646e4, 1.15351664838587416140e6, -1.79565251976484877988e7) /
			series(zz, 1, 1.36812963470692954678e4, -1.32089234440210967447e6, 2.50083801823357915839e7, -5.38695755929454629881e7))
	}
	if at&2 != 0 {
		y = -1 / y
	}
	if x < 0 {
		return -y
	}
	return y
}

func Atan(x float64) float64 {
	const more = 6.123233995736765886130e-17
	near := func(x float64) float64 {
		z := x * x
		z = z * series(z, -8.750608600031904122785e-01, -1.615753718733365076637e+01, -7.500855792314704667340e+01,
			-1.228866684490136173410e+02, -6.485021904942025371773e+01) /
			series(z, 1, 2.485846490142306297962e+01, 1.650270098316988542046e+02, 4.328810604912902668951e+02,
				4.853903996359136964868e+02, 1.945506571482613964425e+02)
		return x*z + x
	}
	switch y := Abs(x); {
	case x == 0 || x != x:
		return x
	case y <= 0.66:
		return Copysign(near(y), x)
	case y > 2.41421356237309504880:
		return Copysign(Pi/2-near(1/y)+more, x)
	default:
		return Copysign(Pi/4+near((y-1)/(y+1))+0.5*more, x)
	}
}

func Atan2(y, x float64) float64 {
	q := 0.0
	switch {
	case y != y || x != x:
		return NaN()
	case y == 0 || IsInf(x, 0) && !IsInf(y, 0):
		if Signbit(x) {
			q = Pi
		}
		return Copysign(q, y)
	case x == 0 || !IsInf(x, 0) && IsInf(y, 0):
		return Copysign(Pi/2, y)
	case IsInf(x, 1):
		return Copysign(Pi/4, y)
	case IsInf(x, -1):
		return Copysign(3*Pi/4, y)
	}
	q = Atan(y / x)
	if x < 0 && q <= 0 {
		return q + Pi
	} else if x < 0 {
		return q - Pi
	}
	return q
}

func Asin(x float64) float64 {
	y := Abs(x)
	side := Sqrt(1 - y*y)
	if y > 0.7 {
		return Copysign(Pi/2-Atan(side/y), x)
	}
	return Copysign(Atan(y/side), x)
}

func Acos(x float64) float64 { return Pi/2 - Asin(x) }

func Sinh(x float64) float64 {
	y := Abs(x)
	switch {
	case y > 21:
		y = Exp(y) * 0.5
	case y > 0.5:
		e := Exp(y)
		y = (e - 1/e) * 0.5
	default:
		s := y * y
		y = series(s, -0.2630563213397497062819489e+2, -0.2894211355989563807284660366e+4,
			-0.8991272022039509355398013511e+5, -0.6307673640497716991184787251e+6) * y
		y /= series(s, 1, -0.173678953558233699533450911e+3, 0.1521517378790019070696485176e+5, -0.6307673640497716991212077277e+6)
	}
	return Copysign(y, x)
}

func Cosh(x float64) float64 {
	e := Exp(Abs(x))
	if Abs(x) > 21 {
		return e * 0.5
	}
	return (e + 1/e) * 0.5
}

func Tanh(x float64) float64 {
	y := Abs(x)
	switch {
	case y > 0.5*8.8029691931113054295988e+01:
		return Copysign(1, x)
	case y >= 0.625:
		return Copysign(1-2/(Exp(2*y)+1), x)
	case x == 0 || x != x:
		return x
	}
	s := x * x
	return x + x*s*series(s, -9.64399179425052238628e-1, -9.92877231001918586564e1, -1.61468768441708447952e3)/
		series(s, 1, 1.12811678491632931402e2, 2.23548839060100448583e3, 4.84406305325125486048e3)
}

func Cbrt(x float64) float64 {
	if x == 0 || x-x != 0 {
		return x
	}
	y := Abs(x)
	t := Float64frombits(Float64bits(y)/3 + 715094163<<32)
	if y < 2.22507385850720138309e-308 {
		t = Float64frombits(Float64bits(y*(1<<54))/3 + 696219795<<32)
	}
	s := 5.42857142857142815906e-01 + t*t/y*t
	t *= 3.57142857142857150787e-01 + 1.60714285714285720630e+00/(s+1.41428571428571436819e+00-7.05306122448979611050e-01/s)
	t = Float64frombits(Float64bits(t)&(0xFFFFFFFFC<<28) + 1<<30)
	r := y / (t * t)
	return Copysign(t+t*((r-t)/(t+t+r)), x)
}

func Dim(x, y float64) float64 {
	if d := x - y; !(d <= 0) {
		return d
	}
	return 0
}

func Remainder(x, y float64) float64 {
	if IsInf(y, 0) && x-x == 0 {
		return x
	}
	y = Abs(y)
	r := Mod(Abs(x), y+y)
	if r > 0.5*y {
		if r -= y; r >= 0.5*y {
			r -= y
		}
	}
	if Signbit(x) {
		return -r
	}
	return r
}

func parseFloat(s string) (float64, bool)

func Pow10(n int) float64 {
	if n > 308 || n < -323 {
		return max(0, Inf(n))
	}
	ten := func(sign string, n int) float64 {
		f, _ := parseFloat("1e" + sign + string([]byte{'0' + byte(n/100), '0' + byte(n/10%10), '0' + byte(n%10)}))
		return f
	}
	if n < 0 {
		return ten("-", -n/32*32) / ten("", -n%32)
	}
	return ten("", n/32*32) * ten("", n%32)
}
