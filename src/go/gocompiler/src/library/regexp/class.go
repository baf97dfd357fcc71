package regexp

import (
	"strconv"
	"strings"
	"unicode"
)

var words = map[string]string{"d": "09", "w": "09AZ__az", "s": "\t\n\f\r  ",
	"alnum": "09AZaz", "alpha": "AZaz", "ascii": "\x00\x7f", "blank": "\t\t  ", "cntrl": "\x00\x1f\x7f\x7f",
	"digit": "09", "graph": "!~", "lower": "az", "print": " ~", "punct": "!/:@[`{~", "space": "\t\r  ",
	"upper": "AZ", "word": "09AZ__az", "xdigit": "09AFaf"}

func inverted(pairs []rune) []rune {
	var all []rune
	from := rune(0)
	for from <= unicode.MaxRune {
		next, end := rune(unicode.MaxRune+1), from-1
		for i := 0; i < len(pairs); i += 2 {
			if pairs[i] <= from && pairs[i+1] >= from {
				end = max(end, pairs[i+1])
			} else if pairs[i] > from {
				next = min(next, pairs[i])
			}
		}
		if end >= from {
			from = end + 1
			continue
		}
		all = append(all, from, next-1)
		from = next
	}
	return all
}

// perl is a class by its letter, a capital for all others.
func perl(letter rune) ([]rune, bool) {
	low := strings.ToLower(string(letter))
	text, ok := words[low]
	if !ok || len(low) > 1 {
		return nil, false
	}
	if low != string(letter) {
		return inverted([]rune(text)), true
	}
	return []rune(text), true
}

func (p *parser) property(at string, not bool) []rune {
	name := string(p.next())
	if name == "{" {
		name, p.s, _ = strings.Cut(p.s, "}")
	}
	if name != "" && name[0] == '^' {
		name, not = name[1:], !not
	}
	tables := map[string]*unicode.RangeTable{"Han": unicode.Han, "Latin": unicode.Latin, "Hiragana": unicode.Hiragana,
		"Katakana": unicode.Katakana, "Hangul": unicode.Hangul, "Cyrillic": unicode.Cyrillic}
	var pairs []rune
	if table := tables[name]; table != nil {
		for _, it := range table.R16 {
			pairs = append(pairs, rune(it.Lo), rune(it.Hi))
		}
		for _, it := range table.R32 {
			pairs = append(pairs, rune(it.Lo), rune(it.Hi))
		}
	} else if is := map[string]func(rune) bool{"L": unicode.IsLetter, "Lu": unicode.IsUpper, "Ll": unicode.IsLower,
		"N": unicode.IsNumber, "Nd": unicode.IsDigit, "P": unicode.IsPunct, "S": unicode.IsSymbol}[name]; is != nil {
		for r := rune(0); r < 0x3400; r++ {
			if is(r) {
				if n := len(pairs); n > 0 && pairs[n-1] == r-1 {
					pairs[n-1] = r
				} else {
					pairs = append(pairs, r, r)
				}
			}
		}
		if name == "L" {
			pairs = append(pairs, 0x3400, 0x4dbf, 0x4e00, 0xa48c, 0xac00, 0xd7a3, 0xf900, 0xfaff, 0x20000, 0x323af)
		}
	} else {
		p.fail("invalid character class range", at[:len(at)-len(p.s)])
	}
	if not {
		return inverted(pairs)
	}
	return pairs
}

// character is what an escape stands for that is one.
func (p *parser) character(at string, r rune) rune {
	if at := strings.IndexRune("aftnrv", r); at >= 0 {
		return rune("\a\f\t\n\r\v"[at])
	}
	switch {
	case r == 'x':
		digits := ""
		if p.take("{") {
			digits, p.s, _ = strings.Cut(p.s, "}")
		} else {
			digits = p.s[:min(2, len(p.s))]
			p.s = p.s[len(digits):]
		}
		if n, err := strconv.ParseUint(digits, 16, 32); err == nil && n <= unicode.MaxRune {
			return rune(n)
		}
	case r >= '0' && r <= '7':
		if r != '0' && (p.s == "" || p.s[0] < '0' || p.s[0] > '7') {
			break
		}
		for n := 1; n < 3 && p.s != "" && p.s[0] >= '0' && p.s[0] <= '7'; n++ {
			r = (r-'0')*8 + '0' + rune(p.s[0]-'0')
			p.s = p.s[1:]
		}
		return r - '0'
	case r > 0 && r < 0x80 && !unicode.IsLetter(r) && !unicode.IsDigit(r):
		return r
	}
	if r < 0 {
		p.fail("trailing backslash at end of expression", "")
	}
	p.fail("invalid escape sequence", at[:len(at)-len(p.s)])
	return 0
}

func (p *parser) escape(at string) *node {
	r := p.next()
	if strings.ContainsRune("AzbB", r) && r > 0 {
		return &node{kind: isLook, look: byte(r)}
	}
	if r == 'Q' {
		text, rest, _ := strings.Cut(p.s, `\E`)
		p.s = rest
		row := &node{kind: isRow}
		for _, r := range text {
			row.parts = append(row.parts, p.one(r))
		}
		return row
	}
	pairs, ok := perl(r)
	if !ok && (r == 'p' || r == 'P') {
		pairs, ok = p.property(at, r == 'P'), true
	}
	if ok {
		return &node{kind: isSet, set: &set{pairs: pairs}}
	}
	return p.one(p.character(at, r))
}

// class reads what stands in brackets.
func (p *parser) class(at string) *set {
	s := &set{not: p.take("^")}
	for first := true; first || !strings.HasPrefix(p.s, "]"); first = false {
		if p.s == "" {
			p.fail("missing closing ]", at)
		}
		if p.take("[:") {
			name, rest, found := strings.Cut(p.s, ":]")
			not := strings.HasPrefix(name, "^")
			text, ok := words[strings.TrimPrefix(name, "^")]
			if !found || !ok || len(name) < 4 {
				p.fail("invalid character class range", "[:"+name+":]")
			}
			if p.s = rest; not {
				s.pairs = append(s.pairs, inverted([]rune(text))...)
			} else {
				s.pairs = append(s.pairs, []rune(text)...)
			}
			continue
		}
		from := p.s
		low := p.next()
		if low == '\\' {
			r := p.next()
			pairs, ok := perl(r)
			if r == 'p' || r == 'P' {
				pairs, ok = p.property(from, r == 'P'), true
			}
			if ok {
				s.pairs = append(s.pairs, pairs...)
				continue
			}
			low = p.character(from, r)
		}
		high := low
		if len(p.s) > 1 && p.s[0] == '-' && p.s[1] != ']' {
			p.s = p.s[1:]
			to := p.s
			if high = p.next(); high == '\\' {
				high = p.character(to, p.next())
			}
			if high < low {
				p.fail("invalid character class range", from[:len(from)-len(p.s)])
			}
		}
		s.pairs = append(s.pairs, low, high)
	}
	p.s = p.s[1:]
	if p.on("i") {
		s.pairs = folded(s.pairs)
	}
	return s
}
