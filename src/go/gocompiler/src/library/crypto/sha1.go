// Package sha1.
package sha1

import (
	"etcdscope/digest"
	"hash"
)

const (
	Size      = 20
	BlockSize = 64
)

var first = []uint32{0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0}

func turn(x uint32, n uint) uint32 { return x<<n | x>>(32-n) }

func block(state []uint32, data []byte) {
	var w [80]uint32
	for i := range w {
		if i < 16 {
			j := i * 4
			w[i] = uint32(data[j])<<24 | uint32(data[j+1])<<16 | uint32(data[j+2])<<8 | uint32(data[j+3])
		} else {
			w[i] = turn(w[i-3]^w[i-8]^w[i-14]^w[i-16], 1)
		}
	}
	a, b, c, d, e := state[0], state[1], state[2], state[3], state[4]
	for i := range w {
		f, k := b&c|^b&d, uint32(0x5a827999)
		switch i / 20 {
		case 1:
			f, k = b^c^d, 0x6ed9eba1
		case 2:
			f, k = b&c|b&d|c&d, 0x8f1bbcdc
		case 3:
			f, k = b^c^d, 0xca62c1d6
		}
		a, b, c, d, e = turn(a, 5)+f+e+k+w[i], a, turn(b, 30), c, d
	}
	for i, n := range []uint32{a, b, c, d, e} {
		state[i] += n
	}
}

func New() hash.Hash { return digest.New(false, first, block) }

func Sum(data []byte) (sum [Size]byte) {
	d := New()
	d.Write(data)
	copy(sum[:], d.Sum(nil))
	return
}
