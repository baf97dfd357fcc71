// Package rand: chance from the world's own.
package rand

func random() int64

type Source interface {
	Int63() int64
	Seed(seed int64)
}

// source is a generator of its own: the same seed gives the same numbers here.
type source struct{ state uint64 }

func (s *source) Seed(seed int64) { s.state = uint64(seed)*2 + 1 }

func (s *source) Int63() int64 {
	s.state += 0x9E3779B97F4A7C15
	z := s.state
	z = (z ^ z>>30) * 0xBF58476D1CE4E5B9
	z = (z ^ z>>27) * 0x94D049BB133111EB
	return int64((z ^ z>>31) >> 1)
}

func NewSource(seed int64) Source {
	s := &source{}
	s.Seed(seed)
	return s
}

type world struct{}

func (world) Seed(seed int64) {}
func (world) Int63() int64    { return int64(uint64(random()) >> 1) }

type Rand struct{ src Source }

var std = &Rand{world{}}

func New(src Source) *Rand { return &Rand{src} }

func (r *Rand) Seed(seed int64) { r.src.Seed(seed) }
func (r *Rand) Int63() int64    { return r.src.Int63() }
func (r *Rand) Uint32() uint32  { return uint32(r.Int63() >> 31) }
func (r *Rand) Uint64() uint64  { return uint64(r.Int63())>>31 | uint64(r.Int63())<<32 }
func (r *Rand) Int31() int32    { return int32(r.Int63() >> 32) }
func (r *Rand) Int() int        { return int(r.Int63()) }

func (r *Rand) Int63n(n int64) int64 {
	if n <= 0 {
		panic("invalid argument to Int63n")
	}
	return r.Int63() % n
}

func (r *Rand) Int31n(n int32) int32 {
	if n <= 0 {
		panic("invalid argument to Int31n")
	}
	return int32(r.Int63() % int64(n))
}

func (r *Rand) Intn(n int) int {
	if n <= 0 {
		panic("invalid argument to Intn")
	}
	return int(r.Int63() % int64(n))
}

func (r *Rand) Float64() float64 { return float64(r.Int63()>>10) / (1 << 53) }

func (r *Rand) Float32() float32 { return float32(r.Int63()>>39) / (1 << 24) }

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
	for i := n - 1; i > 0; i-- {
		swap(i, r.Intn(i+1))
	}
}

func Seed(seed int64)                    { std = New(NewSource(seed)) }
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
