// Package strconv turns text into numbers and back.
package strconv

import "errors"

func floatText(value float64, format byte, precision, bits int) string
func parseFloat(s string) (float64, bool)

const IntSize = 64

var (
	ErrRange  = errors.New("value out of range")
	ErrSyntax = errors.New("invalid syntax")
)

type NumError struct {
	Func string
	Num  string
	Err  error
}

func (e *NumError) Error() string {
	return "strconv." + e.Func + ": parsing " + Quote(e.Num) + ": " + e.Err.Error()
}

func (e *NumError) Unwrap() error { return e.Err }

func FormatUint(i uint64, base int) string {
	if i == 0 {
		return "0"
	}
	text := ""
	b := uint64(base)
	for i > 0 {
		d := i % b
		text = "0123456789abcdefghijklmnopqrstuvwxyz"[d:d+1] + text
		i /= b
	}
	return text
}

func FormatInt(i int64, base int) string {
	if i < 0 {
		return "-" + FormatUint(-uint64(i), base)
	}
	return FormatUint(uint64(i), base)
}

func Itoa(i int) string { return FormatInt(int64(i), 10) }

func FormatBool(b bool) string {
	if b {
		return "true"
	}
	return "false"
}

func FormatFloat(f float64, fmt byte, prec, bitSize int) string {
	return floatText(f, fmt, prec, bitSize)
}

func parse(fn, s string, base, bitSize int) (uint64, bool, error) {
	if s == "" {
		return 0, false, &NumError{fn, s, ErrSyntax}
	}
	text, negative := s, false
	if fn == "ParseInt" || fn == "Atoi" {
		if text[0] == '-' || text[0] == '+' {
			negative = text[0] == '-'
			text = text[1:]
		}
	}
	underscores := base == 0
	if base == 0 {
		base = 10
		if len(text) > 1 && text[0] == '0' {
			base = 8
			switch text[1] {
			case 'x', 'X':
				base, text = 16, text[2:]
			case 'b', 'B':
				base, text = 2, text[2:]
			case 'o', 'O':
				text = text[2:]
			}
		}
	}
	if text == "" {
		return 0, negative, &NumError{fn, s, ErrSyntax}
	}
	if bitSize == 0 {
		bitSize = 64
	}
	most := uint64(1)<<uint(bitSize) - 1
	var n uint64
	for i := 0; i < len(text); i++ {
		c, d := text[i], 99
		switch {
		case c == '_' && underscores:
			continue
		case c >= '0' && c <= '9':
			d = int(c - '0')
		case c >= 'a' && c <= 'z':
			d = int(c-'a') + 10
		case c >= 'A' && c <= 'Z':
			d = int(c-'A') + 10
		}
		if d >= base {
			return 0, negative, &NumError{fn, s, ErrSyntax}
		}
		if n > most/uint64(base) || n*uint64(base) > most-uint64(d) {
			return most, negative, &NumError{fn, s, ErrRange}
		}
		n = n*uint64(base) + uint64(d)
	}
	return n, negative, nil
}

func ParseUint(s string, base int, bitSize int) (uint64, error) {
	n, _, err := parse("ParseUint", s, base, bitSize)
	return n, err
}

func parseInt(fn, s string, base, bitSize int) (int64, error) {
	n, negative, err := parse(fn, s, base, bitSize)
	if err != nil && err.(*NumError).Err != ErrRange {
		return 0, err
	}
	if bitSize == 0 {
		bitSize = 64
	}
	cutoff := uint64(1) << uint(bitSize-1)
	if !negative && n >= cutoff {
		return int64(cutoff - 1), &NumError{fn, s, ErrRange}
	}
	if negative && n > cutoff {
		return -int64(cutoff), &NumError{fn, s, ErrRange}
	}
	if negative {
		return -int64(n), nil
	}
	return int64(n), nil
}

func ParseInt(s string, base int, bitSize int) (i int64, err error) {
	return parseInt("ParseInt", s, base, bitSize)
}

func Atoi(s string) (int, error) {
	n, err := parseInt("Atoi", s, 10, 0)
	return int(n), err
}

func ParseBool(str string) (bool, error) {
	switch str {
	case "1", "t", "T", "true", "TRUE", "True":
		return true, nil
	case "0", "f", "F", "false", "FALSE", "False":
		return false, nil
	}
	return false, &NumError{"ParseBool", str, ErrSyntax}
}

func ParseFloat(s string, bitSize int) (float64, error) {
	f, ok := parseFloat(s)
	if !ok {
		return 0, &NumError{"ParseFloat", s, ErrSyntax}
	}
	if f-f != 0 && s[len(s)-1] >= '0' && s[len(s)-1] <= '9' {
		return f, &NumError{"ParseFloat", s, ErrRange}
	}
	return f, nil
}

func hex(n, width int) string {
	text := FormatUint(uint64(n), 16)
	for len(text) < width {
		text = "0" + text
	}
	return text
}

