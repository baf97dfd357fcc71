package json

import (
	"encoding/base64"
	"errors"
	"strconv"
	"strings"
)

type Number string

func (n Number) String() string            { return string(n) }
func (n Number) Float64() (float64, error) { return strconv.ParseFloat(string(n), 64) }
func (n Number) Int64() (int64, error)     { return strconv.ParseInt(string(n), 10, 64) }

func hex(s string, i int) rune {
	if i+6 > len(s) || s[i:i+2] != `\u` {
		return -1
	}
	n, err := strconv.ParseUint(s[i+2:i+6], 16, 32)
	if err != nil {
		return -1
	}
	return rune(n)
}

// unquoted is what a text in quotes says.
func unquoted(s string) (string, bool) {
	if len(s) < 2 || s[0] != '"' || s[len(s)-1] != '"' {
		return "", false
	}
	s = s[1 : len(s)-1]
	if strings.IndexByte(s, '\\') < 0 {
		return s, strings.IndexByte(s, '"') < 0
	}
	var b strings.Builder
	from := 0
	for i := 0; i < len(s); {
		if s[i] == '"' {
			return "", false
		}
		if s[i] != '\\' {
			i++
			continue
		}
		b.WriteString(s[from:i])
		if i+1 == len(s) {
			return "", false
		}
		at := strings.IndexByte(`"\/'bfnrt`, s[i+1])
		if at >= 0 {
			b.WriteString("\"\\/'\b\f\n\r\t"[at : at+1])
			i += 2
		} else {
			r := hex(s, i)
			if r < 0 {
				return "", false
			}
			i += 6
			if low := hex(s, i); r >= 0xd800 && r < 0xdc00 && low >= 0xdc00 && low < 0xe000 {
				r = 0x10000 + (r-0xd800)<<10 + low - 0xdc00
				i += 6
			}
			b.WriteRune(r)
		}
		from = i
	}
	b.WriteString(s[from:])
	return b.String(), true
}

// whole reads a number for a kind that has no point.
func whole(s string, kind int) (int64, bool) {
	bits := []int{64, 8, 16, 32, 64}[(kind-intKind)%5]
	if kind < uintKind {
		n, err := strconv.ParseInt(s, 10, bits)
		return n, err == nil
	}
	n, err := strconv.ParseUint(s, 10, bits)
	return int64(n), err == nil
}

// plain is a literal as any variable takes it.
func (d *decoder) plain(item string) (any, error) {
	switch item[0] {
	case 'n':
		return nil, nil
	case 't', 'f':
		return item[0] == 't', nil
	case '"':
		s, _ := unquoted(item)
		return s, nil
	}
	if d.useNumber {
		return Number(item), nil
	}
	f, err := strconv.ParseFloat(item, 64)
	if err != nil {
		return nil, &UnmarshalTypeError{Value: "number " + item, Type: kindOf(typeOf(f)), Offset: int64(d.i)}
	}
	return f, nil
}

// word is what a literal is called in complaints.
func word(item string) string {
	switch item[0] {
	case 'n':
		return "null"
	case 't', 'f':
		return "bool"
	case '"':
		return "string"
	}
	return "number"
}

func misused(item string, t int) error {
	return errors.New("json: invalid use of ,string struct tag, trying to unmarshal " + strconv.Quote(item) + " into " + typeName(t))
}

// literal writes a text, number, truth or null to a place; inner ones stood in a text.
func (d *decoder) literal(item string, p *byte, t int, inner bool) error {
	if item == "" {
		d.note(misused(item, t))
		return nil
	}
	null := item[0] == 'n'
	u, asText, p, to := goal(p, t, null)
	if u != nil {
		return u.UnmarshalJSON([]byte(item))
	}
	if asText != nil {
		if item[0] != '"' {
			if inner {
				d.note(misused(item, t))
			} else {
				d.misfit(word(item), t, d.i)
			}
			return nil
		}
		s, ok := unquoted(item)
		if !ok {
			return misused(item, t)
		}
		return asText.UnmarshalText([]byte(s))
	}
	kind := shape(to)
	what := word(item)
	if inner && (what == "null" || what == "bool") && item != "null" && item != "true" && item != "false" {
		d.note(misused(item, to))
		return nil
	}
	if inner && what == "number" && item[0] != '-' && (item[0] < '0' || item[0] > '9') {
		return misused(item, to)
	}
	if null {
		if kind == interfaceKind || kind == pointerKind || kind == mapKind || kind == sliceKind {
			store(p, to, nil)
		}
		return nil
	}
	if kind == interfaceKind && part(to, -3) == 0 {
		x, err := d.plain(item)
		if err != nil {
			d.note(err)
		} else {
			store(p, to, x)
		}
		return nil
	}
	switch what {
	case "string":
		return d.text(item, p, to, kind, inner)
	case "bool":
		if kind == boolKind {
			store(p, to, typed(to, item == "true"))
		} else if inner {
			d.note(misused(item, to))
		} else {
			d.misfit(what, to, d.i)
		}
		return nil
	}
	return d.number(item, p, to, kind, inner)
}

func (d *decoder) text(item string, p *byte, t, kind int, inner bool) error {
	s, ok := unquoted(item)
	if !ok {
		return misused(item, t)
	}
	switch {
	case kind == stringKind:
		if typeName(t) == "json.Number" {
			if end, why := number(s+" ", 0); s == "" || why != nil || end != len(s) {
				return errors.New("json: invalid number literal, trying to unmarshal " + strconv.Quote(item) + " into Number")
			}
		}
		store(p, t, typed(t, s))
	case kind == sliceKind && shape(part(t, -1)) == uint8Kind:
		b, err := base64.StdEncoding.DecodeString(s)
		if err != nil {
			d.note(err)
		} else {
			store(p, t, typed(t, b))
		}
	default:
		d.misfit("string", t, d.i)
	}
	return nil
}

func (d *decoder) number(item string, p *byte, t, kind int, inner bool) error {
	switch {
	case kind == stringKind && typeName(t) == "json.Number":
		store(p, t, typed(t, item))
	case kind >= intKind && kind <= uintptrKind:
		n, ok := whole(item, kind)
		if !ok {
			d.misfit("number "+item, t, d.i)
			return nil
		}
		store(p, t, typed(t, n))
	case kind == float32Kind || kind == float64Kind:
		f, err := strconv.ParseFloat(item, (kind-float32Kind+1)*32)
		if err != nil {
			d.misfit("number "+item, t, d.i)
			return nil
		}
		store(p, t, typed(t, f))
	case inner:
		return misused(item, t)
	default:
		d.misfit("number", t, d.i)
	}
	return nil
}
