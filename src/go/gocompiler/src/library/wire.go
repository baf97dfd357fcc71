// Package wire turns messages into bytes and text, and bytes into messages.
package wire

import "strconv"

func typeOf(x any) int
func shape(t int) int
func part(t, n int) int
func fieldName(t, n int) string
func fieldTag(t, n int) string
func count(x any) int
func at(x any, n int) any
func set(pointer any, n int, x any)
func pointed(x any) any
func plain(x any) any
func typed(t int, x any) any
func fresh(t, n int) any
func isNil(x any) bool

const (
	boolKind      = 1
	uint8Kind     = 8
	uintptrKind   = 12
	interfaceKind = 20
	pointerKind   = 22
	sliceKind     = 23
	stringKind    = 24
	structKind    = 25
)

// tag is a field's number and name; zero if it isn't sent.
func tag(t, n int) (number int, name string) {
	text := fieldTag(t, n)
	if len(text) < 5 || text[:4] != `pb:"` {
		return 0, ""
	}
	i := 4
	for ; text[i] >= '0' && text[i] <= '9'; i++ {
		number = number*10 + int(text[i]-'0')
	}
	from := i + 1
	if text[i] == '"' {
		// json:"name,omitempty"
		from = i + 8
	}
	to := from
	for to < len(text) && text[to] != ',' && text[to] != '"' {
		to++
	}
	return number, text[from:to]
}

func varint(out []byte, n uint64) []byte {
	for n >= 0x80 {
		out = append(out, byte(n)|0x80)
		n >>= 7
	}
	return append(out, byte(n))
}

func bytesOf(v any) []byte {
	switch v := v.(type) {
	case []byte:
		return v
	}
	return []byte(plain(v).(string))
}

// MessageState is what the messages of 3.7 begin with; none of them can be compared.
type MessageState struct {
	NoUnkeyedLiterals struct{}
	DoNotCompare      [0]func()
	DoNotCopy         [0]struct{}
	atomicMessageInfo *int
}

var known = MessageState{atomicMessageInfo: new(int)}

func isBytes(t int) bool { return shape(t) == sliceKind && shape(part(t, -1)) == uint8Kind }

func whole(v any) uint64 {
	if b, ok := plain(v).(bool); ok {
		if b {
			return 1
		}
		return 0
	}
	return uint64(plain(v).(int64))
}

func one(out []byte, number int, t int, v any) []byte {
	switch {
	case shape(t) == pointerKind:
		inside := Marshal(v)
		out = varint(out, uint64(number)<<3|2)
		return append(varint(out, uint64(len(inside))), inside...)
	case shape(t) == stringKind || isBytes(t):
		inside := bytesOf(v)
		out = varint(out, uint64(number)<<3|2)
		return append(varint(out, uint64(len(inside))), inside...)
	}
	return varint(varint(out, uint64(number)<<3), whole(v))
}

func empty(t int, v any) bool {
	switch {
	case v == nil || isNil(v):
		return true
	case shape(t) == stringKind || isBytes(t):
		return len(bytesOf(v)) == 0
	case shape(t) == pointerKind:
		return false
	}
	return whole(v) == 0
}

func fields(out []byte, v any, all bool) []byte {
	t := typeOf(v)
	for i := 0; i < part(t, -3); i++ {
		field, value := part(t, i), at(v, i)
		if shape(field) == interfaceKind {
			if value != nil {
				// The member of a union is sent even if it is zero.
				out = fields(out, pointed(value), true)
			}
			continue
		}
		number, _ := tag(t, i)
		if number == 0 {
			continue
		}
		if shape(field) == sliceKind && !isBytes(field) {
			element := part(field, -1)
			if kind := shape(element); kind <= uintptrKind && count(value) > 0 {
				var inside []byte
				for n := 0; n < count(value); n++ {
					inside = varint(inside, whole(at(value, n)))
				}
				out = append(varint(varint(out, uint64(number)<<3|2), uint64(len(inside))), inside...)
				continue
			}
			for n := 0; n < count(value); n++ {
				out = one(out, number, element, at(value, n))
			}
			continue
		}
		if all || !empty(field, value) {
			out = one(out, number, field, value)
		}
	}
	return out
}

// Marshal writes the message that a pointer points to.
func Marshal(m any) []byte { return fields(nil, pointed(m), false) }

func read(data []byte) (uint64, []byte) {
	var n uint64
	for i, b := range data {
		n |= uint64(b&0x7f) << uint(7*i)
		if b < 0x80 {
			return n, data[i+1:]
		}
	}
	return n, nil
}

