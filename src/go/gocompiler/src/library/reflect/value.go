package reflect

func placeOf(x any) *byte
func newPlace(t int) *byte
func placeIn(p *byte, t, n int) *byte
func load(p *byte, t int) any
func store(p *byte, t int, x any)
func pointerAt(p *byte, t int) any
func plain(x any) any
func typed(t int, x any) any
func fits(x any, t int) bool

// Value is what stands at a place, or a value by itself; fmt knows its first three fields.
type Value struct {
	// n is the number of its type, and one more: without a type it is no value.
	n      int
	p      *byte
	v      any
	closed bool
}

type ValueError struct {
	Method string
	Kind   Kind
}

func (e *ValueError) Error() string {
	if e.Kind == Invalid {
		return "reflect: call of " + e.Method + " on zero Value"
	}
	return "reflect: call of " + e.Method + " on " + e.Kind.String() + " Value"
}

func ValueOf(i any) Value {
	if i == nil {
		return Value{}
	}
	return Value{n: typeOf(i) + 1, v: i}
}

func Zero(typ Type) Value {
	t := typ.(rtype).n
	return Value{n: t + 1, v: load(newPlace(t), t)}
}

func Indirect(v Value) Value {
	if v.Kind() != Pointer {
		return v
	}
	return v.Elem()
}

func (v Value) get() any {
	if v.p != nil {
		return load(v.p, v.n-1)
	}
	return v.v
}

// must is for who asks for what a value of this kind has not.
func (v Value) must(ok bool, method string) {
	if !ok || v.n == 0 {
		panic(&ValueError{"reflect.Value." + method, v.Kind()})
	}
}

func (v Value) is(first, last Kind) bool { return v.Kind() >= first && v.Kind() <= last }

func (v Value) Kind() Kind {
	if v.n == 0 {
		return Invalid
	}
	return Kind(shape(v.n - 1))
}

func (v Value) Type() Type {
	v.must(true, "Type")
	return rtype{v.n - 1}
}

func (v Value) IsValid() bool      { return v.n != 0 }
func (v Value) CanAddr() bool      { return v.p != nil }
func (v Value) CanSet() bool       { return v.p != nil && !v.closed }
func (v Value) CanInterface() bool { v.must(true, "CanInterface"); return !v.closed }
func (v Value) CanInt() bool       { return v.is(Int, Int64) }
func (v Value) CanUint() bool      { return v.is(Uint, Uintptr) }
func (v Value) CanFloat() bool     { return v.is(Float32, Float64) }
func (v Value) Comparable() bool   { return !v.is(Func, Func) && !v.is(Map, Map) && !v.is(Slice, Slice) }

func (v Value) Interface() any {
	v.must(true, "Interface")
	if v.closed {
		panic("reflect.Value.Interface: cannot return value obtained from unexported field or method")
	}
	return v.get()
}

func (v Value) Int() int64 {
	v.must(v.CanInt(), "Int")
	return plain(v.get()).(int64)
}

func (v Value) Uint() uint64 {
	v.must(v.CanUint(), "Uint")
	return uint64(plain(v.get()).(int64))
}

func (v Value) Float() float64 {
	v.must(v.CanFloat(), "Float")
	return plain(v.get()).(float64)
}

func (v Value) Bool() bool {
	v.must(v.Kind() == Bool, "Bool")
	return plain(v.get()).(bool)
}

func (v Value) Bytes() []byte {
	v.must(v.Kind() == Slice, "Bytes")
	return v.get().([]byte)
}

func (v Value) String() string {
	switch v.Kind() {
	case Invalid:
		return "<invalid Value>"
	case String:
		return plain(v.get()).(string)
	}
	return "<" + typeName(v.n-1) + " Value>"
}

func (v Value) IsNil() bool {
	v.must(v.is(Chan, Slice), "IsNil")
	return isNil(v.get())
}

func (v Value) IsZero() bool {
	v.must(true, "IsZero")
	return DeepEqual(v.get(), load(newPlace(v.n-1), v.n-1))
}

func (v Value) Len() int {
	v.must(v.is(Array, Chan) || v.is(Map, Map) || v.is(Slice, String), "Len")
	return count(v.get())
}

func (v Value) Elem() Value {
	v.must(v.is(Interface, Interface) || v.is(Pointer, Pointer), "Elem")
	x := v.get()
	if x == nil || isNil(x) {
		return Value{}
	}
	if v.Kind() == Interface {
		return Value{n: typeOf(x) + 1, v: x, closed: v.closed}
	}
	return Value{n: part(typeOf(x), -1) + 1, p: placeOf(x), closed: v.closed}
}

