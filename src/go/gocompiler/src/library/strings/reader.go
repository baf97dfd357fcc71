package strings

import (
	"errors"
	"io"
)

// Reader reads a text.
type Reader struct {
	s    string
	i    int
	last int
}

func NewReader(s string) *Reader { return &Reader{s: s, last: -1} }

func (r *Reader) Len() int       { return max(len(r.s)-r.i, 0) }
func (r *Reader) Size() int64    { return int64(len(r.s)) }
func (r *Reader) Reset(s string) { *r = Reader{s: s, last: -1} }

func (r *Reader) Read(b []byte) (n int, err error) {
	r.last = -1
	if r.i >= len(r.s) {
		return 0, io.EOF
	}
	n = copy(b, r.s[r.i:])
	r.i += n
	return n, nil
}

func (r *Reader) ReadAt(b []byte, off int64) (n int, err error) {
	if off < 0 {
		return 0, errors.New("strings.Reader.ReadAt: negative offset")
	}
	if off >= int64(len(r.s)) {
		return 0, io.EOF
	}
	if n = copy(b, r.s[off:]); n < len(b) {
		err = io.EOF
	}
	return n, err
}

func (r *Reader) ReadByte() (byte, error) {
	r.last = -1
	if r.i >= len(r.s) {
		return 0, io.EOF
	}
	r.i++
	return r.s[r.i-1], nil
}

func (r *Reader) UnreadByte() error {
	if r.i <= 0 {
		return errors.New("strings.Reader.UnreadByte: at beginning of string")
	}
	r.i--
	r.last = -1
	return nil
}

func (r *Reader) ReadRune() (ch rune, size int, err error) {
	if r.i >= len(r.s) {
		r.last = -1
		return 0, 0, io.EOF
	}
	r.last = r.i
	for i, c := range r.s[r.i:min(r.i+4, len(r.s))] {
		if i > 0 {
			size = i
			break
		}
		ch, size = c, min(4, len(r.s)-r.i)
	}
	r.i += size
	return ch, size, nil
}

func (r *Reader) UnreadRune() error {
	if r.last < 0 {
		return errors.New("strings.Reader.UnreadRune: previous operation was not ReadRune")
	}
	r.i, r.last = r.last, -1
	return nil
}

func (r *Reader) Seek(offset int64, whence int) (int64, error) {
	from := []int64{0, int64(r.i), int64(len(r.s))}
	if whence < 0 || whence > 2 {
		return 0, errors.New("strings.Reader.Seek: invalid whence")
	}
	if from[whence]+offset < 0 {
		return 0, errors.New("strings.Reader.Seek: negative position")
	}
	r.i, r.last = int(from[whence]+offset), -1
	return int64(r.i), nil
}

func (r *Reader) WriteTo(w io.Writer) (n int64, err error) {
	rest := r.s[min(r.i, len(r.s)):]
	r.i, r.last = len(r.s), -1
	if rest == "" {
		return 0, nil
	}
	m, err := io.WriteString(w, rest)
	return int64(m), err
}