func value(t int, n uint64, inside []byte) any {
	switch {
	case shape(t) == pointerKind:
		m := fresh(t, 0)
		Unmarshal(inside, m)
		return m
	case shape(t) == stringKind:
		return typed(t, string(inside))
	case isBytes(t):
		return inside
	case shape(t) == boolKind:
		return n != 0
	}
	return typed(t, int64(n))
}

// Unmarshal reads a message to where a pointer points.
func Unmarshal(data []byte, m any) {
	t := part(typeOf(m), -1)
	if part(t, -3) > 0 && part(t, 0) == typeOf(known) {
		set(m, 0, known)
	}
	lists := map[int][]any{}
	for len(data) > 0 {
		var head, n uint64
		var inside []byte
		head, data = read(data)
		n, data = read(data)
		if head&7 == 2 {
			inside, data = data[:n], data[n:]
		}
		if union, ok := m.(interface{ Choose(n int) any }); ok {
			Unmarshal(inside, union.Choose(int(head>>3)))
			continue
		}
		for i := 0; i < part(t, -3); i++ {
			if number, _ := tag(t, i); number != int(head>>3) {
				continue
			}
			field := part(t, i)
			if shape(field) == sliceKind && !isBytes(field) {
				lists[i] = append(lists[i], value(part(field, -1), n, inside))
			} else {
				set(m, i, value(field, n, inside))
			}
			break
		}
	}
	for i, all := range lists {
		slice := fresh(part(t, i), len(all))
		for n, it := range all {
			set(slice, n, it)
		}
		set(m, i, slice)
	}
}

// quoted writes a text as messages do; those of 3.7 leave letters of all languages as they are.
func quoted(s string, newer bool) string {
	text := `"`
	for i, r := range s {
		c, width := s[i], len(string(r))
		if r == 0xfffd && (i+3 > len(s) || s[i:i+3] != "\ufffd") {
			width = 1
		}
		switch {
		case c == '\n':
			text += `\n`
		case c == '\r':
			text += `\r`
		case c == '\t':
			text += `\t`
		case c == '"' || c == '\\':
			text += `\` + string([]byte{c})
		case c >= 0x20 && c < 0x7f:
			text += string([]byte{c})
		case !newer:
			for _, b := range []byte(s[i : i+width]) {
				text += `\` + string([]byte{'0' + b>>6, '0' + b>>3&7, '0' + b&7})
			}
		case width == 1:
			text += `\x` + string("0123456789abcdef"[c>>4]) + string("0123456789abcdef"[c&15])
		default:
			text += string(r)
		}
	}
	return text + `"`
}

func shown(name string, t int, v any, newer bool) string {
	switch {
	case shape(t) == pointerKind && newer:
		return name + ":{" + line(pointed(v)) + "} "
	case shape(t) == pointerKind:
		return name + ":<" + text(pointed(v), false, false) + "> "
	case shape(t) == stringKind || isBytes(t):
		return name + ":" + quoted(string(bytesOf(v)), newer) + " "
	case shape(t) == boolKind:
		return name + ":" + strconv.FormatBool(plain(v).(bool)) + " "
	}
	if s, ok := v.(interface{ String() string }); ok {
		return name + ":" + s.String() + " "
	}
	if shape(t) > 6 {
		return name + ":" + strconv.FormatUint(whole(v), 10) + " "
	}
	return name + ":" + strconv.FormatInt(int64(whole(v)), 10) + " "
}

func text(v any, all, newer bool) string {
	out := ""
	t := typeOf(v)
	for i := 0; i < part(t, -3); i++ {
		field, value := part(t, i), at(v, i)
		if shape(field) == interfaceKind {
			if value != nil {
				out += text(pointed(value), true, newer)
			}
			continue
		}
		number, name := tag(t, i)
		if number == 0 {
			continue
		}
		if shape(field) == sliceKind && !isBytes(field) {
			for n := 0; n < count(value); n++ {
				out += shown(name, part(field, -1), at(value, n), newer)
			}
		} else if all || !empty(field, value) {
			out += shown(name, field, value, newer)
		}
	}
	return out
}

// Text is a message on one line, as 3.5 has it.
func Text(m any) string {
	if isNil(m) {
		return "<nil>"
	}
	return text(pointed(m), false, false)
}

func line(v any) string {
	out := text(v, false, true)
	if out == "" {
		return out
	}
	return out[:len(out)-1]
}

// Format is the same as 3.7 has it.
func Format(m any) string {
	if isNil(m) {
		return "<nil>"
	}
	return line(pointed(m))
}