// in is the nth field or element.
func (v Value) in(t, n int, closed bool) Value {
	if v.p != nil {
		return Value{n: t + 1, p: placeIn(v.p, v.n-1, n), closed: closed}
	}
	return Value{n: t + 1, v: at(v.v, n), closed: closed}
}

func (v Value) NumField() int {
	v.must(v.Kind() == Struct, "NumField")
	return part(v.n-1, -3)
}

func (v Value) Field(i int) Value {
	if i < 0 || i >= v.NumField() {
		panic("reflect: Field index out of range")
	}
	return v.in(part(v.n-1, i), i, v.closed || !v.Type().Field(i).IsExported())
}

func (v Value) FieldByName(name string) Value {
	for i := 0; i < v.NumField(); i++ {
		if v.Type().Field(i).Name == name {
			return v.Field(i)
		}
	}
	for i := 0; i < v.NumField(); i++ {
		if f := Indirect(v.Field(i)); v.Type().Field(i).Anonymous && f.Kind() == Struct {
			if f = f.FieldByName(name); f.IsValid() {
				return f
			}
		}
	}
	return Value{}
}

func (v Value) Index(i int) Value {
	v.must(v.is(Array, Array) || v.is(Slice, String), "Index")
	if i < 0 || i >= v.Len() {
		panic("reflect: " + v.Kind().String() + " index out of range")
	}
	if v.Kind() == String {
		return ValueOf(v.String()[i])
	}
	if v.Kind() == Slice && v.p == nil {
		v.p = newPlace(v.n - 1)
		store(v.p, v.n-1, v.v)
	}
	return v.in(part(v.n-1, -1), i, v.closed)
}

func (v Value) MapKeys() []Value {
	v.must(v.Kind() == Map, "MapKeys")
	all := []Value{}
	for _, key := range keys(v.get()) {
		all = append(all, Value{n: part(v.n-1, -2) + 1, v: key, closed: v.closed})
	}
	return all
}

func (v Value) MapIndex(key Value) Value {
	v.must(v.Kind() == Map, "MapIndex")
	for i, own := range keys(v.get()) {
		if own == key.get() {
			return Value{n: part(v.n-1, -1) + 1, v: at(v.get(), i), closed: v.closed}
		}
	}
	return Value{}
}

type MapIter struct {
	of   Value
	keys []Value
	i    int
}

func (v Value) MapRange() *MapIter { return &MapIter{v, v.MapKeys(), -1} }
func (m *MapIter) Next() bool      { m.i++; return m.i < len(m.keys) }
func (m *MapIter) Key() Value      { return m.keys[m.i] }
func (m *MapIter) Value() Value    { return m.of.MapIndex(m.keys[m.i]) }
func (v Value) Addr() Value        { v.must(v.p != nil, "Addr"); return ValueOf(pointerAt(v.p, v.n-1)) }
func (v Value) SetInt(x int64)     { v.put(x, v.CanInt(), "SetInt") }
func (v Value) SetUint(x uint64)   { v.put(int64(x), v.CanUint(), "SetUint") }
func (v Value) SetFloat(x float64) { v.put(x, v.CanFloat(), "SetFloat") }
func (v Value) SetString(x string) { v.put(x, v.Kind() == String, "SetString") }
func (v Value) SetBool(x bool)     { v.put(x, v.Kind() == Bool, "SetBool") }

// put writes what has the right shape by now.
func (v Value) put(x any, ok bool, method string) {
	v.must(ok, method)
	if v.closed {
		panic("reflect: reflect.Value." + method + " using value obtained using unexported field")
	}
	if v.p == nil {
		panic("reflect: reflect.Value." + method + " using unaddressable value")
	}
	switch v.Kind() {
	case Interface:
	case Int8, Uint8:
		x = typed(v.n-1, int64(int8(x.(int64))))
	default:
		x = typed(v.n-1, x)
	}
	store(v.p, v.n-1, x)
}

func (v Value) Set(x Value) {
	if x.n != v.n && !fits(x.get(), v.n-1) {
		panic("reflect.Set: value of type " + typeName(x.n-1) + " is not assignable to type " + typeName(v.n-1))
	}
	v.put(x.get(), true, "Set")
}