// IsPrint says whether a character shows as it is; of blanks only the usual one does.
func IsPrint(r rune) bool {
	switch {
	case r < 0x7f:
		return r >= ' '
	case r <= 0xa0, r == 0xad, r == 0x1680, r >= 0x2000 && r <= 0x200f, r >= 0x2028 && r <= 0x202f:
		return false
	case r >= 0x205f && r <= 0x206f, r == 0x3000, r >= 0xd800 && r <= 0xf8ff, r == 0xfeff:
		return false
	}
	return (r < 0xfff0 || r > 0xfffb) && r&0xfffe != 0xfffe && r <= 0x10ffff && r < 0xe0000
}

func quoted(r rune, width int, quote byte, raw byte) string {
	switch {
	case r == 0xfffd && width == 1:
		return `\x` + hex(int(raw), 2)
	case r == rune(quote) || r == '\\':
		return `\` + string(r)
	case r == '\a':
		return `\a`
	case r == '\b':
		return `\b`
	case r == '\f':
		return `\f`
	case r == '\n':
		return `\n`
	case r == '\r':
		return `\r`
	case r == '\t':
		return `\t`
	case r == '\v':
		return `\v`
	case r < ' ' || r == 0x7f:
		return `\x` + hex(int(r), 2)
	case r >= 0x80 && !IsPrint(r):
		if r > 0xffff {
			return `\U` + hex(int(r), 8)
		}
		return `\u` + hex(int(r), 4)
	}
	return string(r)
}

func Quote(s string) string {
	text := `"`
	for i, r := range s {
		width := len(string(r))
		if r == 0xfffd && (i+3 > len(s) || s[i:i+3] != "\uFFFD") {
			width = 1
		}
		text += quoted(r, width, '"', s[i])
	}
	return text + `"`
}

// ascii writes all other characters of a quoted text as escapes.
func ascii(quoted string) string {
	text := ""
	for _, r := range quoted {
		switch {
		case r >= 0x10000:
			text += `\U` + hex(int(r), 8)
		case r >= 0x80:
			text += `\u` + hex(int(r), 4)
		default:
			text += string(r)
		}
	}
	return text
}

func QuoteToASCII(s string) string   { return ascii(Quote(s)) }
func QuoteRuneToASCII(r rune) string { return ascii(QuoteRune(r)) }
func QuoteRune(r rune) string        { return "'" + quoted(r, 4, '\'', 0) + "'" }

func CanBackquote(s string) bool {
	for _, r := range s {
		if r == '`' || r == 0x7f || r == 0xfeff || r < ' ' && r != '\t' || r == 0xfffd {
			return false
		}
	}
	return true
}

// UnquoteChar takes the first character of a text that may be an escape.
func UnquoteChar(s string, quote byte) (value rune, multibyte bool, tail string, err error) {
	if s == "" || s[0] == quote && (quote == '\'' || quote == '"') {
		return 0, false, "", ErrSyntax
	}
	if s[0] != '\\' {
		for _, r := range s {
			return r, r >= 128, s[len(string(r)):], nil
		}
	}
	if len(s) == 1 {
		return 0, false, "", ErrSyntax
	}
	c := s[1]
	for i, plain := range []byte(`abfnrtv\'"`) {
		if c == plain {
			if i > 7 && c != quote {
				break
			}
			return rune("\a\b\f\n\r\t\v\\'\""[i]), false, s[2:], nil
		}
	}
	digits, base, from := map[byte]int{'x': 2, 'u': 4, 'U': 8}[c], 16, 2
	if c >= '0' && c <= '7' {
		digits, base, from = 3, 8, 1
	}
	if digits == 0 || len(s) < from+digits {
		return 0, false, "", ErrSyntax
	}
	n, err := ParseUint(s[from:from+digits], base, 32)
	if err != nil || n > 0x10FFFF {
		return 0, false, "", ErrSyntax
	}
	return rune(n), c == 'u' || c == 'U', s[from+digits:], nil
}

func Unquote(s string) (string, error) {
	n := len(s)
	if n < 2 || s[0] != s[n-1] {
		return "", ErrSyntax
	}
	quote, s := s[0], s[1:n-1]
	if quote == '`' {
		if !CanBackquote(s) {
			return "", ErrSyntax
		}
		return s, nil
	}
	var out []byte
	count := 0
	for s != "" {
		r, wide, rest, err := UnquoteChar(s, quote)
		if err != nil || s[0] == '\n' || quote != '"' && quote != '\'' {
			return "", ErrSyntax
		}
		if wide || r < 128 {
			out = append(out, string(r)...)
		} else {
			out = append(out, byte(r))
		}
		s = rest
		count++
	}
	if quote == '\'' && count != 1 {
		return "", ErrSyntax
	}
	return string(out), nil
}

func AppendInt(dst []byte, i int64, base int) []byte   { return append(dst, FormatInt(i, base)...) }
func AppendUint(dst []byte, i uint64, base int) []byte { return append(dst, FormatUint(i, base)...) }
func AppendBool(dst []byte, b bool) []byte             { return append(dst, FormatBool(b)...) }
func AppendQuote(dst []byte, s string) []byte          { return append(dst, Quote(s)...) }
func AppendFloat(dst []byte, f float64, fmt byte, prec, bitSize int) []byte {
	return append(dst, FormatFloat(f, fmt, prec, bitSize)...)
}
