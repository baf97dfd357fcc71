// Package strings.
package strings

func find(text, part string, last bool) int
func inCase(text string, upper bool) string
func class(r rune) int

func Index(s, substr string) int     { return find(s, substr, false) }
func LastIndex(s, substr string) int { return find(s, substr, true) }

func one(c byte) string {
	if c < 0x80 {
		return string(rune(c))
	}
	return string([]byte{c})
}

func IndexByte(s string, c byte) int     { return find(s, one(c), false) }
func LastIndexByte(s string, c byte) int { return find(s, one(c), true) }
func IndexRune(s string, r rune) int     { return find(s, string(r), false) }

func IndexFunc(s string, f func(rune) bool) int {
	for i, r := range s {
		if f(r) {
			return i
		}
	}
	return -1
}

func LastIndexFunc(s string, f func(rune) bool) int {
	last := -1
	for i, r := range s {
		if f(r) {
			last = i
		}
	}
	return last
}

func among(chars string) func(rune) bool {
	return func(r rune) bool { return IndexRune(chars, r) >= 0 }
}

func IndexAny(s, chars string) int     { return IndexFunc(s, among(chars)) }
func LastIndexAny(s, chars string) int { return LastIndexFunc(s, among(chars)) }

func Contains(s, substr string) bool                { return find(s, substr, false) >= 0 }
func ContainsRune(s string, r rune) bool            { return IndexRune(s, r) >= 0 }
func ContainsAny(s, chars string) bool              { return IndexAny(s, chars) >= 0 }
func ContainsFunc(s string, f func(rune) bool) bool { return IndexFunc(s, f) >= 0 }

func HasPrefix(s, prefix string) bool {
	return len(s) >= len(prefix) && s[:len(prefix)] == prefix
}
func HasSuffix(s, suffix string) bool {
	return len(s) >= len(suffix) && s[len(s)-len(suffix):] == suffix
}

func letters(s string) int {
	n := 0
	for range s {
		n++
	}
	return n
}

func Count(s, substr string) int {
	if substr == "" {
		return letters(s) + 1
	}
	n := 0
	for {
		i := find(s, substr, false)
		if i < 0 {
			return n
		}
		n++
		s = s[i+len(substr):]
	}
}

func Cut(s, sep string) (before, after string, found bool) {
	if i := find(s, sep, false); i >= 0 {
		return s[:i], s[i+len(sep):], true
	}
	return s, "", false
}

func CutPrefix(s, prefix string) (after string, found bool) {
	if !HasPrefix(s, prefix) {
		return s, false
	}
	return s[len(prefix):], true
}

func CutSuffix(s, suffix string) (before string, found bool) {
	if !HasSuffix(s, suffix) {
		return s, false
	}
	return s[:len(s)-len(suffix)], true
}

func Compare(a, b string) int {
	if a < b {
		return -1
	}
	if a > b {
		return 1
	}
	return 0
}

// Letters that differ only as capitals do are one.
func EqualFold(s, t string) bool {
	return s == t || inCase(inCase(s, true), false) == inCase(inCase(t, true), false)
}

func split(s, sep string, keep, n int) []string {
	if n == 0 {
		return nil
	}
	var all []string
	if sep == "" {
		for i, r := range s {
			if n > 0 && len(all) == n-1 {
				return append(all, s[i:])
			}
			all = append(all, string(r))
		}
		return all
	}
	for n < 0 || len(all) < n-1 {
		i := find(s, sep, false)
		if i < 0 {
			break
		}
		all = append(all, s[:i+keep])
		s = s[i+len(sep):]
	}
	return append(all, s)
}

func Split(s, sep string) []string              { return split(s, sep, 0, -1) }
func SplitN(s, sep string, n int) []string      { return split(s, sep, 0, n) }
func SplitAfter(s, sep string) []string         { return split(s, sep, len(sep), -1) }
func SplitAfterN(s, sep string, n int) []string { return split(s, sep, len(sep), n) }

func isSpace(r rune) bool {
	if r < 0x80 {
		return r == ' ' || r >= '\t' && r <= '\r'
	}
	return class(r)&16 != 0
}

func FieldsFunc(s string, f func(rune) bool) []string {
	all := []string{}
	start := -1
	for i, r := range s {
		if f(r) {
			if start >= 0 {
				all = append(all, s[start:i])
				start = -1
			}
		} else if start < 0 {
			start = i
		}
	}
	if start >= 0 {
		all = append(all, s[start:])
	}
	return all
}

func Fields(s string) []string { return FieldsFunc(s, isSpace) }
