package json

import (
	"reflect"
	"strings"
)

func typeOf(x any) int
func typeName(t int) string
func shape(t int) int
func part(t, n int) int
func fieldName(t, n int) string
func fieldTag(t, n int) string
func count(x any) int
func at(x any, n int) any
func keys(m any) []any
func put(m, key, value any)
func plain(x any) any
func typed(t int, x any) any
func fresh(t, n int) any
func isNil(x any) bool
func address(x any) int
func inCase(text string, upper bool) string

// Values stand at places, which types say how to read.
func placeOf(x any) *byte
func newPlace(t int) *byte
func placeIn(p *byte, t, n int) *byte
func load(p *byte, t int) any
func store(p *byte, t int, x any)
func pointerAt(p *byte, t int) any
func resize(p *byte, t, n int)

const (
	boolKind      = 1
	intKind       = 2
	uintKind      = 7
	uint8Kind     = 8
	uintptrKind   = 12
	float32Kind   = 13
	float64Kind   = 14
	arrayKind     = 17
	interfaceKind = 20
	mapKind       = 21
	pointerKind   = 22
	sliceKind     = 23
	stringKind    = 24
	structKind    = 25
)

func kindOf(t int) reflect.Type { return reflect.TypeOf(fresh(t, 0)) }

// field is one of a struct, or of what is embedded in it.
type field struct {
	name   string
	head   string
	tagged bool
	way    []int
	t      int
	empty  bool
	zero   bool
	quoted bool
}

type fields struct {
	list   []*field
	exact  map[string]*field
	folded map[string]*field
}

func isName(s string) bool {
	for _, r := range s {
		if !strings.ContainsRune("!#$%&()*+-./:;<=>?@[]^_{|}~ ", r) && (r < 0x80 && !(r|0x20 >= 'a' && r|0x20 <= 'z' || r >= '0' && r <= '9')) {
			return false
		}
	}
	return s != ""
}

func fold(name string) string { return inCase(inCase(name, true), false) }

// before says whether a field stands before another one.
func (f *field) before(g *field) bool {
	for i, n := range f.way {
		if i >= len(g.way) || n != g.way[i] {
			return i < len(g.way) && n < g.way[i]
		}
	}
	return len(f.way) < len(g.way)
}

var known = map[int]*fields{}

// read looks at one field: what it says of itself, or the struct that is embedded.
func read(t, i int, way []int) (f *field, embedded int) {
	name, of := fieldName(t, i), part(t, i)
	inside := name[0] == '.'
	if inside {
		name = name[1:]
	}
	if shape(of) == pointerKind && part(of, -5) == 0 {
		of = part(of, -1)
	}
	open := name[0] >= 'A' && name[0] <= 'Z'
	if !open && (!inside || shape(of) != structKind) {
		return nil, -1
	}
	tag := reflect.StructTag(fieldTag(t, i)).Get("json")
	if tag == "-" {
		return nil, -1
	}
	options := strings.Split(tag, ",")
	own := isName(options[0])
	if inside && !own && shape(of) == structKind {
		return nil, of
	}
	f = &field{name: name, tagged: own, way: append(append([]int{}, way...), i), t: part(t, i)}
	if own {
		f.name = options[0]
	}
	f.head = `"` + escaped(f.name) + `":`
	for _, option := range options[1:] {
		f.empty = f.empty || option == "omitempty"
		f.zero = f.zero || option == "omitzero"
		kind := shape(of)
		f.quoted = f.quoted || option == "string" && (kind <= float64Kind || kind == stringKind)
	}
	return f, -1
}

// fieldsOf are the fields that a struct has in JSON, in their order. Of one name, the one that
// stands least deep counts, then the one with a tag; if there are two, none.
func fieldsOf(t int) *fields {
	if all := known[t]; all != nil {
		return all
	}
	type level struct {
		t   int
		way []int
	}
	var found []*field
	seen := map[int]bool{}
	for now := []level{{t, nil}}; len(now) > 0; {
		var next []level
		times := map[int]int{}
		for _, it := range now {
			times[it.t]++
		}
		for _, it := range now {
			if seen[it.t] {
				continue
			}
			seen[it.t] = true
			for i := 0; i < part(it.t, -3); i++ {
				f, embedded := read(it.t, i, it.way)
				if embedded >= 0 {
					next = append(next, level{embedded, append(append([]int{}, it.way...), i)})
				}
				for n := 0; f != nil && n < min(times[it.t], 2); n++ {
					found = append(found, f)
				}
			}
		}
		now = next
	}
	all := &fields{exact: map[string]*field{}, folded: map[string]*field{}}
	for i, f := range found {
		hidden := false
		for j, g := range found {
			if i != j && f.name == g.name && (len(g.way) < len(f.way) || len(g.way) == len(f.way) && (g.tagged || !f.tagged)) {
				hidden = true
			}
		}
		if hidden {
			continue
		}
		all.list = append(all.list, f)
		for n := len(all.list) - 1; n > 0 && f.before(all.list[n-1]); n-- {
			all.list[n-1], all.list[n] = f, all.list[n-1]
		}
	}
	for _, f := range all.list {
		all.exact[f.name] = f
		if name := fold(f.name); all.folded[name] == nil {
			all.folded[name] = f
		}
	}
	known[t] = all
	return all
}
