// Package reflect: types, and values side by side.
package reflect

import "strconv"

func typeOf(x any) int
func typeName(t int) string
func shape(t int) int
func part(t, n int) int
func fieldName(t, n int) string
func fieldTag(t, n int) string

type Kind uint

const (
	Invalid Kind = iota
	Bool
	Int
	Int8
	Int16
	Int32
	Int64
	Uint
	Uint8
	Uint16
	Uint32
	Uint64
	Uintptr
	Float32
	Float64
	Complex64
	Complex128
	Array
	Chan
	Func
	Interface
	Map
	Pointer
	Slice
	String
	Struct
	UnsafePointer

	Ptr = Pointer
)

func (k Kind) String() string {
	return []string{"invalid", "bool", "int", "int8", "int16", "int32", "int64", "uint", "uint8",
		"uint16", "uint32", "uint64", "uintptr", "float32", "float64", "complex64", "complex128",
		"array", "chan", "func", "interface", "map", "ptr", "slice", "string", "struct"}[k]
}

type StructTag string

func (tag StructTag) Get(key string) string { value, _ := tag.Lookup(key); return value }

func (tag StructTag) Lookup(key string) (value string, ok bool) {
	rest := string(tag)
	for {
		for rest != "" && rest[0] == ' ' {
			rest = rest[1:]
		}
		colon := 0
		for colon < len(rest) && rest[colon] != ':' && rest[colon] != '"' && rest[colon] > ' ' {
			colon++
		}
		if colon == 0 || colon+1 >= len(rest) || rest[colon] != ':' || rest[colon+1] != '"' {
			return "", false
		}
		end := colon + 2
		for end < len(rest) && rest[end] != '"' {
			if rest[end] == '\\' {
				end++
			}
			end++
		}
		if end >= len(rest) {
			return "", false
		}
		if rest[:colon] == key {
			value, err := strconv.Unquote(rest[colon+1 : end+1])
			return value, err == nil
		}
		rest = rest[end+1:]
	}
}

type StructField struct {
	Name      string
	Type      Type
	Tag       StructTag
	Index     []int
	Anonymous bool
}

func (f StructField) IsExported() bool { return f.Name[0] >= 'A' && f.Name[0] <= 'Z' }

type Type interface {
	String() string
	Name() string
	Kind() Kind
	Elem() Type
	Key() Type
	Len() int
	NumField() int
	Field(i int) StructField
}

type rtype struct{ n int }

func TypeOf(i any) Type {
	if i == nil {
		return nil
	}
	return rtype{typeOf(i)}
}

func (t rtype) String() string { return typeName(t.n) }
func (t rtype) Kind() Kind     { return Kind(shape(t.n)) }
func (t rtype) Elem() Type     { return rtype{part(t.n, -1)} }
func (t rtype) Key() Type      { return rtype{part(t.n, -2)} }
func (t rtype) Len() int       { return part(t.n, -4) }
func (t rtype) NumField() int  { return part(t.n, -3) }

func (t rtype) Name() string {
	name := typeName(t.n)
	kind := t.Kind()
	if part(t.n, -5) == 0 && (kind == Invalid || kind >= Array && kind != String) {
		return ""
	}
	for i := 0; i < len(name); i++ {
		if name[i] == '.' {
			return name[i+1:]
		}
		if name[i] == '[' {
			break
		}
	}
	return name
}

func (t rtype) Field(i int) StructField {
	name := fieldName(t.n, i)
	embedded := name[0] == '.'
	if embedded {
		name = name[1:]
	}
	return StructField{name, rtype{part(t.n, i)}, StructTag(fieldTag(t.n, i)), []int{i}, embedded}
}
