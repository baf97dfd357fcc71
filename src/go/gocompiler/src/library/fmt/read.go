package fmt

import "io"

func input() (line string, code int, why string)

// ahead is what was read of standard input, and not yet given.
var ahead string

type stdin struct{}

func (stdin) Read(p []byte) (int, error) {
	if ahead == "" {
		if ahead, _, _ = input(); ahead == "" {
			return 0, io.EOF
		}
	}
	n := copy(p, ahead)
	ahead = ahead[n:]
	return n, nil
}

// words reads as many words as there are values for, or a line; not a byte more, and
// the blank behind them only where it can't be put back.
func words(r io.Reader, n int, line bool) (string, error) {
	text, one, inside := "", make([]byte, 1), false
	for {
		m, err := r.Read(one)
		if m == 0 && err != nil {
			if text == "" || err != io.EOF {
				return text, err
			}
			return text, nil
		}
		if m == 0 {
			continue
		}
		text += string(one)
		if line && one[0] == '\n' {
			return text, nil
		}
		if !blank(one[0]) {
			inside = true
		} else if inside {
			inside = false
			if n--; n == 0 && !line {
				if back, ok := r.(interface {
					UnreadByte() error
					UnreadRune() error
				}); ok {
					back.UnreadByte()
				}
				return text, nil
			}
		}
	}
}

func Fscan(r io.Reader, a ...any) (n int, err error) {
	text, err := words(r, len(a), false)
	if err != nil {
		return 0, err
	}
	if n, err = Sscan(text, a...); err == io.EOF && n > 0 {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}

func Fscanln(r io.Reader, a ...any) (n int, err error) {
	text, err := words(r, 0, true)
	if err != nil {
		return 0, err
	}
	return Sscanln(text, a...)
}

func Fscanf(r io.Reader, format string, a ...any) (n int, err error) {
	text, err := words(r, 0, true)
	if err != nil {
		return 0, err
	}
	if text[len(text)-1] == '\n' && (format == "" || format[len(format)-1] != '\n') {
		text = text[:len(text)-1]
	}
	return Sscanf(text, format, a...)
}

func Scan(a ...any) (n int, err error)                 { return Fscan(stdin{}, a...) }
func Scanln(a ...any) (n int, err error)               { return Fscanln(stdin{}, a...) }
func Scanf(format string, a ...any) (n int, err error) { return Fscanf(stdin{}, format, a...) }
