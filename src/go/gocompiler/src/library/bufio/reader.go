// Package bufio.
package bufio

import (
	"errors"
	"io"
	"strings"
)

var (
	ErrInvalidUnreadByte = errors.New("bufio: invalid use of UnreadByte")
	ErrInvalidUnreadRune = errors.New("bufio: invalid use of UnreadRune")
	ErrBufferFull        = errors.New("bufio: buffer full")
	ErrNegativeCount     = errors.New("bufio: negative count")
)

const usual = 4096

// Reader has what it read ahead.
type Reader struct {
	rd    io.Reader
	size  int
	ahead string
	last  string
	err   error
}

func NewReader(rd io.Reader) *Reader { return NewReaderSize(rd, usual) }

func NewReaderSize(rd io.Reader, size int) *Reader {
	if b, ok := rd.(*Reader); ok && b.size >= size {
		return b
	}
	return &Reader{rd: rd, size: max(size, 16)}
}

func (b *Reader) Reset(r io.Reader) { *b = Reader{rd: r, size: max(b.size, usual)} }
func (b *Reader) Size() int         { return b.size }
func (b *Reader) Buffered() int     { return len(b.ahead) }

// fill reads once; a reader that gives nothing a hundred times has no progress.
func (b *Reader) fill() {
	piece := make([]byte, b.size)
	for try := 0; try < 100 && b.err == nil; try++ {
		n, err := b.rd.Read(piece)
		b.ahead += string(piece[:n])
		b.err = err
		if n > 0 {
			return
		}
	}
	if b.err == nil {
		b.err = io.ErrNoProgress
	}
}

func (b *Reader) failed() error {
	err := b.err
	b.err = nil
	return err
}

func (b *Reader) take(n int) string {
	taken := b.ahead[:n]
	b.ahead = b.ahead[n:]
	if n > 0 {
		b.last = taken[n-1:]
	}
	return taken
}

func (b *Reader) Peek(n int) ([]byte, error) {
	if n < 0 {
		return nil, ErrNegativeCount
	}
	for len(b.ahead) < min(n, b.size) && b.err == nil {
		b.fill()
	}
	if n > b.size {
		return []byte(b.ahead), ErrBufferFull
	}
	if n > len(b.ahead) {
		return []byte(b.ahead), b.failed()
	}
	return []byte(b.ahead[:n]), nil
}

func (b *Reader) Discard(n int) (discarded int, err error) {
	for len(b.ahead) < n && b.err == nil {
		b.fill()
	}
	if discarded = min(n, len(b.ahead)); discarded < n {
		err = b.failed()
	}
	b.take(discarded)
	return
}

func (b *Reader) Read(p []byte) (n int, err error) {
	if len(p) == 0 {
		return 0, nil
	}
	if b.ahead == "" {
		if b.err == nil {
			b.fill()
		}
		if b.ahead == "" {
			return 0, b.failed()
		}
	}
	return copy(p, b.take(min(len(p), len(b.ahead)))), nil
}

func (b *Reader) ReadByte() (byte, error) {
	var one [1]byte
	_, err := b.Read(one[:])
	return one[0], err
}

func (b *Reader) UnreadByte() error {
	if b.last == "" {
		return ErrInvalidUnreadByte
	}
	b.ahead, b.last = b.last+b.ahead, ""
	return nil
}

func (b *Reader) ReadRune() (r rune, size int, err error) {
	for len(b.ahead) < 4 && b.err == nil && (b.ahead == "" || b.ahead[0] >= 0x80) {
		b.fill()
	}
	if b.ahead == "" {
		return 0, 0, b.failed()
	}
	r, size, _ = strings.NewReader(b.ahead[:min(4, len(b.ahead))]).ReadRune()
	b.last = b.take(size)
	return
}

func (b *Reader) UnreadRune() error {
	if b.last == "" {
		return ErrInvalidUnreadRune
	}
	b.ahead, b.last = b.last+b.ahead, ""
	return nil
}

func (b *Reader) ReadString(delim byte) (string, error) {
	seen := 0
	for {
		if i := strings.IndexByte(b.ahead[seen:], delim); i >= 0 {
			return b.take(seen + i + 1), nil
		}
		seen = len(b.ahead)
		if b.err != nil {
			return b.take(seen), b.failed()
		}
		b.fill()
	}
}

func (b *Reader) ReadBytes(delim byte) ([]byte, error) {
	s, err := b.ReadString(delim)
	return []byte(s), err
}

func (b *Reader) ReadSlice(delim byte) ([]byte, error) { return b.ReadBytes(delim) }

func (b *Reader) ReadLine() (line []byte, isPrefix bool, err error) {
	s, err := b.ReadString('\n')
	if s == "" && err != nil {
		return nil, false, err
	}
	return []byte(strings.TrimSuffix(strings.TrimSuffix(s, "\n"), "\r")), false, nil
}

func (b *Reader) WriteTo(w io.Writer) (n int64, err error) {
	for {
		m, err := io.WriteString(w, b.take(len(b.ahead)))
		n += int64(m)
		if err != nil {
			return n, err
		}
		if b.err != nil {
			if err = b.failed(); err == io.EOF {
				err = nil
			}
			return n, err
		}
		b.fill()
	}
}
