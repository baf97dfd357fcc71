package json

import (
	"encoding"
	"errors"
	"reflect"
	"strconv"
	"strings"
)

type Unmarshaler interface{ UnmarshalJSON([]byte) error }

type UnmarshalTypeError struct {
	Value  string
	Type   reflect.Type
	Offset int64
	Struct string
	Field  string
}

func (e *UnmarshalTypeError) Error() string {
	if e.Struct != "" || e.Field != "" {
		return "json: cannot unmarshal " + e.Value + " into Go struct field " + e.Struct + "." + e.Field + " of type " + e.Type.String()
	}
	return "json: cannot unmarshal " + e.Value + " into Go value of type " + e.Type.String()
}

type InvalidUnmarshalError struct{ Type reflect.Type }

func (e *InvalidUnmarshalError) Error() string {
	if e.Type == nil {
		return "json: Unmarshal(nil)"
	}
	if e.Type.Kind() != reflect.Pointer {
		return "json: Unmarshal(non-pointer " + e.Type.String() + ")"
	}
	return "json: Unmarshal(nil " + e.Type.String() + ")"
}

// decoder reads a text that is right into places. What doesn't fit is left out, and told at the end.
type decoder struct {
	s         string
	i         int
	useNumber bool
	strict    bool
	first     error
	in        string
	path      []string
}

// placed says in which field an error came up.
func (d *decoder) placed(err error) error {
	if e, ok := err.(*UnmarshalTypeError); ok && (d.in != "" || len(d.path) > 0) {
		e.Struct = d.in
		way := d.path
		if e.Field != "" {
			way = append(way, e.Field)
		}
		e.Field = strings.Join(way, ".")
	}
	return err
}

func (d *decoder) note(err error) {
	if d.first == nil {
		d.first = d.placed(err)
	}
}

func (d *decoder) misfit(what string, t, offset int) {
	d.note(&UnmarshalTypeError{Value: what, Type: kindOf(t), Offset: int64(offset)})
}

// skip goes on behind the value that begins here.
func (d *decoder) skip() string {
	d.i = skip(d.s, d.i)
	from := d.i
	d.i, _ = value(d.s, from)
	return d.s[from:d.i]
}

// goal follows pointers, and makes those that are nil: to who reads for himself, or to a place.
func goal(p *byte, t int, null bool) (Unmarshaler, encoding.TextUnmarshaler, *byte, int) {
	var x any
	if shape(t) != pointerKind && part(t, -5) == 1 {
		x = pointerAt(p, t)
	}
	for {
		if u, ok := x.(Unmarshaler); ok {
			return u, nil, p, t
		}
		if u, ok := x.(encoding.TextUnmarshaler); ok && !null {
			return nil, u, p, t
		}
		if shape(t) == interfaceKind {
			x = load(p, t)
			if x == nil || shape(typeOf(x)) != pointerKind || isNil(x) || null && shape(part(typeOf(x), -1)) != pointerKind {
				return nil, nil, p, t
			}
		} else {
			if shape(t) != pointerKind || null {
				return nil, nil, p, t
			}
			if x = load(p, t); isNil(x) {
				x = fresh(t, 0)
				store(p, t, x)
			}
		}
		p, t = placeOf(x), part(typeOf(x), -1)
	}
}

// value reads what comes next into a place; without one it is skipped.
func (d *decoder) value(p *byte, t int) error {
	d.i = skip(d.s, d.i)
	if p == nil {
		d.skip()
		return nil
	}
	c := d.s[d.i]
	if c != '{' && c != '[' {
		text := d.skip()
		return d.literal(text, p, t, false)
	}
	u, asText, p, to := goal(p, t, false)
	if u != nil {
		return u.UnmarshalJSON([]byte(d.skip()))
	}
	kind := shape(to)
	if kind == interfaceKind && part(to, -3) == 0 {
		store(p, to, d.free())
		return nil
	}
	if c == '[' {
		if asText != nil || kind != arrayKind && kind != sliceKind {
			if asText != nil {
				to = t
			}
			d.misfit("array", to, d.i+1)
			d.skip()
			return nil
		}
		return d.elements(p, to, kind)
	}
	if asText != nil || kind != structKind && (kind != mapKind || !isKey(part(to, -2))) {
		if asText != nil {
			to = t
		}
		d.misfit("object", to, d.i+1)
		d.skip()
		return nil
	}
	return d.members(p, to, kind)
}

func (d *decoder) elements(p *byte, t, kind int) error {
	of, n := part(t, -1), 0
	d.i = skip(d.s, d.i+1)
	for ; d.s[d.i] != ']'; n++ {
		var place *byte
		if kind == sliceKind {
			if n >= count(load(p, t)) {
				resize(p, t, n+1)
			}
			place = placeIn(p, t, n)
		} else if n < part(t, -4) {
			place = placeIn(p, t, n)
		}
		if err := d.value(place, of); err != nil {
			return err
		}
		if d.i = skip(d.s, d.i); d.s[d.i] == ',' {
			d.i++
		}
	}
	d.i++
	if kind == sliceKind {
		if n == 0 {
			store(p, t, fresh(t, 0))
		}
		resize(p, t, n)
	}
	for ; n < part(t, -4); n++ {
		store(placeIn(p, t, n), of, fresh(of, -1))
	}
	return nil
}

