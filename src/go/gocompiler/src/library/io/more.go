package io

import "errors"

type multiReader struct{ readers []Reader }

func MultiReader(readers ...Reader) Reader {
	return &multiReader{append([]Reader{}, readers...)}
}

func (m *multiReader) Read(p []byte) (n int, err error) {
	for len(m.readers) > 0 {
		n, err := m.readers[0].Read(p)
		if err == EOF {
			m.readers = m.readers[1:]
		}
		if n > 0 || err != EOF {
			if err == EOF && len(m.readers) > 0 {
				err = nil
			}
			return n, err
		}
	}
	return 0, EOF
}

type multiWriter struct{ writers []Writer }

func MultiWriter(writers ...Writer) Writer {
	return &multiWriter{append([]Writer{}, writers...)}
}

func (m *multiWriter) Write(p []byte) (n int, err error) {
	for _, w := range m.writers {
		if n, err = w.Write(p); err != nil {
			return
		}
		if n != len(p) {
			return n, ErrShortWrite
		}
	}
	return len(p), nil
}

type teeReader struct {
	r Reader
	w Writer
}

func TeeReader(r Reader, w Writer) Reader { return &teeReader{r, w} }

func (t *teeReader) Read(p []byte) (n int, err error) {
	if n, err = t.r.Read(p); n > 0 {
		if n, err := t.w.Write(p[:n]); err != nil {
			return n, err
		}
	}
	return
}

type nopCloser struct{ Reader }

func (nopCloser) Close() error { return nil }

func NopCloser(r Reader) ReadCloser { return nopCloser{r} }

// pipe hands what is written to who reads, piece by piece.
type pipe struct {
	pieces chan []byte
	taken  chan int
	done   chan struct{}
	err    error
	closed bool
}

func (p *pipe) close(err error) error {
	if !p.closed {
		p.closed, p.err = true, err
		close(p.done)
	}
	return nil
}

type PipeReader struct{ p *pipe }
type PipeWriter struct{ p *pipe }

func Pipe() (*PipeReader, *PipeWriter) {
	p := &pipe{pieces: make(chan []byte), taken: make(chan int), done: make(chan struct{})}
	return &PipeReader{p}, &PipeWriter{p}
}

func (r *PipeReader) Read(data []byte) (n int, err error) {
	select {
	case <-r.p.done:
		return 0, r.p.err
	default:
	}
	select {
	case piece := <-r.p.pieces:
		n = copy(data, piece)
		r.p.taken <- n
		return n, nil
	case <-r.p.done:
		return 0, r.p.err
	}
}

func (r *PipeReader) Close() error { return r.CloseWithError(nil) }
func (r *PipeReader) CloseWithError(err error) error {
	if err == nil {
		err = ErrClosedPipe
	}
	return r.p.close(err)
}

func (w *PipeWriter) Write(data []byte) (n int, err error) {
	for once := true; once || len(data) > 0; once = false {
		select {
		case <-w.p.done:
			if w.p.err == EOF {
				return n, ErrClosedPipe
			}
			return n, w.p.err
		case w.p.pieces <- data:
			taken := <-w.p.taken
			data = data[taken:]
			n += taken
		}
	}
	return n, nil
}

func (w *PipeWriter) Close() error { return w.CloseWithError(nil) }
func (w *PipeWriter) CloseWithError(err error) error {
	if err == nil {
		err = EOF
	}
	return w.p.close(err)
}

// SectionReader reads a part of something else, from base up to limit.
type SectionReader struct {
	r               ReaderAt
	base, at, limit int64
}

func NewSectionReader(r ReaderAt, off, n int64) *SectionReader {
	return &SectionReader{r, off, off, off + n}
}

func (s *SectionReader) Size() int64 { return s.limit - s.base }

func (s *SectionReader) Read(p []byte) (n int, err error) {
	n, err = s.ReadAt(p, s.at-s.base)
	s.at += int64(n)
	if n > 0 && err == EOF {
		err = nil
	}
	return
}

func (s *SectionReader) ReadAt(p []byte, off int64) (n int, err error) {
	left := s.Size() - off
	if off < 0 || left <= 0 {
		return 0, EOF
	}
	if int64(len(p)) <= left {
		return s.r.ReadAt(p, s.base+off)
	}
	if n, err = s.r.ReadAt(p[:left], s.base+off); err == nil {
		err = EOF
	}
	return
}

func (s *SectionReader) Seek(offset int64, whence int) (int64, error) {
	from := []int64{s.base, s.at, s.limit}
	if whence < 0 || whence > 2 {
		return 0, errors.New("Seek: invalid whence")
	}
	if offset += from[whence]; offset < s.base {
		return 0, errors.New("Seek: invalid offset")
	}
	s.at = offset
	return offset - s.base, nil
}
