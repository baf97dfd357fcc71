// Package fnv.
package fnv

import "hash"

// sum is a hash of some width: which of both it does first, and its numbers.
type sum struct {
	n, first, prime uint64
	width           int
	xorFirst        bool
}

func of(width int, xorFirst bool) *sum {
	if width == 4 {
		return &sum{2166136261, 2166136261, 16777619, 4, xorFirst}
	}
	return &sum{14695981039346656037, 14695981039346656037, 1099511628211, 8, xorFirst}
}

func New32() hash.Hash32  { return of(4, false) }
func New32a() hash.Hash32 { return of(4, true) }
func New64() hash.Hash64  { return of(8, false) }
func New64a() hash.Hash64 { return of(8, true) }

func (s *sum) Write(data []byte) (int, error) {
	for _, c := range data {
		if s.xorFirst {
			s.n = (s.n ^ uint64(c)) * s.prime
		} else {
			s.n = s.n*s.prime ^ uint64(c)
		}
		if s.width == 4 {
			s.n &= 0xffffffff
		}
	}
	return len(data), nil
}

func (s *sum) Sum32() uint32  { return uint32(s.n) }
func (s *sum) Sum64() uint64  { return s.n }
func (s *sum) Reset()         { s.n = s.first }
func (s *sum) Size() int      { return s.width }
func (s *sum) BlockSize() int { return 1 }

func (s *sum) Sum(in []byte) []byte {
	for i := s.width - 1; i >= 0; i-- {
		in = append(in, byte(s.n>>(uint(i)*8)))
	}
	return in
}
