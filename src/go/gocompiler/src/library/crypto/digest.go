// Package digest: what md5, sha1 and sha256 have in common. Their blocks are 64 bytes long.
package digest

import "hash"

const blockSize = 64

// digest has its words' lowest bytes first if it is little.
type digest struct {
	little       bool
	first, state []uint32
	block        func(state []uint32, data []byte)
	rest         []byte
	n            uint64
}

func New(little bool, first []uint32, block func(state []uint32, data []byte)) hash.Hash {
	d := &digest{little: little, first: first, block: block}
	d.Reset()
	return d
}

func (d *digest) Reset()         { d.state, d.rest, d.n = append([]uint32{}, d.first...), nil, 0 }
func (d *digest) Size() int      { return len(d.first) * 4 }
func (d *digest) BlockSize() int { return blockSize }

func (d *digest) Write(p []byte) (int, error) {
	d.n += uint64(len(p))
	d.rest = append(d.rest, p...)
	for len(d.rest) >= blockSize {
		d.block(d.state, d.rest)
		d.rest = d.rest[blockSize:]
	}
	return len(p), nil
}

func (d *digest) appended(b []byte, n uint64, size uint) []byte {
	for i := uint(0); i < size; i++ {
		at := i
		if !d.little {
			at = size - 1 - i
		}
		b = append(b, byte(n>>(at*8)))
	}
	return b
}

func (d *digest) Sum(in []byte) []byte {
	end := *d
	end.state = append([]uint32{}, d.state...)
	end.rest = append([]byte{}, d.rest...)
	last := append([]byte{0x80}, make([]byte, (2*blockSize-9-len(d.rest))%blockSize)...)
	end.Write(d.appended(last, d.n*8, 8))
	for _, n := range end.state {
		in = d.appended(in, uint64(n), 4)
	}
	return in
}
