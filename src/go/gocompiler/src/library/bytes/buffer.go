package bytes

import (
	"errors"
	"io"
	"strings"
)

// Buffer is read from its front and written to at its end.
type Buffer struct {
	buf  []byte
	off  int
	last int
}

var ErrTooLarge = errors.New("bytes.Buffer: too large")

func NewBuffer(buf []byte) *Buffer        { return &Buffer{buf: buf} }
func NewBufferString(s string) *Buffer    { return &Buffer{buf: []byte(s)} }
func (b *Buffer) Bytes() []byte           { return b.buf[b.off:] }
func (b *Buffer) Len() int                { return len(b.buf) - b.off }
func (b *Buffer) Cap() int                { return cap(b.buf) }
func (b *Buffer) Available() int          { return cap(b.buf) - len(b.buf) }
func (b *Buffer) AvailableBuffer() []byte { return b.buf[len(b.buf):] }
func (b *Buffer) Reset()                  { b.buf, b.off, b.last = b.buf[:0], 0, 0 }

func (b *Buffer) String() string {
	if b == nil {
		return "<nil>"
	}
	return string(b.buf[b.off:])
}

func (b *Buffer) Grow(n int) {
	if n < 0 {
		panic("bytes.Buffer.Grow: negative count")
	}
}

func (b *Buffer) Truncate(n int) {
	if n < 0 || n > b.Len() {
		panic("bytes.Buffer: truncation out of range")
	}
	b.buf, b.last = b.buf[:b.off+n], 0
}

func (b *Buffer) Write(p []byte) (n int, err error) {
	b.buf, b.last = append(b.buf, p...), 0
	return len(p), nil
}

func (b *Buffer) WriteString(s string) (n int, err error) {
	b.buf, b.last = append(b.buf, s...), 0
	return len(s), nil
}

func (b *Buffer) WriteByte(c byte) error { b.buf, b.last = append(b.buf, c), 0; return nil }

func (b *Buffer) WriteRune(r rune) (n int, err error) { return b.WriteString(string(r)) }

// take is the next n bytes; the last of so many could be put back.
func (b *Buffer) take(n, last int) []byte {
	n = min(n, b.Len())
	taken := b.buf[b.off : b.off+n]
	b.off += n
	b.last = min(last, n)
	return taken
}

func (b *Buffer) Next(n int) []byte { return b.take(n, 1) }

func (b *Buffer) Read(p []byte) (n int, err error) {
	if b.Len() == 0 {
		b.Reset()
		if len(p) == 0 {
			return 0, nil
		}
		return 0, io.EOF
	}
	return copy(p, b.take(len(p), 1)), nil
}

func (b *Buffer) ReadByte() (byte, error) {
	if b.Len() == 0 {
		b.Reset()
		return 0, io.EOF
	}
	return b.take(1, 1)[0], nil
}

func (b *Buffer) ReadRune() (r rune, size int, err error) {
	r, size, err = strings.NewReader(string(b.buf[b.off:min(b.off+4, len(b.buf))])).ReadRune()
	b.take(size, size)
	return
}

func (b *Buffer) UnreadByte() error {
	if b.last == 0 {
		return errors.New("bytes.Buffer: UnreadByte: previous operation was not a successful read")
	}
	b.off, b.last = b.off-1, 0
	return nil
}

func (b *Buffer) UnreadRune() error {
	if b.last == 0 {
		return errors.New("bytes.Buffer: UnreadRune: previous operation was not a successful ReadRune")
	}
	b.off, b.last = b.off-b.last, 0
	return nil
}

func (b *Buffer) ReadBytes(delim byte) (line []byte, err error) {
	n := IndexByte(b.buf[b.off:], delim) + 1
	if n == 0 {
		n, err = b.Len(), io.EOF
	}
	return append(line, b.take(n, 1)...), err
}

func (b *Buffer) ReadString(delim byte) (line string, err error) {
	read, err := b.ReadBytes(delim)
	return string(read), err
}

func (b *Buffer) ReadFrom(r io.Reader) (n int64, err error) {
	all, err := io.ReadAll(r)
	b.Write(all)
	return int64(len(all)), err
}

func (b *Buffer) WriteTo(w io.Writer) (n int64, err error) {
	if b.Len() == 0 {
		return 0, nil
	}
	m, err := w.Write(b.take(b.Len(), 0))
	b.Reset()
	return int64(m), err
}

// Reader reads bytes.
type Reader struct{ *strings.Reader }

func NewReader(b []byte) *Reader { return &Reader{strings.NewReader(string(b))} }
func (r *Reader) Reset(b []byte) { r.Reader.Reset(string(b)) }
