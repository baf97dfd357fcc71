package fmt

// most is how wide and how exact a value can be asked for.
const most = 1e6

func number(format string, i int) (n int, there bool, next int) {
	for i < len(format) && format[i] >= '0' && format[i] <= '9' {
		n = n*10 + int(format[i]-'0')
		there = true
		i++
		if n > most {
			return 0, false, len(format)
		}
	}
	return n, there, i
}

// index reads which argument comes next, where that is said in brackets.
func (p *printer) index(format string, i, next, most int, good *bool) (int, int) {
	if i >= len(format) || format[i] != '[' {
		return next, i
	}
	p.reordered = true
	n, ok, after := number(format, i+1)
	if ok && after < len(format) && format[after] == ']' && n > 0 && n <= most {
		return n - 1, after + 1
	}
	*good = false
	for after = i; after < len(format); after++ {
		if format[after] == ']' {
			return next, after + 1
		}
	}
	return next, i + 1
}

func (p *printer) format(format string, a []any) {
	end := len(format)
	next := 0
	p.reordered = false
	for i := 0; i < end; {
		from := i
		for i < end && format[i] != '%' {
			i++
		}
		if i > from {
			p.add(format[from:i])
		}
		if i >= end {
			break
		}
		i++
		p.clear()
	flags:
		for ; i < end; i++ {
			switch format[i] {
			case '#':
				p.sharp = true
			case '0':
				p.zero = true
			case '+':
				p.plus = true
			case '-':
				p.minus = true
			case ' ':
				p.space = true
			default:
				break flags
			}
		}
		good := true
		next, i = p.index(format, i, next, len(a), &good)
		if i < end && format[i] == '*' {
			i++
			if next < len(a) {
				if n, ok := a[next].(int); ok && n >= -most && n <= most {
					p.wid, p.hasWid = n, true
					if n < 0 {
						p.wid, p.minus = -n, true
					}
				} else {
					p.add("%!(BADWIDTH)")
				}
			}
			next++
		} else {
			p.wid, p.hasWid, i = number(format, i)
		}
		if i < end && format[i] == '.' {
			next, i = p.index(format, i+1, next, len(a), &good)
			if i < end && format[i] == '*' {
				i++
				if next < len(a) {
					if n, ok := a[next].(int); ok && n >= 0 && n <= most {
						p.prec, p.hasPrec = n, true
					} else {
						p.add("%!(BADPREC)")
					}
				}
				next++
			} else {
				p.prec, _, i = number(format, i)
				p.hasPrec = true
			}
		}
		next, i = p.index(format, i, next, len(a), &good)
		if i >= end {
			p.add("%!(NOVERB)")
			break
		}
		verb := rune(format[i])
		size := 1
		if verb >= 0x80 {
			for _, r := range format[i:] {
				verb, size = r, len(string(r))
				break
			}
		}
		i += size
		if verb == '%' {
			p.add("%")
			continue
		}
		if !good {
			p.add("%!" + string(verb) + "(BADINDEX)")
			continue
		}
		if next >= len(a) {
			p.add("%!" + string(verb) + "(MISSING)")
			continue
		}
		arg := a[next]
		next++
		if verb == 'w' {
			if err, ok := arg.(error); ok {
				p.wrapped = append(p.wrapped, err)
			}
			verb = 'v'
		}
		if verb == 'v' {
			p.sharpV, p.sharp = p.sharp, false
			p.plusV, p.plus = p.plus, false
		}
		p.arg(arg, verb)
	}
	if !p.reordered && next < len(a) {
		p.clear()
		p.add("%!(EXTRA ")
		for i, arg := range a[next:] {
			if i > 0 {
				p.add(", ")
			}
			if arg == nil {
				p.add("<nil>")
			} else {
				p.add(typeName(typeOf(arg)) + "=")
				p.arg(arg, 'v')
			}
		}
		p.add(")")
	}
}
