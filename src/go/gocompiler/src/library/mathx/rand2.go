// Package rand: chance from the world's own, and generators that count as Go's do.
package rand

import "math/bits"

func random() int64

type Source interface{ Uint64() uint64 }

// PCG is a generator with two seeds.
type PCG struct{ hi, lo uint64 }

func NewPCG(seed1, seed2 uint64) *PCG   { return &PCG{seed1, seed2} }
func (p *PCG) Seed(seed1, seed2 uint64) { p.hi, p.lo = seed1, seed2 }

func (p *PCG) Uint64() uint64 {
	const mulHi, mulLo = 2549297995355413924, 4865540595714422341
	hi, lo := bits.Mul64(p.lo, mulLo)
	hi += p.hi*mulLo + p.lo*mulHi
	lo, carry := bits.Add64(lo, 1442695040888963407, 0)
	hi, _ = bits.Add64(hi, 6364136223846793005, carry)
	p.hi, p.lo = hi, lo
	hi ^= hi >> 32
	hi *= 0xda942042e4dd58b5
	hi ^= hi >> 48
	return hi * (lo | 1)
}

type world struct{}

func (world) Uint64() uint64 { return uint64(random()) }

type Rand struct{ src Source }

var std = &Rand{world{}}

func New(src Source) *Rand { return &Rand{src} }

// layerBits returns a position in its low half, and a layer in its high half.
func (r *Rand) layerBits() uint64 { return r.Uint64() }

// below returns a number under n for the method who. Only the Uint methods accept 1<<63 and more.
func (r *Rand) below(n uint64, who string) uint64 {
	if n == 0 || int64(n) < 0 && who[0] != 'U' {
		panic("invalid argument to " + who)
	}
	if n&(n-1) == 0 {
		return r.src.Uint64() & (n - 1)
	}
	hi, lo := bits.Mul64(r.src.Uint64(), n)
	for lo < n && lo < -n%n {
		hi, lo = bits.Mul64(r.src.Uint64(), n)
	}
	return hi
}

func (r *Rand) Int64() int64            { return int64(r.src.Uint64() &^ (1 << 63)) }
func (r *Rand) Uint32() uint32          { return uint32(r.src.Uint64() >> 32) }
func (r *Rand) Uint64() uint64          { return r.src.Uint64() }
func (r *Rand) Int32() int32            { return int32(r.src.Uint64() >> 33) }
func (r *Rand) Int() int                { return int(r.Int64()) }
func (r *Rand) Uint() uint              { return uint(r.src.Uint64()) }
func (r *Rand) IntN(n int) int          { return int(r.below(uint64(n), "IntN")) }
func (r *Rand) Int64N(n int64) int64    { return int64(r.below(uint64(n), "Int64N")) }
func (r *Rand) Int32N(n int32) int32    { return int32(r.below(uint64(n), "Int32N")) }
func (r *Rand) UintN(n uint) uint       { return uint(r.below(uint64(n), "UintN")) }
func (r *Rand) Uint32N(n uint32) uint32 { return uint32(r.below(uint64(n), "Uint32N")) }
func (r *Rand) Uint64N(n uint64) uint64 { return r.below(n, "Uint64N") }
func (r *Rand) Float64() float64        { return float64(r.src.Uint64()<<11>>11) / (1 << 53) }
func (r *Rand) Float32() float32        { return float32(r.Uint32()<<8>>8) / (1 << 24) }

func (r *Rand) Perm(n int) []int {
	p := make([]int, n)
	for i := range p {
		p[i] = i
	}
	r.Shuffle(n, func(i, j int) { p[i], p[j] = p[j], p[i] })
	return p
}

func (r *Rand) Shuffle(n int, swap func(i, j int)) {
	if n < 0 {
		panic("invalid argument to Shuffle")
	}
	for i := n - 1; i > 0; i-- {
		swap(i, int(r.below(uint64(i+1), "Shuffle")))
	}
}

func Int64() int64                       { return std.Int64() }
func Uint32() uint32                     { return std.Uint32() }
func Uint64() uint64                     { return std.Uint64() }
func Int32() int32                       { return std.Int32() }
func Int() int                           { return std.Int() }
func Uint() uint                         { return std.Uint() }
func IntN(n int) int                     { return std.IntN(n) }
func Int64N(n int64) int64               { return std.Int64N(n) }
func Int32N(n int32) int32               { return std.Int32N(n) }
func UintN(n uint) uint                  { return std.UintN(n) }
func Uint32N(n uint32) uint32            { return std.Uint32N(n) }
func Uint64N(n uint64) uint64            { return std.Uint64N(n) }
func Float64() float64                   { return std.Float64() }
func Float32() float32                   { return std.Float32() }
func Perm(n int) []int                   { return std.Perm(n) }
func Shuffle(n int, swap func(i, j int)) { std.Shuffle(n, swap) }

func N[Int ~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr](n Int) Int {
	if n <= 0 {
		panic("invalid argument to N")
	}
	return Int(std.below(uint64(n), "N"))
}
