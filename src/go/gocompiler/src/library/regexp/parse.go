package regexp

import (
	"strconv"
	"strings"
	"unicode"
)

// What a step of a program does.
const (
	opRune  = iota // one character of a class
	opSplit        // on at both, the first one preferred
	opJump
	opSave // notes the place in a group
	opLook // goes on where the place is right
	opMatch
)

type step struct {
	op   int
	x, y int
	set  *set
	look byte
}

// set is a class of characters, in pairs.
type set struct {
	pairs []rune
	not   bool
}

func (s *set) has(r rune) bool {
	in := false
	for i := 0; i < len(s.pairs) && !in; i += 2 {
		in = r >= s.pairs[i] && r <= s.pairs[i+1]
	}
	return in != s.not
}

type Error struct {
	Code string
	Expr string
}

func (e *Error) Error() string { return "error parsing regexp: " + e.Code + ": `" + e.Expr + "`" }

// node is a part of a pattern: what it is, and its parts.
type node struct {
	kind  byte
	set   *set
	look  byte
	parts []*node
	min   int
	max   int
	lazy  bool
	group int
}

const (
	isSet    = 's'
	isLook   = 'l'
	isRow    = 'r'
	isChoice = 'c'
	isRepeat = '*'
	isGroup  = '('
)

// parser reads a pattern; flags are i, m, s, U.
type parser struct {
	whole string
	s     string
	flags string
	names []string
	depth int
}

func (p *parser) fail(code, expr string) { panic(&Error{code, expr}) }

func (p *parser) on(flag string) bool { return strings.Contains(p.flags, flag) }

func (p *parser) next() rune {
	for i, r := range p.s {
		if i == 0 {
			p.s = p.s[len(string(r)):]
			return r
		}
	}
	return -1
}

func (p *parser) take(text string) bool {
	rest, ok := strings.CutPrefix(p.s, text)
	if ok {
		p.s = rest
	}
	return ok
}

func (p *parser) one(r rune) *node {
	pairs := []rune{r, r}
	if p.on("i") {
		pairs = folded(pairs)
	}
	return &node{kind: isSet, set: &set{pairs: pairs}}
}

// folded has letters in both cases; of long rows only the Latin ones.
func folded(pairs []rune) []rune {
	all := append([]rune{}, pairs...)
	for i := 0; i < len(pairs); i += 2 {
		lo, hi := pairs[i], pairs[i+1]
		if lo == hi {
			up, low := unicode.ToUpper(lo), unicode.ToLower(lo)
			all = append(all, up, up, low, low)
			continue
		}
		for _, shift := range []rune{32, -32} {
			from, to := rune('A'), rune('Z')
			if shift < 0 {
				from, to = 'a', 'z'
			}
			if from, to = max(lo, from), min(hi, to); from <= to {
				all = append(all, from+shift, to+shift)
			}
		}
	}
	return all
}

func (p *parser) choice() *node {
	flags := p.flags
	all := []*node{p.row()}
	for p.take("|") {
		all = append(all, p.row())
	}
	p.flags = flags
	if len(all) == 1 {
		return all[0]
	}
	return &node{kind: isChoice, parts: all}
}

func (p *parser) row() *node {
	row := &node{kind: isRow}
	for p.s != "" && p.s[0] != '|' && p.s[0] != ')' {
		if part := p.atom(); part != nil {
			row.parts = append(row.parts, p.repeats(part))
		}
	}
	return row
}

// bounds takes {n}, {n,} or {n,m}; else a brace is one.
func (p *parser) bounds() (min, max int, ok bool) {
	inside, rest, found := strings.Cut(p.s[1:], "}")
	low, high, comma := strings.Cut(inside, ",")
	min, err := strconv.Atoi(low)
	if !found || err != nil || low[0] < '0' {
		return 0, 0, false
	}
	max = min
	if comma {
		max = -1
		if high != "" {
			if max, err = strconv.Atoi(high); err != nil {
				return 0, 0, false
			}
		}
	}
	if min > 1000 || max > 1000 || max >= 0 && min > max {
		p.fail("invalid repeat count", "{"+inside+"}")
	}
	p.s = rest
	return min, max, true
}

func (p *parser) repeats(part *node) *node {
	for last := ""; p.s != ""; {
		at, min, max := p.s, 0, -1
		switch p.s[0] {
		case '*':
		case '+':
			min = 1
		case '?':
			max = 1
		case '{':
			var ok bool
			if min, max, ok = p.bounds(); !ok {
				return part
			}
		default:
			return part
		}
		if at[0] != '{' {
			p.s = p.s[1:]
		}
		lazy := p.take("?")
		if last != "" {
			p.fail("invalid nested repetition operator", last[:len(last)-len(p.s)])
		}
		last = at
		part = &node{kind: isRepeat, parts: []*node{part}, min: min, max: max, lazy: lazy != p.on("U")}
	}
	return part
}

func (p *parser) atom() *node {
	switch at, r := p.s, p.next(); r {
	case '(':
		return p.group(at)
	case '[':
		return &node{kind: isSet, set: p.class(at)}
	case '.':
		if p.on("s") {
			return &node{kind: isSet, set: &set{not: true}}
		}
		return &node{kind: isSet, set: &set{pairs: []rune{'\n', '\n'}, not: true}}
	case '^', '$':
		look := map[rune]byte{'^': 'A', '$': 'z'}[r]
		if p.on("m") {
			look = byte(r)
		}
		return &node{kind: isLook, look: look}
	case '*', '+', '?':
		p.take("?")
		p.fail("missing argument to repetition operator", at[:len(at)-len(p.s)])
		return nil
	case '\\':
		return p.escape(at)
	default:
		return p.one(r)
	}
}

func (p *parser) group(at string) *node {
	name, group := "", -1
	switch {
	case p.take("?P<"), p.take("?<"):
		var found bool
		if name, p.s, found = strings.Cut(p.s, ">"); !found {
			p.fail("invalid named capture", at)
		}
		if name == "" || strings.Trim(strings.ToLower(name), "abcdefghijklmnopqrstuvwxyz0123456789_") != "" {
			p.fail("invalid named capture", at[:len(at)-len(p.s)])
		}
	case p.take("?"):
		flags, on := p.flags, true
		for {
			r := p.next()
			if r == ')' {
				return nil
			}
			if r == ':' {
				inside := p.closed()
				p.flags = flags
				return inside
			}
			if r == '-' && on {
				on = false
			} else if r < 0 || !strings.ContainsRune("imsU", r) {
				p.fail("invalid or unsupported Perl syntax", at[:len(at)-len(p.s)])
			} else if p.flags = strings.ReplaceAll(p.flags, string(r), ""); on {
				p.flags += string(r)
			}
		}
	}
	group = len(p.names)
	p.names = append(p.names, name)
	return &node{kind: isGroup, group: group, parts: []*node{p.closed()}}
}

func (p *parser) closed() *node {
	if p.depth++; p.depth > 1000 {
		p.fail("expression nests too deeply", p.whole)
	}
	inside := p.choice()
	if !p.take(")") {
		p.fail("missing closing )", p.whole)
	}
	p.depth--
	return inside
}
