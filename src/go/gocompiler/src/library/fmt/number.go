package fmt

import (
	"strconv"
	"strings"
)

func digits(n uint64, base uint64, upper bool) string {
	if n == 0 {
		return "0"
	}
	all := "0123456789abcdef"
	if upper {
		all = "0123456789ABCDEF"
	}
	text := ""
	for n > 0 {
		text = all[n%base:n%base+1] + text
		n /= base
	}
	return text
}

func (p *printer) integer(n uint64, negative bool, base uint64, upper bool, prefix string) {
	text := digits(n, base, upper)
	if p.hasPrec {
		if p.prec == 0 && n == 0 {
			old := p.zero
			p.zero = false
			p.pad("")
			p.zero = old
			return
		}
		text = repeat("0", p.prec-len(text)) + text
	}
	sign := ""
	if negative {
		sign = "-"
	} else if p.plus {
		sign = "+"
	} else if p.space {
		sign = " "
	}
	if p.zero && !p.minus && p.hasWid && !p.hasPrec {
		text = repeat("0", p.wid-len(sign)-len(prefix)-len(text)) + text
	}
	old := p.zero
	p.zero = false
	p.pad(sign + prefix + text)
	p.zero = old
}

func (p *printer) number(arg any, kind int, verb rune) {
	n := plain(arg).(int64)
	negative := kind <= int64Kind && n < 0
	u := uint64(n)
	if negative {
		u = -u
	}
	switch verb {
	case 'v':
		if p.sharpV && kind > int64Kind {
			p.sharpV = false
			p.add("0x" + digits(u, 16, false))
			p.sharpV = true
			return
		}
		p.integer(u, negative, 10, false, "")
	case 'd':
		p.integer(u, negative, 10, false, "")
	case 'b':
		p.integer(u, negative, 2, false, "")
	case 'o', 'O':
		prefix := ""
		if verb == 'O' {
			prefix = "0o"
		} else if p.sharp {
			prefix = "0"
		}
		p.integer(u, negative, 8, false, prefix)
	case 'x', 'X':
		prefix := ""
		if p.sharp {
			prefix = "0" + string(verb)
		}
		p.integer(u, negative, 16, verb == 'X', prefix)
	case 'c':
		p.pad(string(rune(n)))
	case 'q':
		if p.plus {
			p.pad(strconv.QuoteRuneToASCII(rune(n)))
			return
		}
		p.pad(strconv.QuoteRune(rune(n)))
	case 'U':
		text := digits(u, 16, true)
		text = "U+" + repeat("0", 4-len(text)) + text
		if p.sharp && strconv.IsPrint(rune(n)) {
			text += " '" + string(rune(n)) + "'"
		}
		p.pad(text)
	default:
		p.bad(verb, arg)
	}
}

func (p *printer) float(arg any, kind int, verb rune) {
	bits := 64
	if kind == float32Kind {
		bits = 32
	}
	format, prec := byte('g'), -1
	switch verb {
	case 'v', 'g', 'G':
	case 'e', 'E', 'f', 'F':
		format, prec = byte(verb), 6
		if verb == 'F' {
			format = 'f'
		}
	default:
		p.bad(verb, arg)
		return
	}
	if p.hasPrec {
		prec = p.prec
	}
	text := strconv.FormatFloat(plain(arg).(float64), format, prec, bits)
	if verb == 'G' {
		text = strings.ToUpper(text)
	}
	sign := ""
	if text[0] == '-' || text[0] == '+' {
		sign, text = text[:1], text[1:]
	}
	if sign == "+" && !p.plus {
		sign = ""
		if text == "Inf" {
			sign = "+"
		}
	}
	if sign == "" && p.plus {
		sign = "+"
	}
	if sign == "" && p.space {
		sign = " "
	}
	if p.zero && !p.minus && p.hasWid {
		text = repeat("0", p.wid-len(sign)-len(text)) + text
	}
	old := p.zero
	p.zero = false
	p.pad(sign + text)
	p.zero = old
}

