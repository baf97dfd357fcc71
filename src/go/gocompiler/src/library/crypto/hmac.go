// Package hmac.
package hmac

import "hash"

type mac struct {
	hash.Hash
	outer []byte
	inner []byte
	fresh func() hash.Hash
}

func New(h func() hash.Hash, key []byte) hash.Hash {
	m := &mac{Hash: h(), fresh: h}
	size := m.BlockSize()
	if len(key) > size {
		m.Hash.Write(key)
		key = m.Hash.Sum(nil)
		m.Hash.Reset()
	}
	m.inner, m.outer = make([]byte, size), make([]byte, size)
	copy(m.inner, key)
	copy(m.outer, key)
	for i := range m.inner {
		m.inner[i] ^= 0x36
		m.outer[i] ^= 0x5c
	}
	m.Hash.Write(m.inner)
	return m
}

func (m *mac) Reset() {
	m.Hash.Reset()
	m.Hash.Write(m.inner)
}

func (m *mac) Sum(in []byte) []byte {
	h := m.fresh()
	h.Write(m.outer)
	h.Write(m.Hash.Sum(nil))
	return h.Sum(in)
}

func Equal(mac1, mac2 []byte) bool { return string(mac1) == string(mac2) }
