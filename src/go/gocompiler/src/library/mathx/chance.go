package rand

import "math"

// layers cut what lies under a falling curve into pieces of one size: a number that falls into a
// piece is nearly always good at once (Marsaglia and Tsang, 2000).
type layers struct {
	sure        []uint32
	width, high []float32
}

// cut begins at the last border; inverse undoes the curve.
func cut(n int, border, size, most float64, curve, inverse func(float64) float64) *layers {
	l := &layers{make([]uint32, n), make([]float32, n), make([]float32, n)}
	first := size / curve(border)
	l.sure[0], l.width[0], l.high[0] = uint32(border/first*most), float32(first/most), 1
	for i, at := n-1, border; i > 0; i-- {
		l.width[i], l.high[i] = float32(at/most), float32(curve(at))
		next := inverse(size/at + curve(at))
		l.sure[i] = uint32(next / at * most)
		at = next
	}
	l.sure[1] = 0
	return l
}

// within says whether a number lies under the curve, where its piece is not all of it.
func (l *layers) within(i uint64, at, high float64) bool {
	return l.high[i]+float32(at)*(l.high[i-1]-l.high[i]) < float32(high)
}

const normalBorder, falloffBorder = 3.442619855899, 7.69711747013104972

var normal, falloff *layers

func (r *Rand) NormFloat64() float64 {
	bell := func(x float64) float64 { return math.Exp(-.5 * x * x) }
	if normal == nil {
		back := func(y float64) float64 { return math.Sqrt(-2 * math.Log(y)) }
		normal = cut(128, normalBorder, 9.91256303526217e-3, 1<<31, bell, back)
	}
	for {
		u := r.layerBits()
		j, i := int32(u), u>>32&0x7F
		x := float64(j) * float64(normal.width[i])
		if uint32(max(int64(j), -int64(j))) < normal.sure[i] {
			return x
		}
		if i > 0 {
			if normal.within(i, r.Float64(), bell(x)) {
				return x
			}
			continue
		}
		for y := 0.0; y+y < x*x || y == 0; {
			x = -math.Log(r.Float64()) * (1.0 / normalBorder)
			y = -math.Log(r.Float64())
		}
		if j > 0 {
			return normalBorder + x
		}
		return -normalBorder - x
	}
}

func (r *Rand) ExpFloat64() float64 {
	fall := func(x float64) float64 { return math.Exp(-x) }
	if falloff == nil {
		back := func(y float64) float64 { return -math.Log(y) }
		falloff = cut(256, falloffBorder, 3.949659822581572e-3, 1<<32, fall, back)
	}
	for {
		u := r.layerBits()
		j, i := uint32(u), u>>32&0xFF
		x := float64(j) * float64(falloff.width[i])
		if j < falloff.sure[i] {
			return x
		}
		if i == 0 {
			return falloffBorder - math.Log(r.Float64())
		}
		if falloff.within(i, r.Float64(), fall(x)) {
			return x
		}
	}
}

func NormFloat64() float64 { return std.NormFloat64() }
func ExpFloat64() float64  { return std.ExpFloat64() }
