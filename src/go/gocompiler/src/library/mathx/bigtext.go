package big

import (
	"fmt"
	"strings"
)

const digits = "0123456789abcdefghijklmnopqrstuvwxyz"

func (x *Int) Text(base int) string {
	if x == nil {
		return "<nil>"
	}
	// So many digits fit into one of ours.
	step, count := uint32(base), 1
	for uint64(step)*uint64(base) < 1<<32 {
		step, count = step*uint32(base), count+1
	}
	text, rest := []byte{}, x.abs
	for len(rest) > 0 {
		var part uint32
		rest, part = short(rest, step)
		for i := 0; i < count && (part > 0 || len(rest) > 0); i++ {
			text = append(text, digits[part%uint32(base)])
			part /= uint32(base)
		}
	}
	if len(text) == 0 {
		return "0"
	}
	if x.neg {
		text = append(text, '-')
	}
	for i, j := 0, len(text)-1; i < j; i, j = i+1, j-1 {
		text[i], text[j] = text[j], text[i]
	}
	return string(text)
}

func (x *Int) String() string { return x.Text(10) }

func (x *Int) Format(s fmt.State, ch rune) {
	base, head := 10, ""
	switch ch {
	case 'b':
		base, head = 2, "0b"
	case 'o':
		base, head = 8, "0"
	case 'x', 'X':
		base, head = 16, "0x"
	case 'd', 's', 'v':
	default:
		fmt.Fprintf(s, "%%!%c(big.Int=%s)", ch, x.String())
		return
	}
	text, sign := strings.CutPrefix(x.Text(base), "-")
	before := map[bool]string{true: "-"}[sign]
	if !sign && s.Flag('+') {
		before = "+"
	}
	if s.Flag('#') {
		before += head
	}
	if ch == 'X' {
		before, text = strings.ToUpper(before), strings.ToUpper(text)
	}
	wide, _ := s.Width()
	idle := max(wide-len(before)-len(text), 0)
	switch {
	case s.Flag('-'):
		text += strings.Repeat(" ", idle)
	case s.Flag('0'):
		before += strings.Repeat("0", idle)
	default:
		before = strings.Repeat(" ", idle) + before
	}
	fmt.Fprint(s, before+text)
}

func (z *Int) SetString(s string, base int) (*Int, bool) {
	s, neg := strings.CutPrefix(s, "-")
	s = strings.ToLower(strings.TrimPrefix(s, "+"))
	if base == 0 {
		base = 10
		for head, own := range map[string]int{"0x": 16, "0b": 2, "0o": 8} {
			if strings.HasPrefix(s, head) {
				s, base = s[2:], own
			}
		}
	}
	abs := []uint32{}
	for i := 0; i < len(s); i++ {
		n := strings.IndexByte(digits[:base], s[i])
		if n < 0 {
			return nil, false
		}
		abs = plus(times(abs, of(uint64(base))), of(uint64(n)))
	}
	if s == "" {
		return nil, false
	}
	return z.set(abs, neg), true
}

func (x *Int) MarshalText() ([]byte, error) { return []byte(x.String()), nil }
func (x *Int) MarshalJSON() ([]byte, error) { return []byte(x.String()), nil }
