package json

import (
	"encoding"
	"encoding/base64"
	"errors"
	"reflect"
	"sort"
	"strconv"
	"strings"
)

type Marshaler interface{ MarshalJSON() ([]byte, error) }

type UnsupportedTypeError struct{ Type reflect.Type }

func (e *UnsupportedTypeError) Error() string { return "json: unsupported type: " + e.Type.String() }

type UnsupportedValueError struct{ Str string }

func (e *UnsupportedValueError) Error() string { return "json: unsupported value: " + e.Str }

type MarshalerError struct {
	Type reflect.Type
	Err  error
	from string
}

func (e *MarshalerError) Error() string {
	return "json: error calling " + e.from + " for type " + e.Type.String() + ": " + e.Err.Error()
}

func (e *MarshalerError) Unwrap() error { return e.Err }

// manner is who writes a type's values: they themselves, or pointers to them, as JSON or as text.
type manner struct{ json, text, pointerJSON, pointerText bool }

var manners = map[int]*manner{}

func mannerOf(t int) *manner {
	m := manners[t]
	if m == nil {
		m = &manner{}
		value := fresh(t, 0)
		_, m.json = value.(Marshaler)
		_, m.text = value.(encoding.TextMarshaler)
		if shape(t) != pointerKind {
			pointer := pointerAt(newPlace(t), t)
			_, m.pointerJSON = pointer.(Marshaler)
			_, m.pointerText = pointer.(encoding.TextMarshaler)
		}
		manners[t] = m
	}
	return m
}

// encoder writes values until one can't be written.
type encoder struct {
	strings.Builder
	html  bool
	depth int
	seen  map[int]bool
	err   error
}

func (e *encoder) fail(err error) {
	if e.err == nil {
		e.err = err
	}
}

