package math

func fma(x, y, z float64) float64

func FMA(x, y, z float64) float64 { return fma(x, y, z) }

const (
	Log2E  = 1.44269504088896340735992468100189213742664595415298593413544940
	Log10E = 0.434294481903251827651128918916605082294397005803666566114453783

	ln2High = 6.93147180369123816490e-01
	ln2Low  = 1.90821492927058770002e-10
)

func Float32bits(f float32) uint32 {
	b := Float64bits(float64(f))
	sign, exp, rest := uint32(b>>32)&(1<<31), int(b>>52&0x7ff)-1023, b&(1<<52-1)
	switch {
	case exp == 1024:
		return sign | 0xff<<23 | uint32(rest>>29)
	case exp >= -126:
		return sign | uint32(exp+127)<<23 | uint32(rest>>29)
	case exp < -149:
		return sign
	}
	return sign | uint32((rest|1<<52)>>uint(29-126-exp))
}

func Float32frombits(b uint32) float32 {
	exp, rest := int(b>>23&0xff), float64(b&(1<<23-1))
	f := rest
	switch exp {
	case 0:
		f = Ldexp(rest, -149)
	case 255:
		if f = Inf(1); rest != 0 {
			f = NaN()
		}
	default:
		f = Ldexp(rest+(1<<23), exp-150)
	}
	if b>>31 == 1 {
		f = -f
	}
	return float32(f)
}

func Copysign(f, sign float64) float64 {
	if Signbit(f) != Signbit(sign) {
		return -f
	}
	return f
}

func Modf(f float64) (whole, frac float64) {
	whole = Trunc(f)
	return whole, Copysign(f-whole, f)
}

func RoundToEven(x float64) float64 {
	t := Round(x)
	if Abs(x-Trunc(x)) == 0.5 && Mod(t, 2) != 0 {
		return t - Copysign(1, x)
	}
	return t
}

func Frexp(f float64) (frac float64, exp int) {
	if f == 0 || f-f != 0 {
		return f, 0
	}
	if Abs(f) < 2.2250738585072014e-308 {
		f, exp = f*(1<<52), -52
	}
	b := Float64bits(f)
	exp += int(b>>52&0x7ff) - 1022
	return Float64frombits(b&^(0x7ff<<52) | 1022<<52), exp
}

func Ldexp(frac float64, exp int) float64 {
	f, own := Frexp(frac)
	if f == 0 || f-f != 0 {
		return frac
	}
	exp += own
	switch {
	case exp > 1024:
		return Inf(int(Copysign(1, frac)))
	case exp < -1074:
		return Copysign(0, frac)
	case exp <= -1022:
		return Float64frombits(Float64bits(f)&^(0x7ff<<52)|uint64(exp+1022+53)<<52) / (1 << 53)
	}
	return Float64frombits(Float64bits(f)&^(0x7ff<<52) | uint64(exp+1022)<<52)
}

func Log(x float64) float64 {
	switch {
	case x != x || IsInf(x, 1):
		return x
	case x < 0:
		return NaN()
	case x == 0:
		return Inf(-1)
	}
	f, e := Frexp(x)
	if f < Sqrt2/2 {
		f, e = f*2, e-1
	}
	f--
	k := float64(e)
	s := f / (2 + f)
	s2 := s * s
	s4 := s2 * s2
	odd := s2 * (6.666666666666735130e-01 + s4*(2.857142874366239149e-01+s4*(1.818357216161805012e-01+s4*1.479819860511658591e-01)))
	even := s4 * (3.999999999940941908e-01 + s4*(2.222219843214978396e-01+s4*1.531383769920937332e-01))
	half := 0.5 * f * f
	return k*ln2High - ((half - (s*(half+odd+even) + k*ln2Low)) - f)
}

func Log10(x float64) float64 { return Log(x) * Log10E }

func Log2(x float64) float64 {
	f, e := Frexp(x)
	if f == 0.5 {
		return float64(e - 1)
	}
	return Log(f)*(1/Ln2) + float64(e)
}

func Exp(x float64) float64 {
	switch {
	case x != x || IsInf(x, 1):
		return x
	case x > 7.09782712893383973096e+02:
		return Inf(1)
	case x < -7.45133219101941108420e+02:
		return 0
	case Abs(x) < 1.0/(1<<28):
		return 1 + x
	}
	// As Go does it where the processor multiplies and adds at once.
	k := RoundToEven(x * Log2E)
	r := fma(-k, 0.28235290563031577122588448175013436025525412068e-12,
		fma(-k, 0.69314718055966295651160180568695068359375, x)) / 16
	sum := 1.0 / 40320
	for _, c := range [...]float64{1.0 / 5040, 1.0 / 720, 1.0 / 120, 1.0 / 24, 1.0 / 6, 0.5, 1} {
		sum = fma(r, sum, c)
	}
	r *= sum
	for range 3 {
		r *= r + 2
	}
	return Ldexp(fma(r, r+2, 1), int(k))
}

func Exp2(x float64) float64 {
	switch {
	case x > 1024:
		return Inf(1)
	case x < -1074:
		return 0
	case x != x:
		return x
	}
	k := int(x + Copysign(0.5, x))
	x -= float64(k)
	high, low := x*ln2High, -x*ln2Low
	r := high - low
	t := r * r
	c := r - t*(1.66666666666666657415e-01+t*(-2.77777777770155933842e-03+t*(6.61375632143793436117e-05+t*(-1.65339022054652515390e-06+t*4.13813679705723846039e-08))))
	return Ldexp(1-((low-(r*c)/(2-c))-high), k)
}

func Pow(x, y float64) float64 {
	odd := Abs(y) < 1<<53 && Mod(y, 2) != 0 && Trunc(y) == y
	switch {
	case y == 0 || x == 1:
		return 1
	case y == 1:
		return x
	case x != x || y != y:
		return NaN()
	case x == 0 || IsInf(x, 0):
		far := 0.0
		if (x == 0) == (y < 0) {
			far = Inf(1)
		}
		if odd {
			return Copysign(far, x)
		}
		return far
	case IsInf(y, 0) || Abs(y) >= 1<<63:
		if x == -1 {
			return 1
		}
		if (Abs(x) < 1) == (y > 0) {
			return 0
		}
		return Inf(1)
	case y == 0.5:
		return Sqrt(x)
	case y == -0.5:
		return 1 / Sqrt(x)
	}
	whole, frac := Modf(Abs(y))
	if frac != 0 && x < 0 {
		return NaN()
	}
	r, e := 1.0, 0
	if frac != 0 {
		if frac > 0.5 {
			frac, whole = frac-1, whole+1
		}
		r = Exp(frac * Log(x))
	}
	f, own := Frexp(x)
	for i := int64(whole); i != 0; i >>= 1 {
		if own < -1<<12 || own > 1<<12 {
			e += own
			break
		}
		if i&1 == 1 {
			r, e = r*f, e+own
		}
		f, own = f*f, own*2
		if f < 0.5 {
			f, own = f+f, own-1
		}
	}
	if y < 0 {
		r, e = 1/r, -e
	}
	return Ldexp(r, e)
}
