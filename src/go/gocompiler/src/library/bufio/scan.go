package bufio

import (
	"errors"
	"io"
	"strings"
)

var (
	ErrTooLong         = errors.New("bufio.Scanner: token too long")
	ErrNegativeAdvance = errors.New("bufio.Scanner: SplitFunc returns negative advance count")
	ErrAdvanceTooFar   = errors.New("bufio.Scanner: SplitFunc returns advance count beyond input")
	ErrFinalToken      = errors.New("final token")
)

const MaxScanTokenSize = 64 * 1024

type SplitFunc func(data []byte, atEOF bool) (advance int, token []byte, err error)

// Scanner cuts what it reads.
type Scanner struct {
	r     io.Reader
	split SplitFunc
	most  int
	data  []byte
	token []byte
	end   bool
	done  bool
	err   error
	empty int
}

func NewScanner(r io.Reader) *Scanner {
	return &Scanner{r: r, split: ScanLines, most: MaxScanTokenSize}
}

func (s *Scanner) Bytes() []byte              { return s.token }
func (s *Scanner) Text() string               { return string(s.token) }
func (s *Scanner) Buffer(buf []byte, max int) { s.most = max }
func (s *Scanner) Split(split SplitFunc)      { s.split = split }

func (s *Scanner) Err() error {
	if s.err == io.EOF {
		return nil
	}
	return s.err
}

func (s *Scanner) stop(err error) bool {
	s.done, s.token = true, nil
	if s.err == nil || s.err == io.EOF {
		s.err = err
	}
	return false
}

func (s *Scanner) Scan() bool {
	for !s.done {
		if len(s.data) > 0 || s.end {
			advance, token, err := s.split(s.data, s.end)
			if err != nil {
				if err == ErrFinalToken {
					s.stop(nil)
					s.token = token
					return token != nil
				}
				return s.stop(err)
			}
			if advance < 0 {
				return s.stop(ErrNegativeAdvance)
			}
			if advance > len(s.data) {
				return s.stop(ErrAdvanceTooFar)
			}
			s.data = s.data[advance:]
			if s.token = token; token != nil {
				if s.empty++; s.err == nil || advance > 0 {
					s.empty = 0
				}
				if s.empty > 100 {
					panic("bufio.Scan: too many empty tokens without progressing")
				}
				return true
			}
			if s.end && (advance == 0 || len(s.data) == 0) {
				return s.stop(s.err)
			}
			if advance > 0 {
				continue
			}
		}
		if len(s.data) >= s.most {
			return s.stop(ErrTooLong)
		}
		s.read()
	}
	s.token = nil
	return false
}

func (s *Scanner) read() {
	piece := make([]byte, usual)
	for try := 0; try < 100; try++ {
		n, err := s.r.Read(piece)
		s.data = append(s.data, piece[:n]...)
		if err != nil {
			s.end, s.err = true, err
			return
		}
		if n > 0 {
			return
		}
	}
	s.end, s.err = true, io.ErrNoProgress
}

func ScanLines(data []byte, atEOF bool) (advance int, token []byte, err error) {
	end := strings.IndexByte(string(data), '\n')
	advance = end + 1
	if end < 0 {
		if !atEOF || len(data) == 0 {
			return 0, nil, nil
		}
		end, advance = len(data), len(data)
	}
	if end > 0 && data[end-1] == '\r' {
		end--
	}
	return advance, data[:end], nil
}

func ScanBytes(data []byte, atEOF bool) (advance int, token []byte, err error) {
	if len(data) == 0 {
		return 0, nil, nil
	}
	return 1, data[:1], nil
}

func ScanRunes(data []byte, atEOF bool) (advance int, token []byte, err error) {
	if len(data) == 0 || len(data) < 4 && data[0] >= 0x80 && !atEOF {
		return 0, nil, nil
	}
	r, n, _ := strings.NewReader(string(data[:min(4, len(data))])).ReadRune()
	return n, []byte(string(r)), nil
}

func ScanWords(data []byte, atEOF bool) (advance int, token []byte, err error) {
	rest := strings.TrimLeft(string(data), " \t\n\v\f\r\u0085\u00a0\u3000")
	from := len(data) - len(rest)
	if end := strings.IndexAny(rest, " \t\n\v\f\r\u0085\u00a0\u3000"); end >= 0 {
		size := 1
		for _, r := range rest[end:] {
			size = len(string(r))
			break
		}
		return from + end + size, data[from : from+end], nil
	}
	if atEOF && rest != "" {
		return len(data), data[from:], nil
	}
	return from, nil, nil
}
