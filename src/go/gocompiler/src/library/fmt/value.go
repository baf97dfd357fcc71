package fmt

func isBytes(t int) bool { return shape(part(t, -1)) == uint8Kind }

func bytesOf(v any) string {
	out := make([]byte, count(v))
	for i := range out {
		out[i] = byte(plain(at(v, i)).(int64))
	}
	return string(out)
}

func (p *printer) value(v any, verb rune, depth int, closed bool) {
	if v == nil {
		p.add("<nil>")
		return
	}
	if depth > 0 && !closed && p.methods(v, verb) {
		return
	}
	t := typeOf(v)
	kind := shape(t)
	switch {
	case kind == boolKind:
		if verb != 'v' && verb != 't' {
			p.bad(verb, v)
		} else if plain(v).(bool) {
			p.pad("true")
		} else {
			p.pad("false")
		}
	case kind >= intKind && kind <= uintptrKind:
		p.number(v, kind, verb)
	case kind == float32Kind || kind == float64Kind:
		p.float(v, kind, verb)
	case kind == stringKind:
		p.str(plain(v).(string), verb, v)
	case kind == mapKind:
		p.table(v, t, verb, depth, closed)
	case kind == structKind:
		p.fields(v, t, verb, depth, closed)
	case kind == arrayKind || kind == sliceKind:
		p.row(v, t, kind, verb, depth, closed)
	case kind == pointerKind && depth == 0 && !isNil(v):
		to := pointed(v)
		switch shape(typeOf(to)) {
		case arrayKind, sliceKind, structKind, mapKind:
			p.add("&")
			p.value(to, verb, depth+1, closed)
			return
		}
		p.pointer(v, verb)
	default:
		p.pointer(v, verb)
	}
}

// part is a field, a key or an element of a type: an empty interface has no other.
func (p *printer) part(v any, t int, verb rune, depth int, closed bool) {
	if v == nil && p.sharpV {
		p.add(typeName(t) + "(nil)")
		return
	}
	p.value(v, verb, depth+1, closed)
}

// reflected prints what a reflect.Value stands for.
func (p *printer) reflected(v any, verb rune) bool {
	if typeName(typeOf(v)) != "reflect.Value" {
		return false
	}
	n, place, held := at(v, 0).(int), at(v, 1).(*byte), at(v, 2)
	if place != nil {
		held = load(place, n-1)
	}
	if n == 0 {
		p.add("<invalid reflect.Value>")
	} else {
		p.arg(held, verb)
	}
	return true
}

func (p *printer) table(v any, t int, verb rune, depth int, closed bool) {
	between := " "
	if p.sharpV {
		p.add(typeName(t))
		if isNil(v) {
			p.add("(nil)")
			return
		}
		p.add("{")
		between = ", "
	} else {
		p.add("map[")
	}
	for i, key := range keys(v) {
		if i > 0 {
			p.add(between)
		}
		p.part(key, part(t, -2), verb, depth, closed)
		p.add(":")
		p.part(at(v, i), part(t, -1), verb, depth, closed)
	}
	if p.sharpV {
		p.add("}")
	} else {
		p.add("]")
	}
}

func (p *printer) fields(v any, t int, verb rune, depth int, closed bool) {
	if p.sharpV {
		p.add(typeName(t))
	}
	p.add("{")
	for i := 0; i < part(t, -3); i++ {
		if i > 0 {
			if p.sharpV {
				p.add(", ")
			} else {
				p.add(" ")
			}
		}
		name := fieldName(t, i)
		if name[0] == '.' {
			name = name[1:]
		}
		if p.plusV || p.sharpV {
			p.add(name + ":")
		}
		own := closed || name[0] >= 'a' && name[0] <= 'z' || name[0] == '_'
		p.part(at(v, i), part(t, i), verb, depth, own)
	}
	p.add("}")
}

func (p *printer) row(v any, t, kind int, verb rune, depth int, closed bool) {
	switch verb {
	case 's', 'q', 'x', 'X':
		if isBytes(t) {
			p.str(bytesOf(v), verb, v)
			return
		}
	}
	if p.sharpV {
		p.add(typeName(t))
		if kind == sliceKind && isNil(v) {
			p.add("(nil)")
			return
		}
		p.add("{")
		for i := 0; i < count(v); i++ {
			if i > 0 {
				p.add(", ")
			}
			p.part(at(v, i), part(t, -1), verb, depth, closed)
		}
		p.add("}")
		return
	}
	p.add("[")
	for i := 0; i < count(v); i++ {
		if i > 0 {
			p.add(" ")
		}
		p.part(at(v, i), part(t, -1), verb, depth, closed)
	}
	p.add("]")
}
