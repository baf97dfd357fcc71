package bufio

import "io"

// Writer hands on what it holds once that is much, or when it is told to.
type Writer struct {
	wr   io.Writer
	size int
	buf  []byte
	err  error
}

func NewWriter(w io.Writer) *Writer { return NewWriterSize(w, usual) }

func NewWriterSize(w io.Writer, size int) *Writer {
	if size <= 0 {
		size = usual
	}
	return &Writer{wr: w, size: size}
}

func (b *Writer) Reset(w io.Writer) { *b = Writer{wr: w, size: b.size} }
func (b *Writer) Size() int         { return b.size }
func (b *Writer) Buffered() int     { return len(b.buf) }
func (b *Writer) Available() int    { return b.size - len(b.buf) }

func (b *Writer) Flush() error {
	if b.err == nil && len(b.buf) > 0 {
		n, err := b.wr.Write(b.buf)
		if n < len(b.buf) && err == nil {
			err = io.ErrShortWrite
		}
		b.buf, b.err = b.buf[n:], err
	}
	return b.err
}

func (b *Writer) WriteString(s string) (int, error) {
	if b.err != nil {
		return 0, b.err
	}
	for rest := s; ; {
		n := min(len(rest), b.Available())
		b.buf = append(b.buf, rest[:n]...)
		if rest = rest[n:]; rest == "" {
			return len(s), nil
		}
		if err := b.Flush(); err != nil {
			return len(s) - len(rest), err
		}
	}
}

func (b *Writer) Write(p []byte) (int, error)            { return b.WriteString(string(p)) }
func (b *Writer) WriteByte(c byte) error                 { _, err := b.Write([]byte{c}); return err }
func (b *Writer) WriteRune(r rune) (size int, err error) { return b.WriteString(string(r)) }

func (b *Writer) ReadFrom(r io.Reader) (n int64, err error) {
	all, err := io.ReadAll(r)
	if err == nil {
		_, err = b.Write(all)
	}
	return int64(len(all)), err
}

type ReadWriter struct {
	*Reader
	*Writer
}

func NewReadWriter(r *Reader, w *Writer) *ReadWriter { return &ReadWriter{r, w} }