func hexed(s string, upper, spaced bool) string {
	text := ""
	for i := 0; i < len(s); i++ {
		one := digits(uint64(s[i]), 16, upper)
		if len(one) == 1 {
			one = "0" + one
		}
		if spaced && i > 0 {
			text += " "
		}
		text += one
	}
	return text
}

func (p *printer) str(s string, verb rune, arg any) {
	if p.hasPrec && (verb == 's' || verb == 'v' || verb == 'q') {
		n := p.prec
		for i := range s {
			if n == 0 {
				s = s[:i]
				break
			}
			n--
		}
	}
	switch verb {
	case 'v':
		if p.sharpV {
			p.pad(strconv.Quote(s))
			return
		}
		p.pad(s)
	case 's':
		p.pad(s)
	case 'x', 'X':
		p.pad(hexed(s, verb == 'X', p.space))
	case 'q':
		if p.sharp && strconv.CanBackquote(s) {
			p.pad("`" + s + "`")
			return
		}
		if p.plus {
			p.pad(strconv.QuoteToASCII(s))
			return
		}
		p.pad(strconv.Quote(s))
	default:
		p.bad(verb, arg)
	}
}

func (p *printer) pointer(arg any, verb rune) {
	u := uint64(address(arg))
	switch verb {
	case 'v':
		if u == 0 {
			if p.sharpV {
				p.add("(" + typeName(typeOf(arg)) + ")(nil)")
				return
			}
			p.pad("<nil>")
			return
		}
		if p.sharpV {
			p.add("(" + typeName(typeOf(arg)) + ")(0x" + digits(u, 16, false) + ")")
			return
		}
		p.pad("0x" + digits(u, 16, false))
	case 'p':
		if p.sharp {
			p.pad(digits(u, 16, false))
			return
		}
		p.pad("0x" + digits(u, 16, false))
	case 'b', 'o', 'd', 'x', 'X':
		p.integer(u, false, map[rune]uint64{'b': 2, 'o': 8, 'd': 10, 'x': 16, 'X': 16}[verb], verb == 'X', "")
	default:
		p.bad(verb, arg)
	}
}

// caught tells of a method that panicked: of a nil receiver only that it is nil.
func (p *printer) caught(arg any, verb rune, method string) {
	if err := recover(); err != nil {
		if shape(typeOf(arg)) == pointerKind && isNil(arg) {
			p.pad("<nil>")
			return
		}
		own := *p
		p.clear()
		p.add("%!" + string(verb) + "(PANIC=" + method + " method: ")
		p.arg(err, 'v')
		p.add(")")
		out := p.out
		*p = own
		p.out = out
	}
}

func (p *printer) methods(arg any, verb rune) (handled bool) {
	if f, ok := arg.(Formatter); ok {
		handled = true
		defer p.caught(arg, verb, "Format")
		f.Format(p, verb)
		return
	}
	if p.sharpV {
		if s, ok := arg.(GoStringer); ok {
			handled = true
			defer p.caught(arg, verb, "GoString")
			p.pad(s.GoString())
		}
		return
	}
	switch verb {
	case 'v', 's', 'x', 'X', 'q':
		switch v := arg.(type) {
		case error:
			handled = true
			defer p.caught(arg, verb, "Error")
			p.str(v.Error(), verb, arg)
		case Stringer:
			handled = true
			defer p.caught(arg, verb, "String")
			p.str(v.String(), verb, arg)
		}
	}
	return
}

func (p *printer) arg(arg any, verb rune) {
	if arg == nil {
		if verb == 'T' || verb == 'v' {
			p.pad("<nil>")
			return
		}
		p.bad(verb, arg)
		return
	}
	if verb == 'T' {
		p.pad(typeName(typeOf(arg)))
		return
	}
	if verb == 'p' {
		switch shape(typeOf(arg)) {
		case chanKind, funcKind, mapKind, pointerKind, sliceKind:
			p.pointer(arg, 'p')
		default:
			p.bad(verb, arg)
		}
		return
	}
	if _, ok := arg.(Stringer); ok && p.reflected(arg, verb) {
		return
	}
	if !p.methods(arg, verb) {
		p.value(arg, verb, 0, false)
	}
}
