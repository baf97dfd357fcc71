// Package fmt prints values.
package fmt

import "strings"

func write(errors bool, text string)
func typeOf(x any) int
func typeName(t int) string
func shape(t int) int
func part(t, n int) int
func fieldName(t, n int) string
func count(x any) int
func at(x any, n int) any
func keys(m any) []any
func pointed(x any) any
func plain(x any) any
func address(x any) int
func isNil(x any) bool
func load(p *byte, t int) any

const (
	boolKind      = 1
	intKind       = 2
	int64Kind     = 6
	uintKind      = 7
	uint8Kind     = 8
	uintptrKind   = 12
	float32Kind   = 13
	float64Kind   = 14
	arrayKind     = 17
	chanKind      = 18
	funcKind      = 19
	interfaceKind = 20
	mapKind       = 21
	pointerKind   = 22
	sliceKind     = 23
	stringKind    = 24
	structKind    = 25
)

type Stringer interface{ String() string }

type GoStringer interface{ GoString() string }

type State interface {
	Write(b []byte) (n int, err error)
	Width() (wid int, ok bool)
	Precision() (prec int, ok bool)
	Flag(c int) bool
}

type Formatter interface{ Format(f State, verb rune) }

type printer struct {
	out                             []string
	wid, prec                       int
	hasWid, hasPrec                 bool
	plus, minus, sharp, space, zero bool
	plusV, sharpV, reordered        bool
	wrapped                         []error
}

func (p *printer) Write(b []byte) (int, error) { p.add(string(b)); return len(b), nil }
func (p *printer) Width() (int, bool)          { return p.wid, p.hasWid }
func (p *printer) Precision() (int, bool)      { return p.prec, p.hasPrec }
func (p *printer) Flag(c int) bool {
	switch c {
	case '-':
		return p.minus
	case '+':
		return p.plus || p.plusV
	case '#':
		return p.sharp || p.sharpV
	case ' ':
		return p.space
	case '0':
		return p.zero
	}
	return false
}

func (p *printer) add(s string) { p.out = append(p.out, s) }

func (p *printer) text() string {
	return join(p.out)
}

func join(all []string) string {
	// Halves are joined: no text is copied often.
	switch len(all) {
	case 0:
		return ""
	case 1:
		return all[0]
	}
	half := len(all) / 2
	return join(all[:half]) + join(all[half:])
}

func letters(s string) int {
	n := 0
	for range s {
		n++
	}
	return n
}

func repeat(s string, n int) string { return strings.Repeat(s, max(n, 0)) }

func (p *printer) pad(s string) {
	n := p.wid - letters(s)
	if !p.hasWid || n <= 0 {
		p.add(s)
	} else if p.minus {
		p.add(s + repeat(" ", n))
	} else if p.zero {
		p.add(repeat("0", n) + s)
	} else {
		p.add(repeat(" ", n) + s)
	}
}

func (p *printer) clear() {
	p.wid, p.prec = 0, 0
	p.hasWid, p.hasPrec = false, false
	p.plus, p.minus, p.sharp, p.space, p.zero = false, false, false, false, false
	p.plusV, p.sharpV = false, false
}

func (p *printer) bad(verb rune, arg any) {
	p.add("%!" + string(verb) + "(")
	if arg == nil {
		p.add("<nil>")
	} else {
		p.add(typeName(typeOf(arg)) + "=")
		p.value(arg, 'v', 0, true)
	}
	p.add(")")
}