func isKey(t int) bool {
	kind := shape(t)
	if kind == stringKind || kind >= intKind && kind <= uintptrKind {
		return true
	}
	_, ok := pointerAt(newPlace(t), t).(encoding.TextUnmarshaler)
	return ok
}

// key is a name as a map's key; nil if it can't be one.
func (d *decoder) key(item, name string, t, offset int) (any, error) {
	p := newPlace(t)
	if _, ok := pointerAt(p, t).(encoding.TextUnmarshaler); ok {
		err := d.literal(item, p, t, true)
		return load(p, t), err
	}
	if shape(t) == stringKind {
		return typed(t, name), nil
	}
	n, ok := whole(name, shape(t))
	if !ok {
		d.misfit("number "+name, t, offset+1)
		return nil, nil
	}
	return typed(t, n), nil
}

// field is where the value of a name goes.
func (d *decoder) field(p *byte, t int, name string) (*byte, *field) {
	all := fieldsOf(t)
	f := all.exact[name]
	if f == nil {
		f = all.folded[fold(name)]
	}
	if f == nil {
		if d.strict {
			d.note(errors.New("json: unknown field " + strconv.Quote(name)))
		}
		return nil, nil
	}
	of := t
	for i, n := range f.way {
		if shape(of) == pointerKind {
			x := load(p, of)
			if isNil(x) {
				x = fresh(of, 0)
				store(p, of, x)
			}
			p, of = placeOf(x), part(of, -1)
		}
		if i < len(f.way)-1 {
			d.path = append(d.path, strings.TrimPrefix(fieldName(of, n), "."))
		}
		p, of = placeIn(p, of, n), part(of, n)
	}
	d.in, d.path = kindOf(t).Name(), append(d.path, f.name)
	return p, f
}

func (d *decoder) members(p *byte, t, kind int) error {
	if kind == mapKind && isNil(load(p, t)) {
		store(p, t, fresh(t, 0))
	}
	in, depth := d.in, len(d.path)
	d.i = skip(d.s, d.i+1)
	for d.s[d.i] != '}' {
		from := d.i
		item := d.skip()
		name, _ := unquoted(item)
		d.i = skip(d.s, d.i) + 1
		var err error
		if kind == mapKind {
			of := part(t, -1)
			place := newPlace(of)
			if err = d.value(place, of); err == nil {
				var key any
				if key, err = d.key(item, name, part(t, -2), from); key != nil {
					put(load(p, t), key, load(place, of))
				}
			}
		} else if place, f := d.field(p, t, name); f != nil && f.quoted {
			err = d.destring(place, f.t)
		} else if f != nil {
			err = d.value(place, f.t)
		} else {
			d.skip()
		}
		if err != nil {
			return err
		}
		d.in, d.path = in, d.path[:depth]
		if d.i = skip(d.s, d.i); d.s[d.i] == ',' {
			d.i = skip(d.s, d.i+1)
		}
	}
	d.i++
	return nil
}

// destring reads a value that stands in a text.
func (d *decoder) destring(p *byte, t int) error {
	item := d.skip()
	if item == "null" {
		return d.literal(item, p, t, false)
	}
	text, ok := unquoted(item)
	if !ok {
		d.note(errors.New("json: invalid use of ,string struct tag, trying to unmarshal unquoted value into " + typeName(t)))
		return nil
	}
	return d.literal(text, p, t, true)
}

// free reads a value for a variable that takes any.
func (d *decoder) free() any {
	d.i = skip(d.s, d.i)
	switch d.s[d.i] {
	case '[':
		all := []any{}
		for d.i = skip(d.s, d.i+1); d.s[d.i] != ']'; {
			all = append(all, d.free())
			if d.i = skip(d.s, d.i); d.s[d.i] == ',' {
				d.i++
			}
		}
		d.i++
		return all
	case '{':
		all := map[string]any{}
		for d.i = skip(d.s, d.i+1); d.s[d.i] != '}'; {
			name, _ := unquoted(d.skip())
			d.i = skip(d.s, d.i) + 1
			all[name] = d.free()
			if d.i = skip(d.s, d.i); d.s[d.i] == ',' {
				d.i = skip(d.s, d.i+1)
			}
		}
		d.i++
		return all
	}
	x, err := d.plain(d.skip())
	if err != nil {
		d.note(err)
	}
	return x
}

func (d *decoder) unmarshal(v any) error {
	if v == nil {
		return &InvalidUnmarshalError{}
	}
	if shape(typeOf(v)) != pointerKind || isNil(v) {
		return &InvalidUnmarshalError{reflect.TypeOf(v)}
	}
	if err := d.value(placeOf(v), part(typeOf(v), -1)); err != nil {
		return d.placed(err)
	}
	return d.first
}

func Unmarshal(data []byte, v any) error {
	d := &decoder{s: string(data)}
	if err := check(d.s); err != nil {
		return err
	}
	return d.unmarshal(v)
}
