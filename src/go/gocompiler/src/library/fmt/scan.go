package fmt

import (
	"errors"
	"io"
	"strconv"
)

func set(pointer any, n int, x any)
func typed(t int, x any) any

// scanner reads values from a text.
type scanner struct {
	s string
	// line says that a line's end is no blank.
	line bool
	wide int
}

func (r *scanner) fail(why string) { panic(errors.New(why)) }

func blank(c byte) bool { return c == ' ' || c >= '\t' && c <= '\r' }

func (r *scanner) skip() {
	for r.s != "" && blank(r.s[0]) {
		if r.s[0] == '\n' && r.line {
			r.fail("unexpected newline")
		}
		r.s = r.s[1:]
	}
	if r.s == "" {
		panic(io.EOF)
	}
}

// take takes bytes while they are among those that fit, and no more than the width allows.
func (r *scanner) take(fits func(c byte) bool) string {
	n := 0
	for n < len(r.s) && n < r.wide && fits(r.s[n]) {
		n++
	}
	taken := r.s[:n]
	r.s, r.wide = r.s[n:], r.wide-n
	return taken
}

func among(all string) func(c byte) bool {
	return func(c byte) bool {
		for i := 0; i < len(all); i++ {
			if all[i] == c {
				return true
			}
		}
		return false
	}
}

func (r *scanner) word() string { return r.take(func(c byte) bool { return !blank(c) }) }

const decimals = "0123456789_"

func (r *scanner) integer(verb rune, kind int) any {
	signed := kind <= int64Kind
	sign, base, digits := "", 10, decimals
	if signed {
		sign = r.take(among("+-"))
	}
	switch {
	case verb == 'b':
		base, digits = 2, "01_"
	case verb == 'o':
		base, digits = 8, "01234567_"
	case verb == 'x', verb == 'X':
		base, digits = 16, "0123456789aAbBcCdDeEfF_"
	case verb == 'v' && len(r.s) > 1 && r.s[0] == '0' && among("xX")(r.s[1]):
		r.s, base, digits = r.s[2:], 16, "0123456789aAbBcCdDeEfF_"
	}
	token := sign + r.take(among(digits))
	if token == sign {
		r.fail("expected integer")
	}
	bits := []int{64, 8, 16, 32, 64}[(kind-intKind)%5]
	if !signed {
		n, err := strconv.ParseUint(token, base, 64)
		if err != nil {
			panic(err)
		}
		if n<<(64-bits)>>(64-bits) != n {
			r.fail("unsigned integer overflow on token " + token)
		}
		return int64(n)
	}
	n, err := strconv.ParseInt(token, base, 64)
	if err != nil {
		panic(err)
	}
	if n<<(64-bits)>>(64-bits) != n {
		r.fail("integer overflow on token " + token)
	}
	return n
}

func (r *scanner) truth() bool {
	switch c := r.take(among("01tTfF")); {
	case c == "":
		return false
	case c[0] == 't' || c[0] == 'T':
		r.take(among("rRuUeE"))
		return true
	case c[0] == 'f' || c[0] == 'F':
		r.take(among("aAlLsSeE"))
		return false
	default:
		return c[0] == '1'
	}
}

func (r *scanner) text(verb rune) string {
	if verb != 'q' {
		return r.word()
	}
	for end := 1; end < len(r.s); end++ {
		if r.s[end] == r.s[0] && r.s[end-1] != '\\' {
			text, err := strconv.Unquote(r.s[:end+1])
			if err != nil {
				panic(err)
			}
			r.s = r.s[end+1:]
			return text
		}
	}
	r.fail("expected quoted string")
	return ""
}

func (r *scanner) one(verb rune, arg any) {
	t := typeOf(arg)
	if t < 0 || shape(t) != pointerKind {
		r.fail("type not a pointer: " + typeName(t))
	}
	if verb != 'c' {
		r.skip()
	}
	of := part(t, -1)
	kind := shape(of)
	var value any
	switch {
	case verb == 'c':
		for _, c := range r.s {
			r.s = r.s[len(string(c)):]
			value = int64(c)
			break
		}
		if value == nil {
			panic(io.EOF)
		}
	case kind == boolKind:
		value = r.truth()
	case kind >= intKind && kind <= uintptrKind:
		value = r.integer(verb, kind)
	case kind == float32Kind || kind == float64Kind:
		f, err := strconv.ParseFloat(r.number(), 64)
		if err != nil {
			panic(err)
		}
		value = f
	case kind == stringKind:
		value = r.text(verb)
	case isBytes(of):
		value = []byte(r.text(verb))
	default:
		r.fail("can't scan type: " + typeName(t))
	}
	set(arg, -1, typed(of, value))
}

// number is what can be read as a number with a point.
func (r *scanner) number() string {
	text := r.take(among("+-")) + r.take(among(decimals))
	if r.s != "" && r.s[0] == '.' {
		r.s = r.s[1:]
		text += "." + r.take(among(decimals))
	}
	if r.s != "" && text != "" && among("eE")(r.s[0]) {
		text += r.take(among("eE")) + r.take(among("+-")) + r.take(among(decimals))
	}
	return text
}

func caughtScan(err *error) {
	if r := recover(); r != nil {
		e, ok := r.(error)
		if !ok {
			panic(r)
		}
		*err = e
	}
}

const endless = 1 << 30

func scan(s string, line bool, a []any) (n int, err error) {
	defer caughtScan(&err)
	r := &scanner{s: s, line: line}
	for _, arg := range a {
		r.wide = endless
		r.one('v', arg)
		n++
	}
	for line && r.s != "" && r.s[0] != '\n' {
		if !blank(r.s[0]) {
			r.fail("expected newline")
		}
		r.s = r.s[1:]
	}
	return n, nil
}

func Sscan(str string, a ...any) (n int, err error)   { return scan(str, false, a) }
func Sscanln(str string, a ...any) (n int, err error) { return scan(str, true, a) }

func Sscanf(str string, format string, a ...any) (n int, err error) {
	defer caughtScan(&err)
	r := &scanner{s: str, line: true}
	for i := 0; i < len(format); i++ {
		c := format[i]
		if blank(c) {
			if r.s != "" && !blank(r.s[0]) {
				r.fail("expected space in input to match format")
			}
			for r.s != "" && blank(r.s[0]) {
				r.s = r.s[1:]
			}
			continue
		}
		if c == '%' {
			i++
			wide, there, next := number(format, i)
			i = next
			if i >= len(format) {
				r.fail("missing verb: % at end of format string")
			}
			if format[i] != '%' {
				if n == len(a) {
					r.fail("too few operands for format '%" + format[i:] + "'")
				}
				r.wide = endless
				if there {
					r.wide = wide
				}
				r.one(rune(format[i]), a[n])
				n++
				continue
			}
		}
		if r.s == "" {
			panic(io.ErrUnexpectedEOF)
		}
		if r.s[0] != c {
			r.fail("input does not match format")
		}
		r.s = r.s[1:]
	}
	if n < len(a) {
		r.fail("too many operands")
	}
	return n, nil
}
