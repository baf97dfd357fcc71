// Package rand draws from the simulation's generator. A seeded source gives the same numbers as Go's.
package rand

func random() int64
func seededState(seed int64) []uint64

type Source interface {
	Int63() int64
	Seed(seed int64)
}

type Source64 interface {
	Source
	Uint64() uint64
}

// source keeps its last 607 numbers in a ring. The next one is the oldest plus the 273rd last.
type source struct {
	ring   []uint64
	oldest int
}

func (s *source) Seed(seed int64) { s.ring, s.oldest = seededState(seed), 0 }
func (s *source) Int63() int64    { return int64(s.Uint64() << 1 >> 1) }

func (s *source) Uint64() uint64 {
	at := s.oldest
	s.ring[at] += s.ring[(at+607-273)%607]
	s.oldest = (at + 1) % 607
	return s.ring[at]
}

func NewSource(seed int64) Source { return &source{ring: seededState(seed)} }

type world struct{}

func (world) Seed(seed int64) {}
func (world) Int63() int64    { return int64(uint64(random()) >> 1) }

type Rand struct{ src Source }

var std = &Rand{world{}}

func New(src Source) *Rand { return &Rand{src} }

func (r *Rand) Seed(seed int64) { r.src.Seed(seed) }
func (r *Rand) Int63() int64    { return r.src.Int63() }
func (r *Rand) Uint32() uint32  { return uint32(r.Int63() >> 31) }
func (r *Rand) Int31() int32    { return int32(r.Int63() >> 32) }
func (r *Rand) Int() int        { return int(r.Int63()) }

func (r *Rand) Uint64() uint64 {
	if wide, ok := r.src.(Source64); ok {
		return wide.Uint64()
	}
	low := uint64(r.Uint32())
	return low | uint64(r.Int63())<<32
}

// layerBits returns a position in its low half, and a layer in its high half.
func (r *Rand) layerBits() uint64 { return uint64(r.Uint32()) * (1<<32 + 1) }

// below returns a number under n for the method who. It rejects the draws that would favor small results.
func (r *Rand) below(n int64, bits int, who string) int64 {
	if n <= 0 {
		panic("invalid argument to " + who)
	}
	count := uint64(1) << bits
	for {
		if draw := r.Int63() >> (63 - bits); uint64(draw) < count-count%uint64(n) {
			return draw % n
		}
	}
}

func (r *Rand) Int63n(n int64) int64 { return r.below(n, 63, "Int63n") }
func (r *Rand) Int31n(n int32) int32 { return int32(r.below(int64(n), 31, "Int31n")) }

func (r *Rand) Intn(n int) int {
	if n < 1<<31 {
		return int(r.below(int64(n), 31, "Intn"))
	}
	return int(r.Int63n(int64(n)))
}

func (r *Rand) Float64() float64 {
	for {
		if f := float64(r.Int63()) / (1 << 63); f < 1 {
			return f
		}
	}
}

func (r *Rand) Float32() float32 {
	for {
		if f := float32(r.Float64()); f < 1 {
			return f
		}
	}
}

func (r *Rand) Perm(n int) []int {
	m := make([]int, n)
	for i := 0; i < n; i++ {
		j := r.Intn(i + 1)
		m[i] = m[j]
		m[j] = i
	}
	return m
}

func (r *Rand) Shuffle(n int, swap func(i, j int)) {
	if n < 0 {
		panic("invalid argument to Shuffle")
	}
	// Each index is drawn with Lemire's multiply-and-reject method.
	for left := uint64(n); left > 1; {
		if scaled := uint64(r.Uint32()) * left; scaled%(1<<32) >= (1<<32)%left {
			left--
			swap(int(left), int(scaled>>32))
		}
	}
}

// Seed does nothing, as in Go since 1.24.
func Seed(seed int64) {}

func Int63() int64                       { return std.Int63() }
func Int63n(n int64) int64               { return std.Int63n(n) }
func Int31() int32                       { return std.Int31() }
func Int31n(n int32) int32               { return std.Int31n(n) }
func Int() int                           { return std.Int() }
func Intn(n int) int                     { return std.Intn(n) }
func Uint32() uint32                     { return std.Uint32() }
func Uint64() uint64                     { return std.Uint64() }
func Float64() float64                   { return std.Float64() }
func Float32() float32                   { return std.Float32() }
func Perm(n int) []int                   { return std.Perm(n) }
func Shuffle(n int, swap func(i, j int)) { std.Shuffle(n, swap) }