func (e *encoder) quote(s string, html bool) {
	e.WriteByte('"')
	from := 0
	for i, r := range s {
		if r >= ' ' && r != '"' && r != '\\' && r < 0x7f && (!html || r != '<' && r != '>' && r != '&') {
			continue
		}
		if r >= 0x7f && r != 0x2028 && r != 0x2029 && (r != 0xfffd || i+3 <= len(s) && s[i:i+3] == "\uFFFD") {
			continue
		}
		e.WriteString(s[from:i])
		from = i + 1
		if at := strings.IndexRune("\"\\\b\f\n\r\t", r); at >= 0 {
			e.WriteString(`\` + `"\bfnrt`[at:at+1])
			continue
		}
		if r == 0x2028 || r == 0x2029 {
			from = i + 3
		}
		hex := strconv.FormatInt(int64(r), 16)
		e.WriteString(`\u` + "0000"[len(hex):] + hex)
	}
	e.WriteString(s[from:])
	e.WriteByte('"')
}

// calls lets a value write itself, if it can: says whether it did.
func (e *encoder) calls(v any, t int, p *byte) bool {
	m := mannerOf(t)
	asJSON := m.json
	if p != nil && (m.pointerJSON || !m.json && m.pointerText) {
		v, asJSON = pointerAt(p, t), m.pointerJSON
	} else if !m.json && !m.text {
		return false
	}
	if v == nil || shape(typeOf(v)) == pointerKind && isNil(v) {
		e.WriteString("null")
		return true
	}
	if asJSON {
		b, err := v.(Marshaler).MarshalJSON()
		if err == nil {
			var s string
			s, err = compact(string(b), e.html)
			e.WriteString(s)
		}
		if err != nil {
			e.fail(&MarshalerError{kindOf(t), err, "MarshalJSON"})
		}
		return true
	}
	b, err := v.(encoding.TextMarshaler).MarshalText()
	if err != nil {
		e.fail(&MarshalerError{kindOf(t), err, "MarshalText"})
	}
	e.quote(string(b), e.html)
	return true
}

// value writes what a type's variable holds; p is where that stands, if pointers can lead there.
func (e *encoder) value(v any, t int, p *byte, quoted bool) {
	if e.err != nil {
		return
	}
	kind := shape(t)
	if kind == interfaceKind {
		if v == nil {
			e.WriteString("null")
			return
		}
		t, p = typeOf(v), nil
		kind = shape(t)
	}
	if e.calls(v, t, p) {
		return
	}
	switch {
	case kind == stringKind:
		e.string(plain(v).(string), t, quoted)
	case kind <= float64Kind:
		text := e.plain(v, kind)
		if quoted {
			text = `"` + text + `"`
		}
		e.WriteString(text)
	case kind == structKind:
		e.fields(v, t, p)
	case kind == arrayKind:
		e.elements(v, t, p)
	case kind == mapKind || kind == pointerKind || kind == sliceKind:
		e.deeper(v, t, kind, quoted)
	default:
		e.fail(&UnsupportedTypeError{kindOf(t)})
	}
}

func (e *encoder) string(s string, t int, quoted bool) {
	if typeName(t) == "json.Number" {
		if s == "" {
			s = "0"
		}
		if end, why := value(s, 0); why != nil || end < len(s) || s[0] != '-' && (s[0] < '0' || s[0] > '9') {
			e.fail(errors.New("json: invalid number literal " + strconv.Quote(s)))
		}
		if quoted {
			s = `"` + s + `"`
		}
		e.WriteString(s)
		return
	}
	if quoted {
		inner := &encoder{}
		inner.quote(s, e.html)
		e.quote(inner.String(), false)
		return
	}
	e.quote(s, e.html)
}

func (e *encoder) plain(v any, kind int) string {
	switch {
	case kind == boolKind:
		return strconv.FormatBool(plain(v).(bool))
	case kind < uintKind:
		return strconv.FormatInt(plain(v).(int64), 10)
	case kind <= uintptrKind:
		return strconv.FormatUint(uint64(plain(v).(int64)), 10)
	}
	f, bits := plain(v).(float64), (kind-float32Kind+1)*32
	if f-f != 0 {
		e.fail(&UnsupportedValueError{strconv.FormatFloat(f, 'g', -1, bits)})
		return ""
	}
	if a := max(f, -f); a != 0 && (a < 1e-6 || a >= 1e21) {
		s := strconv.FormatFloat(f, 'e', -1, bits)
		if n := len(s); n >= 4 && s[n-4] == 'e' && s[n-3] == '-' && s[n-2] == '0' {
			s = s[:n-2] + s[n-1:]
		}
		return s
	}
	return strconv.FormatFloat(f, 'f', -1, bits)
}

// zero says whether a value is what its variable began with.
func zero(v any) bool {
	if v == nil {
		return true
	}
	switch kind := shape(typeOf(v)); {
	case kind == boolKind:
		return !plain(v).(bool)
	case kind <= uintptrKind:
		return plain(v).(int64) == 0
	case kind <= float64Kind:
		f := plain(v).(float64)
		return f == 0 && 1/f > 0
	case kind == stringKind:
		return count(v) == 0
	case kind == structKind || kind == arrayKind:
		for i := 0; i < count(v); i++ {
			if !zero(at(v, i)) {
				return false
			}
		}
		return true
	}
	return isNil(v)
}

func (f *field) left(v any, p *byte) bool {
	if f.empty {
		kind := shape(f.t)
		if kind == mapKind || kind == sliceKind || kind == arrayKind {
			return count(v) == 0
		}
		if kind == interfaceKind && v == nil || kind != interfaceKind && kind != structKind && zero(v) {
			return true
		}
	}
	if !f.zero {
		return false
	}
	z, ok := v.(interface{ IsZero() bool })
	if !ok && shape(f.t) != interfaceKind {
		if p == nil {
			p = newPlace(f.t)
			store(p, f.t, v)
		}
		z, ok = pointerAt(p, f.t).(interface{ IsZero() bool })
	}
	if ok {
		return shape(typeOf(v)) == pointerKind && isNil(v) || z.IsZero()
	}
	return zero(v)
}

func (e *encoder) fields(v any, t int, p *byte) {
	next := "{"
fields:
	for _, f := range fieldsOf(t).list {
		in, of, place := v, t, p
		for _, n := range f.way {
			if shape(of) == pointerKind {
				if isNil(in) {
					continue fields
				}
				place, of = placeOf(in), part(of, -1)
				in = load(place, of)
			}
			if place != nil {
				place = placeIn(place, of, n)
			}
			in, of = at(in, n), part(of, n)
		}
		if (f.empty || f.zero) && f.left(in, place) {
			continue
		}
		e.WriteString(next)
		next = ","
		if e.html {
			e.WriteString(f.head)
		} else {
			e.WriteString(`"` + f.name + `":`)
		}
		e.value(in, of, place, f.quoted)
	}
	if next == "{" {
		e.WriteString(next)
	}
	e.WriteByte('}')
}

func (e *encoder) elements(v any, t int, p *byte) {
	of := part(t, -1)
	if p == nil && shape(t) == sliceKind {
		p = newPlace(t)
		store(p, t, v)
	}
	e.WriteByte('[')
	for i := 0; i < count(v) && e.err == nil; i++ {
		if i > 0 {
			e.WriteByte(',')
		}
		var place *byte
		if p != nil {
			place = placeIn(p, t, i)
		}
		e.value(at(v, i), of, place, false)
	}
	e.WriteByte(']')
}

// cycles are looked for once values stand that deep.
const cycles = 1000

func (e *encoder) deeper(v any, t, kind int, quoted bool) {
	of := part(t, -1)
	if kind == mapKind {
		if of := part(t, -2); shape(of) > uintptrKind && shape(of) != stringKind || shape(of) == boolKind {
			if !mannerOf(of).text {
				e.fail(&UnsupportedTypeError{kindOf(t)})
				return
			}
		}
	}
	if isNil(v) {
		e.WriteString("null")
		return
	}
	if e.depth++; e.depth > cycles {
		place := address(v)
		if e.seen[place] {
			e.fail(&UnsupportedValueError{"encountered a cycle via " + typeName(t)})
			return
		}
		if e.seen == nil {
			e.seen = map[int]bool{}
		}
		e.seen[place] = true
		defer delete(e.seen, place)
	}
	switch {
	case kind == pointerKind:
		place := placeOf(v)
		e.value(load(place, of), of, place, quoted)
	case kind == mapKind:
		e.table(v, t)
	case shape(of) == uint8Kind && !mannerOf(of).pointerJSON && !mannerOf(of).pointerText:
		e.WriteString(`"` + base64.StdEncoding.EncodeToString(typed(typeOf([]byte{}), v).([]byte)) + `"`)
	default:
		e.elements(v, t, nil)
	}
	e.depth--
}

// table writes a map in the order of its keys as texts.
func (e *encoder) table(v any, t int) {
	places := map[string]int{}
	var names []string
	for i, key := range keys(v) {
		var name string
		if kind := shape(typeOf(key)); kind == stringKind {
			name = plain(key).(string)
		} else if text, ok := key.(encoding.TextMarshaler); ok {
			if kind != pointerKind || !isNil(key) {
				b, err := text.MarshalText()
				if err != nil {
					e.fail(errors.New("json: encoding error for type " + strconv.Quote(typeName(t)) + ": " + strconv.Quote(err.Error())))
				}
				name = string(b)
			}
		} else {
			name = e.plain(key, kind)
		}
		names = append(names, name)
		places[name] = i
	}
	if shape(part(t, -2)) != stringKind {
		sort.Strings(names)
	}
	e.WriteByte('{')
	for i, name := range names {
		if i > 0 {
			e.WriteByte(',')
		}
		e.quote(name, e.html)
		e.WriteByte(':')
		e.value(at(v, places[name]), part(t, -1), nil, false)
	}
	e.WriteByte('}')
}

func marshal(v any, html bool) (string, error) {
	e := &encoder{html: html}
	if v == nil {
		return "null", nil
	}
	e.value(v, typeOf(v), nil, false)
	return e.String(), e.err
}

func Marshal(v any) ([]byte, error) {
	s, err := marshal(v, true)
	if err != nil {
		return nil, err
	}
	return []byte(s), nil
}

func MarshalIndent(v any, prefix, indent string) ([]byte, error) {
	s, err := marshal(v, true)
	if err == nil {
		s, err = indented(s, prefix, indent)
	}
	if err != nil {
		return nil, err
	}
	return []byte(s), nil
}
