package strings

func Clone(s string) string { return s }

func Join(elems []string, sep string) string {
	var b Builder
	for i, s := range elems {
		if i > 0 {
			b.add(sep)
		}
		b.add(s)
	}
	return b.String()
}

func Repeat(s string, count int) string {
	if count < 0 {
		panic("strings: negative Repeat count")
	}
	text := ""
	for ; count > 0; count >>= 1 {
		if count&1 == 1 {
			text += s
		}
		if count > 1 {
			s += s
		}
	}
	return text
}

func Replace(s, old, new string, n int) string {
	if old == new || n == 0 {
		return s
	}
	var b Builder
	if old == "" {
		for _, r := range s {
			if n != 0 {
				b.add(new)
				n--
			}
			b.add(string(r))
		}
		if n != 0 {
			b.add(new)
		}
		return b.String()
	}
	for n != 0 {
		i := find(s, old, false)
		if i < 0 {
			break
		}
		b.add(s[:i])
		b.add(new)
		s = s[i+len(old):]
		n--
	}
	b.add(s)
	return b.String()
}

func ReplaceAll(s, old, new string) string { return Replace(s, old, new, -1) }

func Map(mapping func(rune) rune, s string) string {
	var b Builder
	for _, r := range s {
		if r = mapping(r); r >= 0 {
			b.add(string(r))
		}
	}
	return b.String()
}

func ToUpper(s string) string { return inCase(s, true) }
func ToLower(s string) string { return inCase(s, false) }
func ToTitle(s string) string { return inCase(s, true) }

func Title(s string) string {
	before := ' '
	return Map(func(r rune) rune {
		first := before < 0x80 && before != '_' && class(before)&3 == 0 || isSpace(before)
		before = r
		if first {
			for _, r := range inCase(string(r), true) {
				return r
			}
		}
		return r
	}, s)
}

func ToValidUTF8(s, replacement string) string {
	text, wrong := "", false
	for i, r := range s {
		if r != 0xfffd || i+3 <= len(s) && s[i:i+3] == "\uFFFD" {
			text += string(r)
			wrong = false
		} else if !wrong {
			text += replacement
			wrong = true
		}
	}
	return text
}

func TrimLeftFunc(s string, f func(rune) bool) string {
	for i, r := range s {
		if !f(r) {
			return s[i:]
		}
	}
	return ""
}

func TrimRightFunc(s string, f func(rune) bool) string {
	for end := len(s); end > 0; {
		from := end - 1
		for from > 0 && end-from < 4 && s[from]&0xc0 == 0x80 {
			from--
		}
		for _, r := range s[from:end] {
			if !f(r) {
				return s[:end]
			}
			break
		}
		end = from
	}
	return ""
}

func TrimFunc(s string, f func(rune) bool) string { return TrimRightFunc(TrimLeftFunc(s, f), f) }

func Trim(s, cutset string) string      { return TrimFunc(s, among(cutset)) }
func TrimLeft(s, cutset string) string  { return TrimLeftFunc(s, among(cutset)) }
func TrimRight(s, cutset string) string { return TrimRightFunc(s, among(cutset)) }
func TrimSpace(s string) string         { return TrimFunc(s, isSpace) }

func TrimPrefix(s, prefix string) string { s, _ = CutPrefix(s, prefix); return s }
func TrimSuffix(s, suffix string) string { s, _ = CutSuffix(s, suffix); return s }

// each gives parts one after the other, as package iter calls for.
func each(all []string) func(yield func(string) bool) {
	return func(yield func(string) bool) {
		for _, it := range all {
			if !yield(it) {
				return
			}
		}
	}
}

func SplitSeq(s, sep string) func(yield func(string) bool)      { return each(Split(s, sep)) }
func SplitAfterSeq(s, sep string) func(yield func(string) bool) { return each(SplitAfter(s, sep)) }
func FieldsSeq(s string) func(yield func(string) bool)          { return each(Fields(s)) }
func FieldsFuncSeq(s string, f func(rune) bool) func(yield func(string) bool) {
	return each(FieldsFunc(s, f))
}

func Lines(s string) func(yield func(string) bool) {
	all := SplitAfter(s, "\n")
	if all[len(all)-1] == "" {
		all = all[:len(all)-1]
	}
	return each(all)
}
