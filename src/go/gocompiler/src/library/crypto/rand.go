// Package rand: the visit's own chance, the same whenever it is replayed.
package rand

import "io"

func random() int64

type reader struct{}

func (reader) Read(b []byte) (n int, err error) {
	for i := range b {
		b[i] = byte(random() >> 32)
	}
	return len(b), nil
}

var Reader io.Reader = reader{}

func Read(b []byte) (n int, err error) { return Reader.Read(b) }

func Text() string {
	b := make([]byte, 26)
	Read(b)
	for i := range b {
		b[i] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[b[i]%32]
	}
	return string(b)
}
